package io.barrel.p2p.transport.quic;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.security.AuthenticatedPeer;
import io.barrel.p2p.security.Authenticator;
import io.barrel.p2p.security.Handshake;
import io.barrel.p2p.security.HandshakeInput;
import io.barrel.p2p.security.HandshakeOutput;
import io.barrel.p2p.security.HandshakeParameters;
import io.barrel.p2p.security.HandshakeReport;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.LinkEnd;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.incubator.codec.quic.QuicConnectionStats;
import io.netty.incubator.codec.quic.QuicStreamChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the handshake machine over a connection: each side writes its half to a unidirectional stream of its own. Ends in
 * a link or in a closed connection, and is reported once.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class Authentication {

    /** How long a refused peer has to read the reason; it closes the connection as soon as it has. */
    private static final long FAIL_LINGER_MILLIS = 250;

    /**
     * What the peer may send before it is authenticated, in bytes: many times what that takes. The codec keeps what comes
     * out of order, as much as the windows of all streams allow.
     */
    private static final long MAX_RECEIVED = 1 << 20;

    /** How often that is checked. */
    private static final long CHECK_MILLIS = 100;

    private static final Logger log = LoggerFactory.getLogger(Authentication.class);

    private final QuicConnection connection;
    private final Connections connections;
    private final @Nullable Dial dial;
    private final long startNanos;
    private final Handshake machine;

    private final Queue<HandshakeInput> inputs = new ArrayDeque<>();
    private boolean feeding;
    private boolean over;
    private boolean peerStreamTaken;
    private @Nullable Future<QuicStreamChannel> ownStream;
    private @Nullable QuicStreamChannel controlStream;
    private @Nullable ChannelHandler controlReader;

    /** The report that the peer was refused for its cookie; passed on when the connection has ended. */
    private @Nullable HandshakeReport cookieRefusal;

    Authentication(QuicConnection connection, @Nullable Dial dial, long startNanos) {
        this.connection = connection;
        this.connections = connection.connections();
        this.dial = dial;
        this.startNanos = startNanos;
        var engine = connection.channel().sslEngine();
        machine = authenticator()
                .create(
                        new HandshakeParameters(
                                dial == null ? HandshakeParameters.Role.SERVER : HandshakeParameters.Role.CLIENT,
                                dial == null ? null : dial.request().expected(),
                                dial == null ? 0 : dial.request().replaces(),
                                Tls.localCertificate(engine),
                                Tls.peerCertificate(engine),
                                connection.seenAddress(),
                                dial == null ? List.of() : dial.refusedCookies()),
                        this::perform);
    }

    private Authenticator authenticator() {
        return connections.authenticator();
    }

    void start() {
        attempt(() -> machine.start(System.currentTimeMillis()));
        checkReceived();
    }

    private void checkReceived() {
        if (over || connection.hasEnded()) {
            return;
        }
        QuicConnectionStats stats = connection.channel().collectStats().getNow();
        if (stats != null && stats.recvBytes() > MAX_RECEIVED) {
            String detail = "the peer sent more than " + MAX_RECEIVED + " bytes before it was authenticated";
            fail(AuthFailure.MALFORMED_MESSAGE, null, false, detail);
            connection.close(CloseReason.AUTHENTICATION, detail);
            return;
        }
        connections.schedule(this::checkReceived, CHECK_MILLIS);
    }

    void budgetExpired() {
        feed(new HandshakeInput.BudgetExpired());
        fail(AuthFailure.HANDSHAKE_TIMEOUT, null, false, "the handshake did not end within its budget");
    }

    /** The peer has sent the tag of a stream; returns the handler that reads the rest. */
    @Nullable
    ChannelHandler streamOpened(QuicStreamChannel stream, String tag) {
        boolean unidirectional = stream.type() == QuicStreamType.UNIDIRECTIONAL;
        if (tag.equals(QuicConnection.AUTH_TAG) && unidirectional && !peerStreamTaken) {
            peerStreamTaken = true;
            return new PeerHalf();
        }
        if (tag.equals(QuicConnection.CONTROL_TAG) && !unidirectional && dial == null && !over) {
            controlStream = stream;
            feed(new HandshakeInput.ControlStreamOpened());
        }
        if (controlReader == null) {
            connections.preambleDropped();
            fail(AuthFailure.MALFORMED_MESSAGE, null, false, "the peer opened a stream before it was authenticated");
        }
        return controlReader;
    }

    /** Feeds one input at a time, in order, because an answer may come while its question is still being asked. */
    private void feed(HandshakeInput input) {
        inputs.add(input);
        if (feeding) {
            return;
        }
        feeding = true;
        try {
            HandshakeInput next = inputs.poll();
            while (next != null && !over) {
                HandshakeInput current = next;
                attempt(() -> machine.handle(current, System.currentTimeMillis()));
                next = inputs.poll();
            }
        } finally {
            feeding = false;
        }
    }

    /** A defect of this node must not leave the peer waiting. */
    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | LinkageError e) {
            Guard.check(e);
            log.atError()
                    .addKeyValue("address", connection.remoteAddress())
                    .setCause(e)
                    .log("The authentication handshake with {} failed here", connection.remoteAddress());
            fail(AuthFailure.INTERNAL_ERROR, null, false, "the handshake failed on this node");
        }
    }

    private void perform(HandshakeOutput output) {
        if (over || connection.hasEnded()) {
            return;
        }
        if (output instanceof HandshakeOutput.Send send) {
            send(send.bytes());
        } else if (output instanceof HandshakeOutput.Admit admit) {
            authenticator().admit(admit.peer(), dial == null, refusal -> feed(new HandshakeInput.Admission(refusal)));
        } else if (output instanceof HandshakeOutput.StorePin pin) {
            authenticator().storePin(pin.change(), refusal -> feed(new HandshakeInput.PinStored(refusal)));
        } else if (output instanceof HandshakeOutput.Established established) {
            established(established.peer());
        } else if (output instanceof HandshakeOutput.Failed failed) {
            fail(failed.reason(), failed.node(), failed.byPeer(), failed.detail());
        } else if (output instanceof HandshakeOutput.CookieRefused refused) {
            over = true;
            connection.close(CloseReason.COOKIE_REFUSED, "the peer refused the cookie, and gets another one");
            Objects.requireNonNull(dial, "only a client proves its cookie first")
                    .again(refused.refusedCookies());
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** The stream is never ended, because the peer could see its end before it has handled what came before. */
    private void send(ByteBuffer bytes) {
        ByteBuf message = Unpooled.wrappedBuffer(bytes);
        if (ownStream == null) {
            ownStream = connection.channel().createStream(QuicStreamType.UNIDIRECTIONAL, new OwnHalf());
            ownStream.addListener(Guard.listener((Future<QuicStreamChannel> opened) -> {
                if (opened.isSuccess()) {
                    opened.getNow().writeAndFlush(StreamPreamble.of(opened.getNow(), QuicConnection.AUTH_TAG));
                } else {
                    connection.lost("the authentication stream could not be opened: " + opened.cause());
                }
            }));
        }
        ownStream.addListener(Guard.listener((Future<QuicStreamChannel> opened) -> {
            if (opened.isSuccess()) {
                opened.getNow().writeAndFlush(message);
            } else {
                message.release();
            }
        }));
    }

    private void established(AuthenticatedPeer peer) {
        over = true;
        connections.reports().ended(report(peer.node(), null, false, peer, ""));
        QuicLink link = new QuicLink(connection, peer);
        connection.linked(link);
        if (controlStream != null) {
            controlReader = link.attach(controlStream);
            link.announce(dial);
            return;
        }
        connection
                .channel()
                .createStream(QuicStreamType.BIDIRECTIONAL, link.reader())
                .addListener(Guard.listener((Future<QuicStreamChannel> opened) -> {
                    if (opened.isSuccess()) {
                        QuicStreamChannel stream = opened.getNow();
                        stream.config().setAllowHalfClosure(false);
                        stream.writeAndFlush(StreamPreamble.of(stream, QuicConnection.CONTROL_TAG));
                        link.attach(stream);
                    } else {
                        connection.lost("the control stream could not be opened: " + opened.cause());
                    }
                    link.announce(dial);
                }));
    }

    private void fail(AuthFailure reason, @Nullable NodeId node, boolean byPeer, String detail) {
        if (over) {
            return;
        }
        over = true;
        HandshakeReport report = report(node, reason, byPeer, null, detail);
        if (report.isCookieRefused()) {
            cookieRefusal = report;
        } else {
            connections.reports().ended(report);
        }
        if (dial != null) {
            dial.failed(new DialFailure(DialFailure.Kind.AUTHENTICATION, reason, detail));
        }
        if (byPeer) {
            connection.close(CloseReason.AUTHENTICATION, detail);
        } else {
            connections.schedule(() -> connection.close(CloseReason.AUTHENTICATION, detail), FAIL_LINGER_MILLIS);
        }
    }

    /**
     * The connection ended during the handshake. That is not a failed authentication if another dial was faster, too
     * many connections are pending, or a node stops.
     */
    void connectionEnded(LinkEnd end, String detail) {
        if (cookieRefusal != null) {
            connections.reports().refused(cookieRefusal, end.leavesOpenAnotherCookie());
        }
        if (over) {
            return;
        }
        over = true;
        boolean counts = end.by() == LinkEnd.By.LOST
                || end.reason() == CloseReason.AUTHENTICATION
                || end.reason() == CloseReason.PROTOCOL_ERROR;
        if (counts) {
            connections
                    .reports()
                    .ended(report(null, AuthFailure.INTERNAL_ERROR, end.by() == LinkEnd.By.PEER, null, detail));
        }
        if (dial != null) {
            dial.failed(new DialFailure(
                    connections.isClosing() ? DialFailure.Kind.REFUSED : DialFailure.Kind.UNREACHABLE, null, detail));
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
                connection.remoteAddress(),
                failure,
                byPeer,
                peer == null ? null : peer.assurance(),
                System.nanoTime() - startNanos,
                detail,
                machine.clockAheadMillis());
    }

    /** Reads the peer's stream. */
    private final class PeerHalf extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf message) {
            // During a call of the machine the bytes must wait, so they are copied out of this buffer.
            ByteBuffer bytes = feeding ? ByteBuffer.allocate(message.readableBytes()) : message.nioBuffer();
            if (feeding) {
                message.readBytes(bytes);
                bytes.flip();
            }
            feed(new HandshakeInput.Received(bytes));
        }

        /** The peer ended the stream. */
        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event == ChannelInputShutdownReadComplete.INSTANCE) {
                ctx.close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (connection.channel().isActive()) {
                feed(new HandshakeInput.StreamEnded());
            }
        }

        /** The peer reset the stream. */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            Guard.check(cause);
            feed(new HandshakeInput.StreamEnded());
        }
    }

    /** Nothing is received on this node's own stream. */
    private static final class OwnHalf extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf message) {}
    }
}
