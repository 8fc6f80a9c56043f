package io.barrel.p2p.spring.boot.internal.endpoint;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** The part of a list that a caller asks for with {@code search}, {@code offset} and {@code limit}. Immutable. */
public final class Paging {

    static final List<String> PARAMETERS = List.of("search", "offset", "limit");

    private static final int MAX_LIMIT = 1000;

    /** In lower case. */
    private final String search;

    private final int offset;
    private final int limit;

    /**
     * A page.
     *
     * @param matching how many rows match, on all pages
     */
    public record Page<T>(List<T> rows, int matching) {}

    private Paging(String search, int offset, int limit) {
        this.search = search;
        this.offset = offset;
        this.limit = limit;
    }

    /**
     * Reads the parameters of a call. Without any, it asks for the first {@value #MAX_LIMIT} rows.
     *
     * @throws P2pOperationException if a number is malformed or out of bounds
     */
    public static Paging of(OperationCall call) {
        return new Paging(
                Objects.requireNonNullElse(call.optional("search"), "").toLowerCase(Locale.ROOT),
                call.number("offset", Integer.MAX_VALUE, 0),
                call.number("limit", MAX_LIMIT, MAX_LIMIT));
    }

    /** Whether a name contains the text that is searched for, ignoring case. */
    public boolean matches(String name) {
        return search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
    }

    /** The page of those ordered items whose name matches. Only those on the page are made rows. */
    public <T, R> Page<R> search(Stream<T> items, Function<T, String> name, Function<T, R> row) {
        List<T> all = items.filter(item -> matches(name.apply(item))).toList();
        return new Page<>(all.stream().skip(offset).limit(limit).map(row).toList(), all.size());
    }

    /** The page of unordered items that match. It takes one pass, and keeps only the items up to the page's end. */
    public <T, R> Page<R> select(Stream<T> matching, Comparator<? super T> order, Function<T, R> row) {
        long end = (long) offset + limit;
        PriorityQueue<T> lastFirst = new PriorityQueue<>(order.reversed());
        int[] count = {0};
        matching.forEach(item -> {
            count[0]++;
            if (lastFirst.size() < end) {
                lastFirst.add(item);
            } else if (end > 0 && order.compare(item, lastFirst.element()) < 0) {
                lastFirst.remove();
                lastFirst.add(item);
            }
        });
        return new Page<>(lastFirst.stream().sorted(order).skip(offset).map(row).toList(), count[0]);
    }
}
