package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.internal.protocol.handshake.Handshake;
import io.barrel.p2p.internal.protocol.handshake.HandshakeInput;
import io.barrel.p2p.internal.protocol.handshake.HandshakeOutput;
import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReporter;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the {@link Handshake} of one connection and applies its outputs; a subclass does the I/O of its transport. Ends
 * in a link or in a closed connection, and is reported once. Confined to the loop.
 */
public abstract class HandshakeDriver {

    /** How long a refused peer has to read the reason; it closes the connection as soon as it has. */
    private static final long FAIL_LINGER_MILLIS = 250;

    private final Authenticator authenticator;
    private final HandshakeReporter reports;
    private final @Nullable DialHandle dial;
    private final Handshake machine;
    private final Queue<HandshakeInput> inputs = new ArrayDeque<>();
    private boolean feeding;
    private boolean done;

    /** The report that the peer was refused for its cookie; published when the connection has ended. */
    private @Nullable HandshakeReport cookieRefusal;

    /** The dial that opened a connection. */
    public interface DialHandle {

        /** What was dialled. */
        DialRequest request();

        /** The cookies that the peer has refused in this dial. */
        List<Cookie> refusedCookies();

        /** The peer refused these cookies and may accept another: dials it again. */
        void redial(List<Cookie> refused);

        /** The handshake failed. */
        void failed(DialFailure failure);
    }

    /**
     * Creates the handshake; certificates and address are as in {@link HandshakeParameters}.
     *
     * @param dial null if the peer dialled
     */
    @SuppressWarnings("this-escape") // the callback is not called during construction
    protected HandshakeDriver(
            Authenticator authenticator,
            HandshakeReporter reports,
            @Nullable DialHandle dial,
            byte @Nullable [] localCertificate,
            byte @Nullable [] peerCertificate,
            @Nullable PeerAddress peerAddress) {
        this.authenticator = authenticator;
        this.reports = reports;
        this.dial = dial;
        this.machine = authenticator.create(
                new HandshakeParameters(
                        dial == null ? HandshakeParameters.Role.SERVER : HandshakeParameters.Role.CLIENT,
                        dial == null ? null : dial.request().expected(),
                        dial == null ? 0 : dial.request().replaces(),
                        localCertificate,
                        peerCertificate,
                        peerAddress,
                        dial == null ? List.of() : dial.refusedCookies()),
                this::apply);
    }

    /** Writes to the peer. */
    protected abstract void send(ByteBuffer bytes);

    /** The peer is authenticated: turns the connection into a link. */
    protected abstract void onEstablished(AuthenticatedPeer peer);

    /** A step has thrown, which is a defect of this node. The handshake fails after this call. */
    protected abstract void onError(Throwable cause);

    /** Closes the connection. */
    protected abstract void close(CloseReason reason, String detail);

    /** Runs a task on the loop after a delay. */
    protected abstract void schedule(Runnable task, long delayMillis);

    /** Whether the connection has ended. */
    protected abstract boolean isClosed();

    /** The address of the peer, for the report. */
    protected abstract PeerAddress remoteAddress();

    /** The wall clock, in milliseconds since 1970. */
    protected abstract long wallMillis();

    /** How long the handshake has taken so far. */
    protected abstract long elapsedNanos();

    /** Sends the first messages. To be called once. */
    public void start() {
        guarded(() -> machine.start(wallMillis()));
    }

    /** The handshake has timed out. */
    public final void onTimeout() {
        feed(new HandshakeInput.TimedOut());
        fail(AuthFailure.HANDSHAKE_TIMEOUT, "the handshake timed out");
    }

    /**
     * The connection has ended. That is not a failed authentication if another dial was faster, too many connections
     * are pending, or a node stops.
     *
     * @param transportClosing whether the transport of this node is closing
     */
    public final void onClosed(LinkEnd end, String detail, boolean transportClosing) {
        if (cookieRefusal != null) {
            reports.onCookieRefused(cookieRefusal, end.mayRetryWithAnotherCookie());
        }
        if (done) {
            return;
        }
        done = true;
        if (end.by() == LinkEnd.By.LOST
                || end.reason() == CloseReason.AUTHENTICATION
                || end.reason() == CloseReason.PROTOCOL_ERROR) {
            reports.onCompleted(report(null, AuthFailure.INTERNAL_ERROR, end.by() == LinkEnd.By.PEER, null, detail));
        }
        if (dial != null) {
            dial.failed(new DialFailure(
                    transportClosing ? DialFailure.Kind.REFUSED : DialFailure.Kind.UNREACHABLE, null, detail));
        }
    }

