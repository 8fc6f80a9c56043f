package io.barrel.p2p.internal.io.link;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a peer's process has ended (docs/contributing/protocol.md, section 3.3). If an ACK is late, it probes
 * the peer's port: a host answers a datagram to a closed port with ICMP "port unreachable", and a paused process keeps
 * its port.
 *
 * <p>ICMP is unauthenticated, and firewalls send it too, often for new flows only. So a refusal counts only on the
 * link's own flow, together with silence, and if that flow was never refused while the peer answered. A socket on that
 * flow may lose packets of the link when it closes, so a slightly late peer is probed from another port. On the loop.
 */
public final class ClosedPortDetector {

    /** An acknowledgement is late after this time, or two round trips: just before QUIC retransmits. */
    static final long LATE_MILLIS = 25;

    /** How often a probe is checked, and how long a keep-alive may take unless two round trips take longer. */
    static final long ANSWER_MILLIS = 50;

    /** The shortest time between two probes. */
    static final long PROBE_GAP_MILLIS = 5;

    /** After this time the link's flow is probed in any case: before a host that limits ICMP sends its next error. */
    static final long LINK_FLOW_MILLIS = 500;

    /** The link whose peer is monitored. */
    public interface Owner {

        /** How many authenticated packets have arrived. */
        long packetsReceived();

        /** The round-trip time; 0 if it is not known. */
        long rttNanos();

        /** Sends a keep-alive. */
        void sendKeepAlive();

        /** Opens a socket for probes, at any local port; null if the peer's port cannot be probed. */
        @Nullable
        Probe openProbe();

        /** As {@link #openProbe}, at the link's local port, for a network that may treat flows differently. */
        default @Nullable Probe openLinkFlowProbe() {
            return openProbe();
        }

        /** The peer's port is closed, and the peer is silent. */
        void onPortClosed();
    }

    /** A socket that is connected to the peer's port. No method blocks. */
    public interface Probe {

        /** Sends a datagram that a node ignores. */
        void send();

        /** Whether a datagram of this probe was answered with "port unreachable". */
        boolean isRefused();

        /** Closes the socket. */
        void close();
    }

    private final Loop loop;
    private final Owner owner;

    /** Whether the link's flow was refused although the peer runs, or cannot be probed. */
    private boolean unusable;

    /** Whether a probe from another port was ever refused. */
    private boolean newFlowRefused;

    private boolean running;
    private Loop.@Nullable Cancellable check;
    private @Nullable Probe probe;
    private boolean onLinkFlow;
    private long received;
    private long sentAt;
    private long probedAt;
    private boolean refused;

    /** Does nothing before {@link #start}. */
    public ClosedPortDetector(Loop loop, Owner owner) {
        this.loop = loop;
        this.owner = owner;
    }

    /** Starts to monitor. */
    public void start() {
        running = !unusable;
    }

    /** Stops monitoring, and closes the socket. */
    public void stop() {
        running = false;
        reset();
    }

    /** To be called before something is sent that the peer acknowledges. */
    public void onSending() {
        if (check != null) {
            // A host sends about one ICMP error a second to each peer. The probe gets it only if it arrives first.
            sendProbe(PROBE_GAP_MILLIS);
        } else if (running) {
            received = owner.packetsReceived();
            sentAt = loop.now();
            checkAfter(twoRoundTrips(LATE_MILLIS));
        }
    }

    /** Reports a refusal that has arrived, because the peer gets no more time to answer. */
    public void onIdleTimeout() {
        if (isLinkFlowRefused() && isSilent()) {
            report();
        }
    }

    /**
     * Opens a probe for the time after the link has ended; null if a firewall may be in between. A firewall that
     * rejects new flows also rejects the link's flow, once it has forgotten that flow.
     */
    public @Nullable Probe openLateProbe() {
        return unusable || newFlowRefused ? null : owner.openLinkFlowProbe();
    }

    private void openProbe(boolean linkFlow) {
        onLinkFlow = linkFlow;
        probe = linkFlow ? owner.openLinkFlowProbe() : owner.openProbe();
        if (probe == null) {
            giveUp();
            return;
        }
        probedAt = loop.now();
        probe.send();
    }

    private void sendProbe(long gapMillis) {
        if (probe == null || loop.now() - probedAt < gapMillis) {
            return;
        }
        if (!onLinkFlow && (probe.isRefused() || loop.now() - sentAt >= LINK_FLOW_MILLIS) && isSilent()) {
            closeProbe();
            openProbe(true);
        } else {
            probedAt = loop.now();
            probe.send();
        }
    }

    private boolean isSilent() {
        return owner.packetsReceived() == received;
    }

    private boolean isLinkFlowRefused() {
        return probe != null && onLinkFlow && probe.isRefused();
    }

    private long twoRoundTrips(long minMillis) {
        return Math.max(minMillis, TimeUnit.NANOSECONDS.toMillis(2 * owner.rttNanos()));
    }

    private void checkAfter(long millis) {
        check = loop.schedule(this::check, millis);
    }

    private void check() {
        check = null;
        if (!isSilent()) {
            onAnswered();
        } else if (probe == null) {
            checkAfter(ANSWER_MILLIS);
            openProbe(false);
        } else if (refused && isLinkFlowRefused()) {
            report();
        } else {
            refused = probe.isRefused();
            // A kernel refuses sooner than the round-trip time suggests, which includes the delays of a cold JVM.
            checkAfter(refused ? twoRoundTrips(ANSWER_MILLIS) : ANSWER_MILLIS);
            sendProbe(refused ? PROBE_GAP_MILLIS : twoRoundTrips(PROBE_GAP_MILLIS));
            if (refused) {
                // The peer gets one more chance, because the packet that is late may have been lost.
                owner.sendKeepAlive();
            }
        }
    }

    private void report() {
        stop();
        owner.onPortClosed();
    }

    private void onAnswered() {
        if (isLinkFlowRefused()) {
            giveUp();
        } else {
            reset();
        }
    }

    private void giveUp() {
        unusable = true;
        stop();
    }

    private void reset() {
        if (check != null) {
            check.cancel();
            check = null;
        }
        closeProbe();
        refused = false;
    }

    private void closeProbe() {
        if (probe != null) {
            newFlowRefused |= !onLinkFlow && probe.isRefused();
            probe.close();
            probe = null;
        }
    }
}
