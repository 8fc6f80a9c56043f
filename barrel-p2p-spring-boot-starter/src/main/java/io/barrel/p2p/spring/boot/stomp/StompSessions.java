package io.barrel.p2p.spring.boot.stomp;

import io.barrel.p2p.wire.NodeId;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Closes STOMP sessions on whichever instance they are, with the WebSocket status 1008 (policy violation). Nothing
 * keeps their clients from connecting again, so revoke the login first. Thread-safe.
 *
 * <p>Local sessions end on the calling thread, and exchange no new messages after that. Their connections close in the
 * background, and clients that do not read delay the caller by at most 250 ms. The stages complete within 10 s, and
 * never fail.
 */
public interface StompSessions {

    /** Closes all sessions of the user that the {@code SimpUserRegistry} lists under that name. */
    CompletionStage<Outcome> closeUser(String user);

    /** Closes the session with that {@code simpSessionId}, which may be an anonymous one. */
    CompletionStage<Outcome> closeSession(String sessionId);

    /**
     * The result of a call.
     *
     * @param closed how many sessions were closed
     * @param unconfirmed the instances that did not answer, or run a release that cannot close sessions. Those that
     *     count as dead are not listed. One that has missed the call disconnects all its clients when it is back.
     */
    record Outcome(int closed, Set<NodeId> unconfirmed) {

        /** Takes a copy. */
        public Outcome {
            unconfirmed = Set.copyOf(unconfirmed);
        }
    }
}
