package io.barrel.p2p.replica;

/** A replicated state that is persisted, is synchronized before use, and is handed over when the node stops. */
public interface DurablePart extends ReplicatedPart {

    /** The state of its replica. Any thread. */
    SyncView sync();
}
