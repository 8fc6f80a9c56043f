package io.barrel.p2p.security;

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
public final class HandshakeReports {

    /** Maximum number of peers with deferred refusals; a refusal of another one is reported at once. */
    static final int MAX_PEERS = 1_024;

    private final ObjLongConsumer<Runnable> later;
    private final long patienceMillis;
    private final Consumer<HandshakeReport> listener;
    private final Map<Caller, List<HandshakeReport>> held = new LinkedHashMap<>();

    /** The peer that dialled; a node dials from one port. */
    private record Caller(@Nullable NodeId node, PeerAddress address) {}

    /**
     * Reports to that listener; no refusal is held back yet.
     *
     * @param later runs a task on the loop after so many milliseconds
     * @param patienceMillis how long a peer may take to authenticate with another cookie
     * @param listener gets each handshake at most once; called on the loop
     */
    public HandshakeReports(ObjLongConsumer<Runnable> later, long patienceMillis, Consumer<HandshakeReport> listener) {
        this.later = later;
        this.patienceMillis = patienceMillis;
        this.listener = listener;
    }

    /** A handshake ended. */
    public void ended(HandshakeReport report) {
        if (report.failure() == null) {
            held.remove(caller(report));
        }
        listener.accept(report);
    }

    /**
     * A peer was refused for its cookie, and the connection has ended.
     *
     * @param mayComeAgain whether the peer may know another cookie
     */
    public void refused(HandshakeReport refusal, boolean mayComeAgain) {
        if (!mayComeAgain) {
            listener.accept(refusal);
            return;
        }
        Caller caller = caller(refusal);
        List<HandshakeReport> refusals = held.get(caller);
        if (refusals == null && held.size() < MAX_PEERS) {
            List<HandshakeReport> fresh = new ArrayList<>();
            held.put(caller, fresh);
            later.accept(() -> patienceEnded(caller, fresh), patienceMillis);
            refusals = fresh;
        }
        // A peer that tries more cookies than a node can have is guessing.
        if (refusals == null || refusals.size() >= AuthConfig.MAX_PREVIOUS_COOKIES) {
            listener.accept(refusal);
        } else {
            refusals.add(refusal);
        }
    }

    private static Caller caller(HandshakeReport report) {
        return new Caller(report.node(), report.address());
    }

    @SuppressWarnings("ReferenceEquality") // what the peer did since has a list of its own
    private void patienceEnded(Caller caller, List<HandshakeReport> refusals) {
        if (held.get(caller) == refusals) {
            held.remove(caller);
            refusals.forEach(listener);
        }
    }

    /** The transport closes. Refusals that are held back are not reported: those peers cannot try another cookie. */
    public void close() {
        held.clear();
    }
}
