package io.barrel.p2p.internal.protocol.replica;

import java.util.List;

/** What a durable replica asks of the {@link SharedStore}, or reports about it. */
public sealed interface SharedStoreOutput {

    /** This node has changed a key: write its row, and retry until that succeeds. It has no result. */
    record Write(SharedRow row) implements SharedStoreOutput {}

    /** Answer with {@link SharedStoreInput.Written} when each prior {@link Write} has succeeded; not on failure. */
    record AwaitWrites(long wallMillis) implements SharedStoreOutput {}

    /** Call {@link SharedStore#head}. */
    record ReadHead() implements SharedStoreOutput {}

    /** Call {@link SharedStore#digests}. */
    record ReadDigests() implements SharedStoreOutput {}

    /** Call {@link SharedStore#read}. */
    record ReadRows(List<Integer> buckets) implements SharedStoreOutput {}

    /** Delete rows, write rows and set rows aside, in this order. */
    record Repair(List<SharedRow> setAside, List<SharedRow> delete, List<SharedRow> write)
            implements SharedStoreOutput {

        boolean isEmpty() {
            return setAside.isEmpty() && delete.isEmpty() && write.isEmpty();
        }
    }

    /** The store has that many entries of another lineage, which are merged. Both lineages are over an hour old. */
    record ForeignLineage(int entries) implements SharedStoreOutput {}

    /**
     * A reconciliation is complete, or was not needed because another node has just made one.
     *
     * @param id that of the last {@link SharedStoreInput.Reconcile} before it began; 0 if there was none
     * @param imported how many rows were new to this node
     * @param exported how many rows it wrote
     * @param clockSkewMillis by how much the store's clock is ahead of this node's, if that is too much to delete rows;
     *     otherwise 0
     */
    record Reconciled(long id, StoreCheckpoint checkpoint, int imported, int exported, long clockSkewMillis)
            implements SharedStoreOutput {}
}
