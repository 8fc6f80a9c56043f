package io.barrel.p2p.replica;

/** A part that is kept on disk, is synchronized before it is relied on, and is handed over when the node stops. */
public interface DurablePart extends ReplicatedPart {

    /** The state of its replica. Any thread. */
    SyncView sync();
}
