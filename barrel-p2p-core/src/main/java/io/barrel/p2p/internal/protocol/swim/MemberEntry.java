package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The decoded entry of a member in the replica. Ordered by incarnation, refutation and status; only the member itself
 * increases the first two.
 *
 * @param node the member
 * @param incarnation increased by each start of the member
 * @param refutation increased by the member whenever it refutes a suspicion, 0 to {@link #MAX_REFUTATION}
 * @param status its state
 * @param address the address at which it is dialled
 * @param metadata the metadata it was configured with
 * @param since when the status was set, in milliseconds since 1970
 * @param accuser the node that could not reach it
 * @param reason how the accuser noticed that
 * @param version of its software; null if it is not known
 * @param portClosed whether the accuser found its port closed; of a dead member: whether enough accusers did
 * @param scopeHash as {@link RosterSelf#scopeHash}; 0 if it is not known
 */
record MemberEntry(
        NodeId node,
        long incarnation,
        long refutation,
        MemberStatus status,
        PeerAddress address,
        Map<String, String> metadata,
        long since,
        @Nullable NodeId accuser,
        @Nullable SuspicionReason reason,
        @Nullable String version,
        boolean portClosed,
        int scopeHash) {

    static final long MAX_REFUTATION = (1L << 32) - 1;

    MemberEntry {
        metadata = Map.copyOf(metadata);
    }

    /** The same member, incarnation and refutation with another status. */
    MemberEntry with(MemberStatus newStatus, long now, @Nullable NodeId by, @Nullable SuspicionReason newReason) {
        return new MemberEntry(
                node,
                incarnation,
                refutation,
                newStatus,
                address,
                metadata,
                now,
                by,
                newReason,
                version,
                portClosed && by != null,
                scopeHash);
    }

    MemberEntry withPortClosed(boolean closed) {
        return new MemberEntry(
                node,
                incarnation,
                refutation,
                status,
                address,
                metadata,
                since,
                accuser,
                reason,
                version,
                closed,
                scopeHash);
    }

    /** A copy with another time. */
    MemberEntry withSince(long wallMillis) {
        return with(status, wallMillis, accuser, reason);
    }

    /** The accuser of a member that is suspect or dead. */
    NodeId requireAccuser() {
        return Objects.requireNonNull(accuser, () -> node + " is " + status.word() + " without an accuser");
    }

    SuspicionReason requireReason() {
        return Objects.requireNonNull(reason, () -> node + " is " + status.word() + " without a reason");
    }

    /** Whether this entry supersedes an accusation: the member has refuted it since, or is dead or left already. */
    boolean supersedes(MemberEntry accusation) {
        if (incarnation != accusation.incarnation) {
            return incarnation > accusation.incarnation;
        }
        return refutation > accusation.refutation
                || (refutation == accusation.refutation && status.compareTo(MemberStatus.SUSPECT) > 0);
    }

    Member member() {
        return new Member(
                node, incarnation, status, address, metadata, Instant.ofEpochMilli(since), accuser, reason, version);
    }
}
