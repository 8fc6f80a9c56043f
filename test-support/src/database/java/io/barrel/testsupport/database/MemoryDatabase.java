package io.barrel.testsupport.database;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapRules;
import io.barrel.p2p.wire.NodeId;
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

/** The tables of a {@link SharedStore} and of a registry in memory, which can be down, backed up and copied. */
public final class MemoryDatabase {

    private record Key(String stateName, ByteString key) {}

    private record Stored(SharedRow row, boolean setAside) {}

    private Map<Key, Stored> table = new LinkedHashMap<>();

    private Supplier<Map<Key, Stored>> reads = () -> table;
    public LongSupplier wallMillis = () -> 0;

    /** The indexes of the nodes that cannot reach it. */
    public IntPredicate unreachable = node -> false;

    /** The indexes of the nodes that reach the store, but whose statements on the registry fail. */
    public IntPredicate registryFails = node -> false;

    /** The indexes of the nodes whose writes take effect, but fail. */
    public IntPredicate losesResponses = node -> false;

    public int statements;
    public int pagesRead;

    /** The table of {@link MemoryRegistry}. The ages of its rows are computed when they are read. */
    final Map<NodeId, NodeRegistry.Row> registrations = new TreeMap<>();

    private long cookieTags;

    /** Another database with the present content of all tables, which every node can reach. */
    public MemoryDatabase copy() {
        MemoryDatabase copy = new MemoryDatabase();
        copy.table.putAll(table);
        copy.registrations.putAll(registrations);
        copy.cookieTags = cookieTags;
        copy.wallMillis = wallMillis;
        return copy;
    }

    /** The nodes that have a row in the registry, expired or not. */
    public Set<NodeId> registered() {
        return Set.copyOf(registrations.keySet());
    }

    /** Returns what restores the present rows of the store. */
    public Runnable backup() {
        Map<Key, Stored> copy = new LinkedHashMap<>(table);
        long tags = cookieTags;
        return () -> {
            table = new LinkedHashMap<>(copy);
            cookieTags = tags;
        };
    }

    /** Serves rows from a replica that gets no more changes. Returns what ends that. */
    public Runnable freezeReads() {
        Map<Key, Stored> copy = new LinkedHashMap<>(table);
        reads = () -> copy;
        return () -> reads = () -> table;
    }

    /** How many rows it has, without checkpoints, its identity and those that are set aside. */
    public long rows() {
        return table.entrySet().stream()
                .filter(row -> !row.getKey().stateName().equals(StoreIdentity.STATE))
                .map(Map.Entry::getValue)
                .filter(stored -> !stored.setAside() && stored.row().bucket() >= 0)
                .count();
    }

    public long rowsSetAside() {
        return table.values().stream().filter(Stored::setAside).count();
    }

    public void bringBack() {
        table.replaceAll((key, stored) -> new Stored(stored.row(), false));
    }

    /** The store of the node with that index. */
    public SharedStore of(int node) {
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
            public long cookieTags() {
                statement();
                return cookieTags;
            }

            @Override
            public void setCookieTags(long tags) {
                statement();
                cookieTags = tags;
            }

            @Override
            public void close() {}
        };
    }

    private static boolean isUnchanged(SharedRow row, Stored before) {
        return before != null && before.row().checksum() == row.checksum();
    }
}
