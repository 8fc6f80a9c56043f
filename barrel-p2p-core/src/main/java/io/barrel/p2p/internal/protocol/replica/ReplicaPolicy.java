package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import java.util.Locale;
import java.util.Optional;

/** Decisions that a replica leaves to its owner. Called on the loop for every entry of another node. */
public interface ReplicaPolicy {

    /**
     * Why an entry of another node is refused. It is then counted and logged, and neither merged nor passed on.
     *
     * @return empty to accept it
     */
    Optional<Refusal> refusal(ReplicaEntry entry);

    /**
     * Whether an entry may be removed everywhere without a trace: an old tombstone. Such an entry is not accepted
     * either.
     */
    boolean isExpired(ReplicaEntry entry);

    /**
     * Whether an entry can ever expire. Only such entries are checked for {@link #isExpired}. Must depend only on the
     * entry, and be true if {@link #isExpired} may ever be. By default true for tombstones.
     */
    default boolean mayExpire(ReplicaEntry entry) {
        return entry.isTombstone();
    }

    /**
     * Whether a version is from the future, as far as this node knows: some clock was wrong when it was made. Such an
     * entry loses to any other, whatever their versions are. By default false.
     */
    default boolean isAhead(ByteString version) {
        return false;
    }

    /**
     * Whether anti-entropy sends this entry to no peer for now. It still counts in digests, so a sync session finds the
     * difference and completes without it. By default false.
     */
    default boolean isWithheld(ReplicaEntry entry) {
        return false;
    }

    /** When an entry was written, in milliseconds since 1970; 0 if it does not say so. By default 0. */
    default long writtenAt(ReplicaEntry entry) {
        return 0;
    }

    /**
     * How long a replica that is in memory only keeps a tombstone, and a durable one before it archives it: an hour, or
     * the retention if that is shorter. All releases must agree on it, or their sync sessions find differences.
     */
    static long activeMillis(ReplicaConfig config) {
        return Math.min(config.tombstoneRetention().toMillis(), 3_600_000);
    }

    /**
     * Reads a timestamp in a version, which may consist of any bytes a peer sent.
     *
     * @param at the index of its first byte
     * @return the eight bytes from there, big-endian; 0 if there are fewer than eight
     */
    static long timestamp(ByteString version, int at) {
        if (version.size() < at + Long.BYTES) {
            return 0;
        }
        long timestamp = 0;
        for (int i = at; i < at + Long.BYTES; i++) {
            timestamp = timestamp << Byte.SIZE | (version.byteAt(i) & 0xFF);
        }
        return timestamp;
    }

    /** Why an entry was refused; the lower-case name is the tag of the metric. */
    enum Refusal {
        /** Its timestamp is too far ahead of the clock of this node. */
        CLOCK_SKEW,
        /** It exceeds a bound on size or number. */
        TOO_LARGE,
        /** It is not an entry of this replica, or its sender may not write it. */
        MALFORMED,
        /** It was published in the name of another node. */
        FORGED,
        /** This node published it itself before it restarted, and peers send it back. */
        ECHO,
        /** The replica is full. */
        FULL,
        /** More arrived at once than can be checked. It comes again by anti-entropy. */
        BUSY;

        private final String label = name().toLowerCase(Locale.ROOT);

        /** The word used in logs and metrics, such as {@code clock_skew}. */
        public String label() {
            return label;
        }
    }
}
