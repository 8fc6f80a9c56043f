package io.barrel.p2p.roster;

import io.barrel.p2p.internal.base.InternalApi;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The state of a member as the cluster knows it. A later constant replaces an earlier one. */
public enum MemberStatus {
    /** It is a member and can be reached. */
    ALIVE(0),
    /** A node could not reach it, and no node has refuted that yet. */
    SUSPECT(1),
    /** It is marked dead. It may come back. */
    DEAD(2),
    /** It has left gracefully. */
    LEFT(3);

    private static final Map<Integer, MemberStatus> BY_RANK =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(MemberStatus::rank, status -> status));

    private final int rank;
    private final String word = name().toLowerCase(Locale.ROOT);

    MemberStatus(int rank) {
        this.rank = rank;
    }

    /**
     * Its position in the order, as on the wire.
     *
     * @hidden
     */
    @InternalApi
    public int rank() {
        return rank;
    }

    /**
     * The status with that rank; empty if there is none.
     *
     * @hidden
     */
    @InternalApi
    public static Optional<MemberStatus> ofRank(int rank) {
        return Optional.ofNullable(BY_RANK.get(rank));
    }

    /** Whether the member may be running: it is alive, or only suspected. */
    public boolean isPresent() {
        return this == ALIVE || this == SUSPECT;
    }

    /** The word used in logs, metrics and JSON, such as {@code alive}. */
    public String word() {
        return word;
    }
}
