package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.base.framing.Limits;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a connection, which first connects, then authenticates, then is a link, as a QUIC connection does. It
 * reports how it ended to exactly one of these phases. Confined to the loop; the other end is reached only through the
 * network.
 */
final class MemoryConnection {

    /** Bytes of the control stream, or of the lanes, that may wait for a peer: four frames of the largest size. */
    private static final int MAX_UNACKNOWLEDGED = 4 * Limits.MAX_FRAME_PAYLOAD;

    /** How long an ended connection still answers that it has ended. */
    private static final long DRAINING_MILLIS = 3_000;

    private static final int SMALL_PACKET = 32;

    private static final Logger log = LoggerFactory.getLogger(MemoryConnection.class);

    private final MemoryTransport transport;
    private final PeerAddress remote;
    private final @Nullable MemoryDial dial;
    private final RetransmitQueue retransmitQueue;
    private final ReorderBuffer reorderBuffer = new ReorderBuffer(this::onMessage);
    private final ConnectionCounters traffic;
    private final byte[] certificate;

    private @Nullable MemoryConnection other;
    private @Nullable MemoryAuthentication authentication;
    private @Nullable MemoryLink link;
    private Loop.Cancellable handshakeTimer = () -> {};
    private Loop.Cancellable idleCheck = () -> {};
    private boolean ended;
    private CloseReason closeReason = CloseReason.NONE;
    private long endedAt;

    /**
     * An end of that transport.
     *
     * @param dial the dial that opened it; null if the peer dialled
     */
    MemoryConnection(MemoryTransport transport, PeerAddress remote, @Nullable MemoryDial dial) {
        this.transport = transport;
        this.remote = remote;
        this.dial = dial;
        // Where packets wait for a processor, a fixed timeout would retransmit them all.
        boolean adaptive = transport.process().hasProcessor();
        this.traffic = new ConnectionCounters(
                transport.clock().instant(), transport.loop().now(), adaptive);
        this.retransmitQueue =
                new RetransmitQueue(transport.loop(), this::transmit, adaptive ? traffic::probeTimeoutMillis : null);
        this.certificate = transport.certificate();
        transport.opened(this);
    }

    /** The certificate that this end shows. */
    byte[] certificate() {
        return certificate.clone();
    }

    /** Whether the transport has another certificate by now. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    boolean isOutdated() {
        return transport.certificate() != certificate;
    }

    MemoryTransport transport() {
        return transport;
    }

    Loop loop() {
        return transport.loop();
    }

    PeerAddress remoteAddress() {
        return remote;
    }

    boolean dialled() {
        return dial != null;
    }

    @Nullable
    MemoryDial dial() {
        return dial;
    }

    ConnectionCounters traffic() {
        return traffic;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isLink() {
        return link != null;
    }

    /** Whether the other end is known. */
    boolean isConnected() {
        return other != null;
    }

    MemoryConnection other() {
        return Objects.requireNonNull(other, "not connected");
    }

    /** Sets the other end. Only a packet from that end shows whether it knows this end. */
    void setPeer(MemoryConnection end) {
        other = end;
        checkIdle();
        long millis = transport.config().handshakeTimeout().toMillis();
        handshakeTimer = loop().schedule(() -> onHandshakeTimeout(millis), millis);
    }

    /** Both ends know each other, and authentication begins. */
    void connected(MemoryConnection end) {
        if (ended) {
            other = end;
            resendClose();
            return;
        }
        if (authentication != null) {
            return;
        }
        if (other == null) {
            setPeer(end);
        }
        if (dial != null) {
            dial.connected();
        }
        authentication = new MemoryAuthentication(this);
        authentication.start();
    }

    private void onHandshakeTimeout(long elapsed) {
        long extension = DialRequest.extensionMillis(elapsed, transport.listener());
        if (extension > 0) {
            handshakeTimer = loop().schedule(() -> onHandshakeTimeout(elapsed + extension), extension);
        } else if (authentication != null) {
            authentication.onTimeout();
        } else {
            close(CloseReason.AUTHENTICATION, "the connection was not established within the handshake timeout");
        }
    }

    private MemoryAuthentication authentication() {
        return Objects.requireNonNull(authentication, "not connected");
    }

    /** Authentication succeeded, and the link takes over. */
    void linked(MemoryLink established) {
        link = established;
        handshakeTimer.cancel();
    }

    /** Bytes that were sent and not acknowledged. */
    int unacknowledged() {
        return retransmitQueue.bytes();
    }

    /** Bytes of the control stream that were sent and not acknowledged. */
    int unacknowledgedControl() {
        return retransmitQueue.controlBytes();
    }

    void send(MemoryMessage message) {
        if (!ended) {
            retransmitQueue.send(message);
            int control = unacknowledgedControl();
            if (Math.max(control, unacknowledged() - control) > MAX_UNACKNOWLEDGED) {
                close(CloseReason.OVERFLOW, "the peer does not read");
            }
        }
    }

