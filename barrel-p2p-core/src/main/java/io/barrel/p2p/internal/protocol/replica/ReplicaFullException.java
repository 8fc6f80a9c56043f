package io.barrel.p2p.internal.protocol.replica;

/** A key cannot be written because the replica holds as many as it may; nothing changed. Remove keys first. */
final class ReplicaFullException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ReplicaFullException(int entries) {
        super("the replica holds " + entries
                + " keys, including removed ones it still remembers; there is no room for a new one (at most "
                + Replica.MAX_ENTRIES + ")");
    }
}
