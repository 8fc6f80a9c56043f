package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.iterable;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DatagramPacket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A dialler closes a connection without HANDSHAKE_DONE, and its probe timeout (RFC 9002, section 6.2) is overdue. */
@SuppressWarnings("FutureReturnValueIgnored") // the handlers pass their promises on
class UnconfirmedCloseTests {

    private static final int ENDLESS = 500;
    private static final int LONG_HEADER = 0x80;

    private final TransportTestNode server = TransportTestNode.start("server");
    private final TransportTestNode client = TransportTestNode.start("client");
    private final CompletableFuture<Void> serverResumes = new CompletableFuture<>();
    private final AtomicInteger packets = new AtomicInteger();
    private final long startNanos = System.nanoTime();
    private QuicConnection connection;

    @BeforeEach
    void dialPausedServer() {
        server.transport.loop().execute(serverResumes::join);
        client.dial(server.address());
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> client.transport.statistics().pendingHandshakes() == 1);
        connection = client.onLoop(() -> assertThat(client.transport)
                .extracting("connections.open", iterable(QuicConnection.class))
                .singleElement()
                .actual());
        client.run(() -> connection.channel().parent().pipeline().addFirst(new FaultyPath()));
    }

    @AfterEach
    void close() {
        serverResumes.complete(null);
        client.close();
        server.close();
    }

    @Test
    void peerLearnsOfAnAbandonedDial() {
        client.run(() -> {
            connection.close(CloseReason.RACE_LOST, "another attempt was faster");
            connection.channel().pipeline().addFirst(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelActive(ChannelHandlerContext ctx) {
                    ctx.executor().execute(() -> stallBeyondProbeTimeout());
                    ctx.fireChannelActive();
                }
            });
        });

        finishHandshake();

        assertCloseEnds();
        assertPeerIsInformed();
    }

    @Test
    void peerLearnsOfAShutdownDuringAuthentication() {
        finishHandshake();

        client.run(() -> {
            stallBeyondProbeTimeout();
            connection.connections().dropAll(CloseReason.SHUTDOWN);
        });

        assertCloseEnds();
        assertPeerIsInformed();
    }

    @Test
    void closeEndsIfTheTimeoutExpiresInItsMidst() {
        finishHandshake();

        client.run(() -> {
            connection.channel().pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
                @Override
                public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
                    stallBeyondProbeTimeout();
                    ctx.close(promise);
                }
            });
            connection.close(CloseReason.NONE, "the dial was cancelled");
        });

        assertCloseEnds();
    }

    private void finishHandshake() {
        serverResumes.complete(null);
        await().atMost(AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !server.authenticator.parameters.isEmpty());
    }

    /** The first timeout is three round trips, and each further one is twice the last. */
    private void stallBeyondProbeTimeout() {
        await().forever()
                .pollDelay(Duration.ofNanos(3 * (System.nanoTime() - startNanos)))
                .until(() -> true);
    }

    private void assertCloseEnds() {
        assertThat(connection.channel().closeFuture()).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(packets).hasValueLessThan(ENDLESS);
    }

    private void assertPeerIsInformed() {
        await().atMost(AWAIT_TIMEOUT).until(() -> server.transport.statistics().pendingHandshakes() == 0);
        server.run(() -> assertThat(server.authenticator.reports).isEmpty());
    }

    private final class FaultyPath extends ChannelDuplexHandler {

        /** Corrupts 1-RTT packets. They are not dropped, as the codec only notices its handshake's end on a read. */
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object packet) {
            ByteBuf bytes = ((DatagramPacket) packet).content();
            if ((bytes.getByte(bytes.readerIndex()) & LONG_HEADER) == 0) {
                int last = bytes.writerIndex() - 1;
                bytes.setByte(last, ~bytes.getByte(last));
            }
            ctx.fireChannelRead(packet);
        }

        /** Stops a codec that sends without end, before it fills the memory. */
        @Override
        public void write(ChannelHandlerContext ctx, Object packet, ChannelPromise promise) {
            if (packets.incrementAndGet() == ENDLESS) {
                PacketSizeLimiter.of(connection.channel()).limitNext(1);
            }
            ctx.write(packet, promise);
        }
    }
}
