package io.barrel.p2p.security;

/**
 * Decides which authenticated peers this node accepts. Asked once for every connection, in either direction, after the
 * peer has proved its key and the cookie and described itself, and before its key is pinned and it enters any view. A
 * refusal closes the connection, and the peer gets the reason {@code rejected}. A policy is not asked again about
 * existing links.
 *
 * <p>Called on threads that the node keeps for policies, for several peers at once: a policy must be thread-safe. It
 * may block, but all policies together have half of {@code auth.handshake-timeout} to answer about one peer; then the
 * peer is refused and the thread interrupted. While too many peers wait for an answer, further ones are refused.
 */
@FunctionalInterface
public interface AdmissionPolicy {

    /**
     * Whether this node accepts that peer. If the policy throws, the peer is refused and the exception is logged.
     *
     * @return false to refuse it; true to leave the decision to the next policy, the last of which admits
     */
    boolean admits(Candidate candidate);
}
