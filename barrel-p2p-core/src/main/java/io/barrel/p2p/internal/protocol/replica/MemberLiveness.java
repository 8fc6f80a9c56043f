package io.barrel.p2p.internal.protocol.replica;

/**
 * The incarnation and liveness of a member, according to the roster.
 *
 * @param incarnation its latest incarnation
 * @param present whether it is alive or only suspected
 * @param suspected whether another node could not reach it and it has not refuted the suspicion yet
 * @param left whether it has left the cluster gracefully
 * @param portClosed whether it is suspected or dead because its port is closed
 * @param goneSince when it left or was marked dead, in milliseconds since 1970; {@link Long#MAX_VALUE} if it is
 *     present
 */
public record MemberLiveness(
        long incarnation, boolean present, boolean suspected, boolean left, boolean portClosed, long goneSince) {

    /** A member that has not left, and is not known to have ended. */
    public MemberLiveness(long incarnation, boolean present, boolean suspected) {
        this(incarnation, present, suspected, false, false, Long.MAX_VALUE);
    }

    /** Whether it is dead and its port is closed, so that its process has ended unless a firewall rejects packets. */
    public boolean ended() {
        return !present && portClosed;
    }
}
