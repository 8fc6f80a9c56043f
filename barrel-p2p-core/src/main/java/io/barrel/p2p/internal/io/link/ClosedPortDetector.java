package io.barrel.p2p.internal.io.link;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the process of a peer has ended (docs/protocol.md, section 3.3). When an acknowledgement is late, it probes the
 * peer's port: a host answers a datagram to a closed port with ICMP "port unreachable", and a paused process still has its port.
 *
 * <p>ICMP is not authenticated, and firewalls and NATs send it too. So a refusal counts only together with silence on the link, and
 * only on a path that has never refused a probe while the peer answered. The first probe tests that. Confined to the loop.
 */
public final class ClosedPortDetector {

    /** An acknowledgement is late after this time, or two round trips: just before QUIC retransmits. */
    static final long LATE_MILLIS = 25;

    /** How long a probe or a keep-alive gets for its answer, unless two round trips take longer. */
    static final long ANSWER_MILLIS = 50;

    /** The shortest time between two probes. */
    static final long PROBE_GAP_MILLIS = 5;

    /** The link whose peer is monitored. */
    public interface Owner {

        /** How many authenticated packets have arrived. */
        long packetsReceived();

        /** The round-trip time; 0 if it is not known. */
        long rttNanos();

        /** Sends a keep-alive. */
        void sendKeepAlive();

        /** Opens a socket for probes; null if the peer's port cannot be probed. */
        @Nullable
        Probe openProbe();

        /** The peer's port is closed, and the peer is silent. */
        void onPortClosed();
    }

    /** A socket that is connected to the peer's port. No method blocks. */
    public interface Probe {

        /** Sends a datagram that a node ignores. */
        void send();

        /** Whether one of them was answered with "port unreachable". */
        boolean isRefused();

        /** Closes the socket. */
        void close();
    }

    /** What a refusal means on this path. */
    private enum Path {
        /** No probe was sent while the peer answered. */
        UNTESTED,
        /** The running peer's port did not refuse a probe. */
        TRANSPARENT,
        /** Probes are refused although the peer runs, or cannot be sent. */
        FILTERED
    }

    private final Loop loop;
    private final Owner owner;
    private Path path = Path.UNTESTED;
    private boolean running;
    private Loop.@Nullable Cancellable check;
    private @Nullable Probe probe;
    private long received;
    private long probedAt;
    private boolean refused;

    /** Does nothing before {@link #start}. */
    public ClosedPortDetector(Loop loop, Owner owner) {
        this.loop = loop;
        this.owner = owner;
    }

    /** Starts to monitor. The caller sends a keep-alive next. */
    public void start() {
        running = path != Path.FILTERED;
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
            sendProbe();
        } else if (running) {
            received = owner.packetsReceived();
            if (path == Path.UNTESTED) {
                beginProbing();
            } else {
                checkAfter(LATE_MILLIS);
            }
        }
    }

    private void beginProbing() {
        probe = owner.openProbe();
        if (probe == null) {
            giveUp();
            return;
        }
        probedAt = loop.now();
        probe.send();
        checkAfter(ANSWER_MILLIS);
    }

    private void sendProbe() {
        if (probe != null && !refused && loop.now() - probedAt >= PROBE_GAP_MILLIS) {
            probedAt = loop.now();
            probe.send();
        }
    }

    private void checkAfter(long minMillis) {
        check = loop.schedule(this::check, Math.max(minMillis, TimeUnit.NANOSECONDS.toMillis(2 * owner.rttNanos())));
    }

    private void check() {
        check = null;
        if (owner.packetsReceived() != received) {
            onAnswered();
        } else if (probe == null) {
            beginProbing();
        } else if (refused) {
            stop();
            owner.onPortClosed();
        } else {
            refused = path == Path.TRANSPARENT && probe.isRefused();
            checkAfter(ANSWER_MILLIS);
            if (refused) {
                // The peer gets one more chance, because the packet that is late may have been lost.
                owner.sendKeepAlive();
            } else {
                sendProbe();
            }
        }
    }

    private void onAnswered() {
        if (probe == null) {
            return;
        }
        if (probe.isRefused()) {
            giveUp();
        } else {
            path = Path.TRANSPARENT;
            reset();
        }
    }

    private void giveUp() {
        path = Path.FILTERED;
        stop();
    }

    private void reset() {
        if (check != null) {
            check.cancel();
            check = null;
        }
        if (probe != null) {
            probe.close();
            probe = null;
        }
        refused = false;
    }
}
