package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that tie a {@link SharedStore} to data directories, and what follows from them
 * (docs/contributing/protocol.md, The identity of the store). Counters are milliseconds by the store's clock, increased
 * as needed to keep them ordered.
 */
public final class StoreIdentity {

    /** No replica has this name, so no reconciliation reads these rows. */
    public static final String STATE = Gossip.RESERVED_PREFIX + "identity";

    /** The format of the tables that this version writes. */
    public static final long FORMAT = 1;

    /** Of each kind, this many rows are kept, and all of the last hour. */
    private static final int KEPT_ROWS = 256;

    private static final long KEPT_MILLIS = 3_600_000;

    /** The kinds of rows. A row is only ever replaced by one with a greater counter. */
    public enum Kind {
        /** Its value is the store id. Its counter is the format, so the first id stays. */
        STORE,
        /** The greatest counter that was committed. */
        LATEST,
        /** The counter of a data directory. Its value is the first counter since the node started. */
        DIRECTORY,
        /** The data of another store id were merged. */
        IMPORTED,
        /** Commits between its value and its counter were lost, and the data directories are merged. */
        MERGED,
        /** As {@link #MERGED}, but the table wins over the data directories. */
        REVERTED,
        /** Written and read back, to tell lost commits from a read replica that lags. */
        PROBE;

        /** A row of this kind; {@code id} is 0 if there is only one. */
        public SharedRow row(long id, long counter, long value) {
            return SharedRow.of(new ReplicaEntry(key(id), bytes(counter), bytes(value)), false);
        }

        private ByteString key(long id) {
            return prefix().concat(bytes(id));
        }

        private ByteString prefix() {
            return ByteString.copyFromUtf8(name() + '/');
        }
    }

    private final List<SharedRow> rows;

    /** Ignores rows of another form. */
    public StoreIdentity(List<SharedRow> rows) {
        this.rows = rows.stream()
                .filter(row ->
                        isNumber(row.entry().version()) && isNumber(row.entry().value()))
                .toList();
    }

    /** The buckets that show whether the store has its id and the counter of a directory. */
    public static List<Integer> buckets(long directory) {
        return Stream.of(Kind.STORE.row(0, 0, 0), Kind.LATEST.row(0, 0, 0), Kind.DIRECTORY.row(directory, 0, 0))
                .map(SharedRow::bucket)
                .distinct()
                .toList();
    }

    /** The store id; 0 if there is none. */
    public long storeId() {
        return rowsOf(Kind.STORE).mapToLong(StoreIdentity::valueOf).findAny().orElse(0);
    }

    /** The counter of a row; 0 if it is missing. */
    public long counter(Kind kind, long id) {
        ByteString key = kind.key(id);
        return rows.stream()
                .filter(row -> row.entry().key().equals(key))
                .mapToLong(StoreIdentity::counterOf)
                .findAny()
                .orElse(0);
    }

    /**
     * The time after which commits were lost; empty unless the rows prove that any were. A missing row proves nothing.
     *
     * @param committed the last counter that the directory saw committed; 0 if there is none
     */
    public OptionalLong lostSince(long directory, long committed) {
        long own = counter(Kind.DIRECTORY, directory);
        if (own >= committed) {
            return OptionalLong.empty();
        }
        Stream<Long> recorded = Stream.of(Kind.MERGED, Kind.REVERTED)
                .flatMap(kind -> spanning(kind, committed))
                .map(StoreIdentity::valueOf);
        return Stream.concat(Stream.of(own, counter(Kind.LATEST, 0)), recorded)
                .mapToLong(Long::longValue)
                .filter(counter -> counter > 0 && counter < committed)
                .max();
    }

    /**
     * What other nodes have decided about the loss of a counter; empty if none has. A node that ran before and after
     * the loss has written its entries again, so the table is no backup any more. That shows nothing about a directory
     * without a row, which may have run with a copy.
     */
    public Optional<OnConflict> verdict(long directory, long lost) {
        boolean outlived = counter(Kind.DIRECTORY, directory) != 0
                && spanning(Kind.DIRECTORY, lost).findAny().isPresent();
        if (outlived || spanning(Kind.MERGED, lost).findAny().isPresent()) {
            return Optional.of(OnConflict.MERGE);
        }
        return spanning(Kind.REVERTED, lost).findAny().map(row -> OnConflict.TABLE);
    }

    /** Whether these tables never had a directory: its row is missing, but neither expired nor emptied with them. */
    public boolean isUnknown(long directory, long committed) {
        return counter(Kind.DIRECTORY, directory) == 0
                && counter(Kind.IMPORTED, storeId()) < committed
                && rowsOf(Kind.DIRECTORY)
                                .filter(row -> counterOf(row) >= committed)
                                .count()
                        < KEPT_ROWS;
    }

    /** The rows to delete at that time. */
    public List<SharedRow> expired(long now) {
        return Stream.of(Kind.values())
                .flatMap(kind -> rowsOf(kind)
                        .sorted(Comparator.comparingLong(StoreIdentity::counterOf)
                                .reversed())
                        .skip(KEPT_ROWS))
                .filter(row -> now - counterOf(row) > KEPT_MILLIS)
                .toList();
    }

    private Stream<SharedRow> spanning(Kind kind, long counter) {
        return rowsOf(kind).filter(row -> valueOf(row) < counter && counter < counterOf(row));
    }

    private Stream<SharedRow> rowsOf(Kind kind) {
        ByteString prefix = kind.prefix();
        return rows.stream().filter(row -> row.entry().key().startsWith(prefix));
    }

    private static long counterOf(SharedRow row) {
        return ReplicaPolicy.timestamp(row.entry().version(), 0);
    }

    private static long valueOf(SharedRow row) {
        return Objects.requireNonNull(row.entry().value())
                .asReadOnlyByteBuffer()
                .getLong();
    }

    private static boolean isNumber(@Nullable ByteString bytes) {
        return bytes != null && bytes.size() == Long.BYTES;
    }

    private static ByteString bytes(long number) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    }
}
