package io.barrel.p2p.internal.protocol.replica;

/** A replicated state that is persisted, is synchronized before use, and is handed over when the node stops. */
public interface DurableState extends ReplicatedState {

    /** The state of its replica. Any thread. */
    SyncView sync();
}
