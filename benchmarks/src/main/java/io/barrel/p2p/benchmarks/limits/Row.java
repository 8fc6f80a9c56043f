package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.benchmarks.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The results of one event, which are filled in as they become known. */
final class Row {

    static final String HEADER = """
            | Kind | Size | Event | Loops, CPU ms | Processes, CPU ms | Longest stall, ms | Heap, MiB | Settled, s | Suspected | Lost | Notes |
            |---|---|---|---|---|---|---|---|---|---|---|
            """;

    final Kind kind;
    final int size;
    final Event event;
    final List<String> notes = new ArrayList<>();

    Usage usage = Usage.NONE;
    int suspected;

    @Nullable
    Long heapBytes;

    @Nullable
    Long settledNanos;

    @Nullable
    Integer lost;

    /** Whether anything has failed or timed out, so that the figures are not those of the whole event. */
    boolean missed;

    Row(Kind kind, int size, Event event) {
        this.kind = kind;
        this.size = size;
        this.event = event;
    }

    void add(Miss miss) {
        missed = true;
        notes.add("**" + miss.getMessage() + "**");
    }

    String text() {
        return line(
                kind.title,
                whole(size, 1),
                eventName(),
                whole(usage.loop(), 1e6),
                whole(usage.process(), 1e6),
                whole(usage.stall(), 1e6),
                whole(heapBytes, 1 << 20),
                settledNanos == null ? "missed" : Comparison.number(settledNanos / 1e9),
                whole(suspected, 1),
                whole(lost, 1),
                String.join("; ", notes));
    }

    /** The CPU time of this row divided by that of the same event at another size. */
    String ratios(Row smaller) {
        boolean known = !missed && !smaller.missed;
        return line(
                kind.title,
                whole(size, 1) + " / " + whole(smaller.size, 1),
                eventName(),
                known ? Comparison.number((double) usage.loop() / smaller.usage.loop()) : "missed",
                known ? Comparison.number((double) usage.process() / smaller.usage.process()) : "missed");
    }

    private String eventName() {
        return event.name().toLowerCase(Locale.ROOT);
    }

    private static String whole(@Nullable Number value, double unit) {
        return value == null ? "unknown" : String.format(Locale.ROOT, "%,.0f", value.doubleValue() / unit);
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
