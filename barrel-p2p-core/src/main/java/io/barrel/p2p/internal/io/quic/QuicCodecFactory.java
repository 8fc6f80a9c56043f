package io.barrel.p2p.internal.io.quic;

import io.netty.channel.ChannelHandler;
import io.netty.incubator.codec.quic.QuicClientCodecBuilder;
import io.netty.incubator.codec.quic.QuicCodecBuilder;
import io.netty.incubator.codec.quic.QuicConnectionIdGenerator;
import io.netty.incubator.codec.quic.QuicServerCodecBuilder;
import io.netty.incubator.codec.quic.QuicTokenHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Builds Netty's QUIC server and client codecs with this transport's settings. */
final class QuicCodecFactory {

    /** A whole frame fits. */
    private static final long STREAM_WINDOW = 2 << 20;

    /**
     * More than a connection ever transfers, because the windows of its streams limit what waits. The codec raises the
     * limit of a connection late, in steps of 48 KiB at first, and does not always repeat the new limit if it is lost.
     * Then the other end can send nothing more (github.com/cloudflare/quiche/pull/2354 and 2356).
     */
    private static final long CONNECTION_WINDOW = 1L << 50;

    /** Enough for every message of the handshake. */
    private static final long AUTH_WINDOW = 64 << 10;

    private static final int MAX_STREAMS = 64;
    private static final int DATAGRAM_QUEUE = 64;

    /**
     * For a peer whose migrations the codec sees (see {@link InboundPeerAddress}): with 8 ids, the eighth stalls the
     * connection.
     */
    private static final int CONNECTION_IDS = 64;

    private QuicCodecFactory() {}

    static ChannelHandler server(
            TlsContexts tls, PathMtu size, Duration idle, QuicTokenHandler tokens, ChannelHandler onConnection) {
        QuicServerCodecBuilder builder = settings(new QuicServerCodecBuilder(), size, idle)
                .sslEngineProvider(tls::server)
                .activeConnectionIdLimit(CONNECTION_IDS)
                .tokenHandler(tokens)
                .handler(onConnection);
        if (CodecVersion.current().retiresConnectionIdsSafely()) {
            // The default signs ids, which costs HMACs for every packet.
            return builder.connectionIdAddressGenerator(QuicConnectionIdGenerator.randomGenerator())
                    .build();
        }
        SingleConnectionId single = new SingleConnectionId();
        return builder.connectionIdAddressGenerator(single)
                .resetTokenGenerator(single)
                .build();
    }

    static ChannelHandler client(TlsContexts tls, PathMtu size, Duration idle) {
        return settings(new QuicClientCodecBuilder(), size, idle)
                .sslEngineProvider(tls::client)
                .activeConnectionIdLimit(CONNECTION_IDS)
                .build();
    }

    private static <B extends QuicCodecBuilder<B>> B settings(B builder, PathMtu size, Duration idle) {
        return builder.maxIdleTimeout(idle.toMillis(), TimeUnit.MILLISECONDS)
                .maxSendUdpPayloadSize(size.maxSize())
                .maxRecvUdpPayloadSize(PathMtu.MAX_SIZE)
                .discoverPmtu(size.isProbed())
                .initialCongestionWindowPackets(size.initialWindow())
                .initialMaxData(CONNECTION_WINDOW)
                .initialMaxStreamDataBidirectionalLocal(STREAM_WINDOW)
                .initialMaxStreamDataBidirectionalRemote(STREAM_WINDOW)
                .initialMaxStreamDataUnidirectional(AUTH_WINDOW)
                .initialMaxStreamsBidirectional(MAX_STREAMS)
                .initialMaxStreamsUnidirectional(MAX_STREAMS)
                .datagram(DATAGRAM_QUEUE, DATAGRAM_QUEUE);
    }
}
