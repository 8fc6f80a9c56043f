package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.io.link.AuthenticatedLink;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.barrel.p2p.internal.io.link.IdleDetector;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.LinkStatistics;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A link over a connection in memory, with the frames, goodbye and keep-alives of a QUIC link. */
final class MemoryLink extends AuthenticatedLink {

    /** How long a goodbye waits for its acknowledgement, and an acknowledgement for the close it calls for. */
    private static final long GOODBYE_MILLIS = 500;

    private final MemoryConnection connection;
    private State state = State.UP;
    private CloseReason closeReason = CloseReason.NONE;
    private boolean reported;
    private boolean full;
    private @Nullable IdleDetector liveness;
    private Loop.Cancellable nextTick = () -> {};
    private final ClosedPortDetector closedPort;

    /** The state of a link. */
    private enum State {
        /** Frames are sent in both directions. */
        UP,
        /** Our goodbye is in flight; frames of the peer are still accepted. */
        LEAVING,
        /** The peer sent GOODBYE: all its frames have arrived, and we send none. */
        LEFT
    }

    MemoryLink(MemoryConnection connection, AuthenticatedPeer peer) {
        super(peer);
        this.connection = connection;
        this.closedPort = new ClosedPortDetector(connection.loop(), new PortOwner());
    }

    /** Notifies the listener that the link is up. */
    void announce(@Nullable MemoryDial dial) {
        if (dial != null) {
            dial.succeeded();
        }
        connection.transport().listener().linkUp(this, dial == null ? null : dial.request());
    }

    @Override
    public boolean isOutdated() {
        return connection.isOutdated();
    }

    @Override
    public boolean dialled() {
        return connection.dialled();
    }

    @Override
    public PeerAddress remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    public LinkStatistics statistics() {
        return connection.traffic().statistics();
    }

    @Override
    public Optional<PeerPath> path() {
        return connection.hasEnded()
                ? Optional.empty()
                : Optional.of(connection.traffic().path(peer.node(), remoteAddress()));
    }

    @Override
    public long pendingBytes() {
        return connection.unacknowledgedControl();
    }

    @Override
    public long silenceMillis() {
        return connection.loop().now() - connection.traffic().lastReceivedAt();
    }

    @Override
    public void send(Frame frame) {
        send(frame, false);
    }

    /** There is only one lane here. */
    @Override
    public void send(int lane, Frame frame) {
        send(frame, true);
    }

    private void send(Frame frame, boolean isOnLane) {
        if (state == State.UP && !connection.hasEnded()) {
            connection.traffic().frameSent();
            closedPort.onSending();
            connection.send(new MemoryMessage.Payload(frame.protocol(), frame.assemble(), isOnLane));
            full |= connection.unacknowledged() >= LANE_HIGH_WATER;
        }
    }

    @Override
    public long pendingBytes(int lane) {
        return connection.unacknowledged();
    }

    /** The other end has acknowledged something. */
    void onAck() {
        if (full && connection.unacknowledged() < LANE_HIGH_WATER / 2) {
            full = false;
            for (int lane = 0; lane < LANES + STREAM_LANES; lane++) {
                connection.transport().listener().drained(this, lane);
            }
        }
    }

    @Override
    public void watch(boolean on) {
        if (!on || state != State.UP || connection.hasEnded()) {
            unwatch();
        } else if (liveness == null) {
            long idle = connection.transport().config().link().idleTimeout().toMillis();
            liveness = new IdleDetector(
                    idle,
                    connection.transport().listener()::minIdleMillis,
                    connection.loop().now(),
                    connection.traffic().packetsReceived());
            closedPort.start();
            ping();
            scheduleTick(liveness);
        }
    }

    private void unwatch() {
        liveness = null;
        nextTick.cancel();
        closedPort.stop();
    }

    private void scheduleTick(IdleDetector watched) {
        nextTick = connection.loop().schedule(() -> tick(watched), watched.tickMillis());
    }

