package io.barrel.p2p.internal.protocol.replica;

/**
 * The incarnation and liveness of a member, according to the roster.
 *
 * @param incarnation its latest incarnation
 * @param present whether it is alive or only suspected
 * @param suspected whether another node could not reach it and it has not refuted the suspicion yet
 * @param left whether it has left the cluster gracefully
 */
public record MemberLiveness(long incarnation, boolean present, boolean suspected, boolean left) {

    /** A member that has not left. */
    public MemberLiveness(long incarnation, boolean present, boolean suspected) {
        this(incarnation, present, suspected, false);
    }
}