    /** Whether the handshake has succeeded or failed. */
    protected final boolean isDone() {
        return done;
    }

    /** Feeds bytes of the peer, which need to be valid only during this call. */
    protected final void feed(ByteBuffer bytes) {
        feed(new HandshakeInput.Received(
                feeding ? ByteBuffer.allocate(bytes.remaining()).put(bytes).flip() : bytes));
    }

    /** Feeds one input at a time, in order, because a reply may arrive while its request is still being applied. */
    protected final void feed(HandshakeInput input) {
        inputs.add(input);
        if (feeding) {
            return;
        }
        feeding = true;
        try {
            for (HandshakeInput next = inputs.poll(); next != null && !done; next = inputs.poll()) {
                HandshakeInput current = next;
                guarded(() -> machine.handle(current, wallMillis()));
            }
        } finally {
            feeding = false;
        }
    }

    /** A defect of this node must not leave the peer waiting. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | LinkageError e) {
            onError(e);
            fail(AuthFailure.INTERNAL_ERROR, "the handshake failed on this node");
        }
    }

    private void apply(HandshakeOutput output) {
        if (done || isClosed()) {
            return;
        }
        if (output instanceof HandshakeOutput.Send send) {
            send(send.bytes());
        } else if (output instanceof HandshakeOutput.Admit admit) {
            authenticator.admit(admit.peer(), dial == null, refusal -> feed(new HandshakeInput.Admission(refusal)));
        } else if (output instanceof HandshakeOutput.StorePin pin) {
            authenticator.storePin(pin.change(), refusal -> feed(new HandshakeInput.PinStored(refusal)));
        } else if (output instanceof HandshakeOutput.Established established) {
            done = true;
            reports.onCompleted(report(established.peer().node(), null, false, established.peer(), ""));
            onEstablished(established.peer());
        } else if (output instanceof HandshakeOutput.Failed failed) {
            fail(failed.reason(), failed.node(), failed.byPeer(), failed.detail());
        } else if (output instanceof HandshakeOutput.CookieRefused refused) {
            done = true;
            close(CloseReason.COOKIE_REFUSED, "the peer refused the cookie, and gets another one");
            Objects.requireNonNull(dial, "only a client proves its cookie first")
                    .redial(refused.refusedCookies());
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** Fails the handshake for a reason that the machine cannot see. Does nothing if it is done. */
    protected final void fail(AuthFailure reason, String detail) {
        fail(reason, null, false, detail);
    }

    private void fail(AuthFailure reason, @Nullable NodeId node, boolean byPeer, String detail) {
        if (done) {
            return;
        }
        done = true;
        HandshakeReport report = report(node, reason, byPeer, null, detail);
        if (report.isCookieRefused()) {
            cookieRefusal = report;
        } else {
            reports.onCompleted(report);
        }
        if (dial != null) {
            // The answer of an earlier start does not show that the member is alive.
            dial.failed(
                    reason == AuthFailure.STALE_INCARNATION
                            ? new DialFailure(DialFailure.Kind.AUTHENTICATION, reason, detail, byPeer, node)
                            : new DialFailure(DialFailure.Kind.AUTHENTICATION, reason, detail, node));
        }
        if (byPeer) {
            close(CloseReason.AUTHENTICATION, detail);
        } else {
            schedule(() -> close(CloseReason.AUTHENTICATION, detail), FAIL_LINGER_MILLIS);
        }
    }

    private HandshakeReport report(
            @Nullable NodeId node,
            @Nullable AuthFailure failure,
            boolean byPeer,
            @Nullable AuthenticatedPeer peer,
            String detail) {
        return new HandshakeReport(
                dial == null,
                node,
                remoteAddress(),
                failure,
                byPeer,
                peer == null ? null : peer.assurance(),
                elapsedNanos(),
                detail,
                machine.clockAheadMillis());
    }
}