    private void transmit(long number, MemoryMessage message) {
        MemoryConnection to = other();
        long sentAt = loop().now();
        packet(message.size(), () -> to.onData(number, message, this, sentAt));
    }

    /** Sends a packet without content, which the other end acknowledges. */
    void sendKeepAlive() {
        MemoryConnection to = other();
        long sentAt = loop().now();
        packet(SMALL_PACKET, () -> to.onKeepAlive(sentAt));
    }

    private void packet(int bytes, Runnable arrival) {
        traffic.sent(bytes);
        transport.send(other().transport, bytes, arrival);
    }

    private void onData(long number, MemoryMessage message, MemoryConnection from, long sentAt) {
        if (!ended) {
            connected(from);
        }
        if (onPacket(message.size())) {
            MemoryConnection to = other();
            packet(SMALL_PACKET, () -> to.onAck(number, sentAt));
            reorderBuffer.onMessage(number, message);
        }
    }

    private void onAck(long number, long sentAt) {
        if (onPacket(SMALL_PACKET)) {
            traffic.onRttSample(loop().now() - sentAt);
            retransmitQueue.onAck(number);
            if (link != null && !ended) {
                link.onAck();
            }
        }
    }

    private void onKeepAlive(long sentAt) {
        if (onPacket(SMALL_PACKET)) {
            MemoryConnection to = other();
            packet(SMALL_PACKET, () -> to.onKeepAliveAck(sentAt));
        }
    }

    private void onKeepAliveAck(long sentAt) {
        if (onPacket(SMALL_PACKET)) {
            traffic.onRttSample(loop().now() - sentAt);
        }
    }

    /** Counts a packet. If the connection has ended, only resends the close. */
    private boolean onPacket(int bytes) {
        transport.received(bytes);
        if (!ended) {
            traffic.received(bytes, loop().now());
            return true;
        }
        resendClose();
        return false;
    }

    private void resendClose() {
        if (other != null && loop().now() - endedAt < DRAINING_MILLIS) {
            sendClose(closeReason);
        }
    }

    private void onMessage(MemoryMessage message) {
        if (ended) {
            return;
        }
        if (link == null) {
            authentication().received(message);
        } else {
            link.received(message);
        }
    }

    /** If this is a link, closes it after both sides have sent their last frames; otherwise closes the connection. */
    void closeGracefully(CloseReason reason) {
        if (link != null) {
            link.close(reason);
        } else {
            close(reason, "the transport closes");
        }
    }

    /** Closes the connection now. The phase that uses it is notified soon. */
    void close(CloseReason reason, String detail) {
        end(new LinkEnd(LinkEnd.By.US, reason), reason, detail);
    }

    /** The peer no longer answers. */
    void lost(String detail) {
        end(new LinkEnd(LinkEnd.By.LOST, CloseReason.NONE), CloseReason.NONE, detail);
    }

    /** The peer's host reports that its port is closed. */
    void portClosed() {
        end(new LinkEnd(LinkEnd.By.HOST, CloseReason.NONE), CloseReason.NONE, "the peer's port is closed");
    }

    private void onClosedByPeer(CloseReason reason) {
        transport.received(SMALL_PACKET);
        if (!ended) {
            end(new LinkEnd(LinkEnd.By.PEER, reason), null, "the peer closed it (" + reason + ")");
        }
    }

    private void end(LinkEnd end, @Nullable CloseReason reasonForPeer, String detail) {
        if (ended) {
            return;
        }
        ended = true;
        endedAt = loop().now();
        handshakeTimer.cancel();
        idleCheck.cancel();
        retransmitQueue.close();
        if (other != null && reasonForPeer != null) {
            closeReason = reasonForPeer;
            sendClose(reasonForPeer);
        }
        // In a task of its own, because callers do not expect to be called back before their call has returned.
        loop().execute(() -> report(end, detail));
    }

    private void sendClose(CloseReason reason) {
        MemoryConnection to = other();
        packet(SMALL_PACKET, () -> to.onClosedByPeer(reason));
    }

    private void report(LinkEnd end, String detail) {
        log.atDebug().addKeyValue("peer", remote).addKeyValue("by", end.by()).log("Connection ended: {}", detail);
        transport.closed(this);
        if (link != null) {
            link.ended(end);
        } else if (authentication != null) {
            authentication.onClosed(end, detail, transport.isClosing());
        }
        transport.checkClosed();
    }

    /** If nothing arrives for QUIC's idle timeout, both ends end the connection silently. */
    private void checkIdle() {
        long timeout = transport.config().link().channelIdleTimeout().toMillis();
        long silent = loop().now() - traffic.lastReceivedAt();
        if (silent >= timeout) {
            end(
                    new LinkEnd(LinkEnd.By.LOST, CloseReason.NONE),
                    null,
                    "nothing was received within the QUIC idle timeout");
        } else {
            idleCheck = loop().schedule(this::checkIdle, timeout - silent);
        }
    }
}
