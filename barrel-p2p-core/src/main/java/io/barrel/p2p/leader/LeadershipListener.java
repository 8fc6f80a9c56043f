package io.barrel.p2p.leader;

import org.jspecify.annotations.Nullable;

/**
 * Is notified when this node gains or loses the leadership. Called on threads of the node, one call at a time; it may
 * block.
 */
@FunctionalInterface
public interface LeadershipListener {

    /**
     * Called when this node has become the leader, or is no longer the leader. If that changes several times in a short
     * time, the listener may be called for the last change only. The leadership may have ended before the call: check
     * {@link Leadership#isHeld}.
     *
     * <p>If this method throws, the exception is logged and the call is not repeated, but later changes are delivered.
     * A leader goes on leading, and reports the problem {@code leadership_listener_failed} until that leadership ends.
     * To let another candidate try, {@linkplain Candidacy#resign resign}.
     *
     * @param leadership the leadership of this node; null if it does not lead
     */
    void changed(@Nullable Leadership leadership);
}
