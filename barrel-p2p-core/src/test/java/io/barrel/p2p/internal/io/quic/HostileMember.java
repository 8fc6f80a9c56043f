package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.protocol.handshake.HandshakeFactory;
import io.barrel.p2p.wire.NodeId;
import io.netty.incubator.codec.quic.QuicStreamChannel;
import io.netty.incubator.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Promise;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** An attacker with a key and the cookie on a raw connection: linked like any member, it sends arbitrary frames. */
final class HostileMember {

    final NodeId name;
    final RawConnection connection;

    private final LoadAttackFixture fixture;
    private final RawHandshake handshake;
    private final Map<Integer, Promise<QuicStreamChannel>> lanes = new HashMap<>();

    HostileMember(LoadAttackFixture fixture, RawConnection connection, HandshakeFactory handshakes, NodeId name) {
        this.fixture = fixture;
        this.connection = connection;
        this.name = name;
        handshake = new RawHandshake(connection, handshakes, System::currentTimeMillis, Integer.MAX_VALUE);
        eventually().until(() -> handshake.isEstablished() && fixture.isLinked(name));
    }

    /** Sends bytes on the control stream, be they frames or not. */
    void send(byte[] bytes) {
        RawConnection.write(handshake.control(), bytes);
    }

    void send(Frame frame) {
        send(bytes(frame));
    }

    /** Sends bytes on a data stream. */
    void send(int lane, byte[] bytes) {
        RawConnection.write(
                lanes.computeIfAbsent(
                        lane, number -> connection.open(QuicStreamType.BIDIRECTIONAL, QuicConnection.DATA_TAG)),
                bytes);
    }

    static byte[] bytes(Frame frame) {
        return frame(frame.protocol(), frame.assemble());
    }

    static byte[] frame(int protocol, ByteBuffer payload) {
        return ByteBuffer.allocate(FrameReader.HEADER + payload.remaining())
                .putInt(1 + payload.remaining())
                .put((byte) protocol)
                .put(payload.duplicate())
                .array();
    }

    /** The node has ended the link for that reason, and only that one. */
    void awaitDisconnect(CloseReason reason) {
        eventually().until(() -> connection.isClosed() && !fixture.isLinked(name));
        assertThat(connection.closeCode()).isEqualTo(reason.code());
    }
}
