package io.barrel.p2p.test;

import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The table of a {@link SharedStore} in memory, which can be down, backed up and restored. */
final class MemoryDatabase {

    private record Key(String stateName, ByteString key) {}

    private record Stored(SharedRow row, boolean setAside) {}

    private Map<Key, Stored> table = new LinkedHashMap<>();

    private Supplier<Map<Key, Stored>> reads = () -> table;
    LongSupplier wallMillis = () -> 0;

    /** The indexes of the nodes that cannot reach it. */
    IntPredicate unreachable = node -> false;

    /** The indexes of the nodes whose writes take effect, but fail. */
    IntPredicate losesResponses = node -> false;

    int statements;
    int pagesRead;

    /** Returns what restores the present rows. */
    Runnable backup() {
        Map<Key, Stored> copy = new LinkedHashMap<>(table);
        return () -> table = new LinkedHashMap<>(copy);
    }

    /** Serves rows from a replica that gets no more changes. Returns what ends that. */
    Runnable freezeReads() {
        Map<Key, Stored> copy = new LinkedHashMap<>(table);
        reads = () -> copy;
        return () -> reads = () -> table;
    }

    /** How many rows it has, without checkpoints, its identity and those that are set aside. */
    long rows() {
        return table.entrySet().stream()
                .filter(row -> !row.getKey().stateName().equals(StoreIdentity.STATE))
                .map(Map.Entry::getValue)
                .filter(stored -> !stored.setAside() && stored.row().bucket() >= 0)
                .count();
    }

    long rowsSetAside() {
        return table.values().stream().filter(Stored::setAside).count();
    }

    void bringBack() {
        table.replaceAll((key, stored) -> new Stored(stored.row(), false));
    }

    /** The store of the node with that index. */
    SharedStore of(int node) {
        return new SharedStore() {
            private Stream<SharedRow> rowsOf(String stateName) {
                statement();
                return reads.get().entrySet().stream()
                        .filter(entry -> entry.getKey().stateName().equals(stateName)
                                && !entry.getValue().setAside())
                        .map(entry -> entry.getValue().row());
            }

            private void statement() {
                statements++;
                if (unreachable.test(node)) {
                    throw new IllegalStateException("Connection refused");
                }
            }

            @Override
            public Head head(String stateName) {
                statement();
                Stored checkpoint = table.get(new Key(stateName, ByteString.EMPTY));
                return new Head(checkpoint == null ? null : checkpoint.row().entry(), wallMillis.getAsLong());
            }

            @Override
            public List<Digest> digests(String stateName) {
                Map<Integer, Digest> digests = new TreeMap<>();
                rowsOf(stateName)
                        .filter(row -> row.bucket() >= 0)
                        .forEach(row -> digests.merge(
                                row.bucket(),
                                new Digest(row.bucket(), 1, row.entry().bytes(), row.checksum()),
                                (a, b) -> new Digest(
                                        a.bucket(), a.rows() + 1, a.bytes() + b.bytes(), a.checksum() + b.checksum())));
                return List.copyOf(digests.values());
            }

            @Override
            public List<SharedRow> read(String stateName, List<Integer> buckets) {
                pagesRead += stateName.equals(StoreIdentity.STATE) ? 0 : 1;
                Set<Integer> wanted = Set.copyOf(buckets);
                return rowsOf(stateName)
                        .filter(row -> wanted.contains(row.bucket()))
                        .toList();
            }

            @Override
            public void write(String stateName, List<SharedRow> rows, SkewLimit limit) {
                change(
                        stateName,
                        rows,
                        (row, before) -> before == null
                                        || before.setAside()
                                        || before.row().writtenAt()
                                                > Math.max(limit.nodeMillis(), wallMillis.getAsLong())
                                                        + limit.maxSkewMillis()
                                        || MapRules.isOlder(
                                                before.row().entry().version(),
                                                row.entry().version())
                                ? new Stored(row, false)
                                : before);
            }

            @Override
            public void delete(String stateName, List<SharedRow> rows) {
                change(stateName, rows, (row, before) -> isUnchanged(row, before) ? null : before);
            }

            @Override
            public void setAside(String stateName, List<SharedRow> rows) {
                change(
                        stateName,
                        rows,
                        (row, before) -> isUnchanged(row, before) ? new Stored(before.row(), true) : before);
            }

            private void change(String stateName, List<SharedRow> rows, BiFunction<SharedRow, Stored, Stored> change) {
                if (rows.isEmpty()) {
                    return;
                }
                statement();
                rows.forEach(row -> table.compute(
                        new Key(stateName, row.entry().key()), (key, before) -> change.apply(row, before)));
                if (losesResponses.test(node)) {
                    throw new IllegalStateException("Connection reset");
                }
            }

            @Override
            public void close() {}
        };
    }

    private static boolean isUnchanged(SharedRow row, Stored before) {
        return before != null && before.row().checksum() == row.checksum();
    }
}
