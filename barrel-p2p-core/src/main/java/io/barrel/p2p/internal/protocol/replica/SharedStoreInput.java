package io.barrel.p2p.internal.protocol.replica;

import java.util.List;

/** An event for the {@link Reconciler} of a durable replica. Each request to the store gets one result. */
public sealed interface SharedStoreInput {

    /** The store may have rows that no node has announced: reconcile after a delay, unless another node does first. */
    record Check(long delayMillis) implements SharedStoreInput {}

    /**
     * Reconcile now. Leads to a {@link SharedStoreOutput.Reconciled} with this id or a greater one.
     *
     * @param id greater than that of earlier requests
     */
    record Reconcile(long id) implements SharedStoreInput {}

    /** The result of {@link SharedStoreOutput.AwaitWrites}, with its time. */
    record Written(long wallMillis) implements SharedStoreInput {}

    /** The result of {@link SharedStoreOutput.ReadHead}. */
    record HeadRead(SharedStore.Head head) implements SharedStoreInput {}

    /** The result of {@link SharedStoreOutput.ReadDigests}. */
    record DigestsRead(List<SharedStore.Digest> digests) implements SharedStoreInput {}

    /** The result of {@link SharedStoreOutput.ReadRows}. */
    record RowsRead(List<SharedRow> rows) implements SharedStoreInput {}

    /** The result of {@link SharedStoreOutput.Repair}, which has set that many rows aside. */
    record Repaired(int setAside) implements SharedStoreInput {}

    /** The result of any request that has failed. */
    record Failed() implements SharedStoreInput {}
}