    private void tick(IdleDetector watched) {
        if (watched != liveness || connection.hasEnded()) {
            return;
        }
        if (watched.tick(connection.loop().now(), connection.traffic().packetsReceived())) {
            closedPort.onIdleTimeout();
            connection.lost("no keep-alive was answered for the idle timeout");
            return;
        }
        if (watched.isSilent()) {
            ping();
        }
        scheduleTick(watched);
    }

    @Override
    public void close(CloseReason reason) {
        if (state != State.UP || connection.hasEnded()) {
            return;
        }
        connection.send(new MemoryMessage.Goodbye(reason));
        state = State.LEAVING;
        closeReason = reason;
        closeLater(reason, "the goodbye was not acknowledged");
    }

    @Override
    public void abort(CloseReason reason) {
        connection.close(reason, "the peer does not answer");
    }

    @Override
    public ClosedPortDetector.@Nullable Probe openProbe() {
        return closedPort.openLateProbe();
    }

    @Override
    public void ping() {
        if (!connection.hasEnded()) {
            closedPort.onSending();
            connection.sendKeepAlive();
        }
    }

    void received(MemoryMessage message) {
        if (state == State.LEFT) {
            return;
        }
        if (message instanceof MemoryMessage.Payload payload) {
            connection.traffic().frameReceived();
            connection.transport().process().charge(Cost.INPUT);
            // After a peer has violated the protocol, its messages are ignored.
            if (closeReason != CloseReason.PROTOCOL_ERROR) {
                Frame frame = new Frame(payload.protocol(), payload.bytes().asReadOnlyBuffer());
                connection.transport().listener().frame(this, frame);
            }
        } else if (message instanceof MemoryMessage.Goodbye goodbye) {
            onGoodbye(goodbye.reason());
        } else if (message instanceof MemoryMessage.GoodbyeAck) {
            onGoodbyeAck();
        } else if (message instanceof MemoryMessage.Authentication || message instanceof MemoryMessage.ControlStream) {
            // The message was sent before the link was up, and is too late.
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onGoodbye(CloseReason reason) {
        if (state == State.LEAVING) {
            // Both sent GOODBYE at the same time, so each has received the other's last frame.
            onGoodbyeAck();
            return;
        }
        connection.send(new MemoryMessage.GoodbyeAck());
        state = State.LEFT;
        unwatch();
        connection.loop().execute(() -> report(new LinkEnd(LinkEnd.By.PEER, reason)));
        closeLater(reason, "the peer said goodbye and did not close");
    }

    private void onGoodbyeAck() {
        if (state == State.LEAVING) {
            connection.close(closeReason, "goodbye");
        }
    }

    private void closeLater(CloseReason reason, String detail) {
        connection.loop().schedule(() -> connection.close(reason, detail), GOODBYE_MILLIS);
    }

    /** The connection has ended. If this end sent GOODBYE, that is the reason, however the connection ended. */
    void ended(LinkEnd end) {
        unwatch();
        report(state == State.LEAVING ? new LinkEnd(LinkEnd.By.US, closeReason) : end);
    }

    private void report(LinkEnd end) {
        if (!reported) {
            reported = true;
            connection.transport().listener().linkDown(this, end);
        }
    }

    /** Connects the detector of a closed port with this link. */
    private final class PortOwner implements ClosedPortDetector.Owner {

        @Override
        public long packetsReceived() {
            return connection.traffic().packetsReceived();
        }

        @Override
        public long rttNanos() {
            return statistics().rttNanos();
        }

        @Override
        public void sendKeepAlive() {
            connection.sendKeepAlive();
        }

        @Override
        public ClosedPortDetector.@Nullable Probe openProbe() {
            return connection.transport().openProbe(remoteAddress());
        }

        @Override
        public void onPortClosed() {
            connection.portClosed();
        }
    }
}
