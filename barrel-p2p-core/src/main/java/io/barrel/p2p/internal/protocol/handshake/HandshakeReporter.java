package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports how the handshakes of a transport ended. While a cookie is being changed, a peer whose first cookie was
 * refused dials again with another one: that refusal is reported only if the two nodes are not linked soon. Confined to
 * the loop.
 */
public final class HandshakeReporter {

    /** Maximum number of peers with deferred refusals; a refusal of another one is reported at once. */
    static final int MAX_PEERS = 1_024;

    private final ObjLongConsumer<Runnable> scheduler;
    private final long timeoutMillis;
    private final Consumer<HandshakeReport> listener;
    private final Map<RemoteEndpoint, List<HandshakeReport>> deferred = new LinkedHashMap<>();

    /** The peer that dialled; a node dials from one port. */
    private record RemoteEndpoint(@Nullable NodeId node, PeerAddress address) {}

    /**
     * Reports to that listener; no refusal is held back yet.
     *
     * @param scheduler runs a task on the loop after so many milliseconds
     * @param timeoutMillis how long a peer may take to authenticate with another cookie
     * @param listener gets each handshake at most once; called on the loop
     */
    public HandshakeReporter(
            ObjLongConsumer<Runnable> scheduler, long timeoutMillis, Consumer<HandshakeReport> listener) {
        this.scheduler = scheduler;
        this.timeoutMillis = timeoutMillis;
        this.listener = listener;
    }

    /** A handshake ended. */
    public void onCompleted(HandshakeReport report) {
        if (report.failure() == null) {
            deferred.remove(caller(report));
        }
        listener.accept(report);
    }

    /**
     * A peer was refused for its cookie, and the connection has ended.
     *
     * @param mayRetry whether the peer may know another cookie
     */
    public void onCookieRefused(HandshakeReport refusal, boolean mayRetry) {
        if (!mayRetry) {
            listener.accept(refusal);
            return;
        }
        RemoteEndpoint caller = caller(refusal);
        List<HandshakeReport> refusals = deferred.get(caller);
        if (refusals == null && deferred.size() < MAX_PEERS) {
            List<HandshakeReport> fresh = new ArrayList<>();
            deferred.put(caller, fresh);
            scheduler.accept(() -> onTimeout(caller, fresh), timeoutMillis);
            refusals = fresh;
        }
        // A peer that tries more cookies than a node can have is guessing.
        if (refusals == null || refusals.size() >= AuthConfig.MAX_PREVIOUS_COOKIES) {
            listener.accept(refusal);
        } else {
            refusals.add(refusal);
        }
    }

    private static RemoteEndpoint caller(HandshakeReport report) {
        return new RemoteEndpoint(report.node(), report.address());
    }

    @SuppressWarnings("ReferenceEquality") // what the peer did since has a list of its own
    private void onTimeout(RemoteEndpoint caller, List<HandshakeReport> refusals) {
        if (deferred.get(caller) == refusals) {
            deferred.remove(caller);
            refusals.forEach(listener);
        }
    }

    /** The transport closes. Refusals that are held back are not reported: those peers cannot try another cookie. */
    public void close() {
        deferred.clear();
    }
}
