package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;

/** An action that a durable replica asks for. */
public sealed interface SyncOutput extends ReplicaOutput, StateOutput {

    /** Dial the contacts not known to be members. Leads to a neighbour, or to {@link SyncInput.ContactsTried}. */
    record DialUnknownSeeds() implements SyncOutput {}

    /** Answer with {@link SyncInput.DiskFlushed} when all changes until now are on disk: a peer hands over. */
    record AwaitDisk(NodeId peer, long session) implements SyncOutput {}

    /** Write entries to a file of their own, before the changes that follow delete them. */
    record SetAside(List<ReplicaEntry> entries) implements SyncOutput {}

    /** The same for a value that a change of another lineage replaces. Such values may share a file. */
    record SaveReplaced(ReplicaEntry value) implements SyncOutput {}

    /** The result of {@link SyncInput.HandOver}. The receipt does not cover the keys that the peer lacks. */
    record HandedOver(NodeId peer, ReplicaMessage.Receipt receipt, Set<ByteString> lacking) implements SyncOutput {}

    /** An output for the shared store. Only if the node has one. */
    record OfSharedStore(SharedStoreOutput output) implements SyncOutput {}

    /** Notify the client of the replica. */
    record Report(SyncNotice notice) implements SyncOutput {}
}
