package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.protocol.handshake.HandshakeFactory;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.netty.incubator.codec.quic.QuicStreamType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lengths that are too large, at each place where a peer sends one. Little or nothing of what is announced is ever
 * sent: that the connection ends all the same shows that the length alone was enough, and nothing waited for the rest.
 */
@Tag("long")
class LengthAttackTests {

    private static final int SESSION = 9;

    /** Field 1 of a Protocol Buffers message, declared to have 2^31 - 1 bytes. */
    private static final byte[] HUGE_FIELD = {0x0A, -1, -1, -1, -1, 7};

    @AutoClose
    private static LoadAttackFixture fixture;

    private static HandshakeFactory mallory;

    @BeforeAll
    static void begin(@TempDir Path base) {
        fixture = new LoadAttackFixture(base);
        mallory = fixture.fixture.handshakes("mallory");
        fixture.member(mallory, NodeId.of("mallory@test"));
        fixture.assertUnharmed("mallory");
    }

    /** One byte more than the type may have, and as many as the prefix can encode. */
    @ParameterizedTest
    @CsvSource({
        "1, 1025",
        "2, 42",
        "3, 66",
        "4, 2",
        "5, 68",
        "6, 3203",
        "7, 34",
        "8, 34",
        "9, 8194",
        "200, 1",
        "1, 65535",
        "9, 65535"
    })
    void authenticationMessageIsRefusedAtItsLength(int type, int length) {
        RawConnection connection = fixture.dial();
        connection.send(
                ByteBuffer.allocate(3).putShort((short) length).put((byte) type).array());

        assertMalformed(connection);
        assertThat(Stream.concat(fixture.fixture.warnings().stream(), fixture.fixture.debugLines().stream()))
                .anyMatch(line -> line.contains("announces " + length) || line.contains("type " + type));
        fixture.assertUnharmed("mallory");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("innerLengths")
    void lengthWithinAnAuthenticationMessageIsRefused(String what, byte[] bytes) {
        RawConnection connection = fixture.dial();
        connection.send(bytes);

        assertMalformed(connection);
        fixture.assertUnharmed("mallory");
    }

    static Stream<Object[]> innerLengths() {
        return Stream.of(
                row("an empty message", bytes(0, 0)),
                row("the name in HELLO", bytes(0, 6, 1, 2, 0xFF, 0xFF, 'a', '@')),
                row("the reason in FAIL", bytes(0, 3, 5, 0xFF, 0xFF)),
                row("the chain in SUCCESSION", bytes(0, 2, 6, 0xFF)));
    }

    @Test
    void lengthInSessionIsRefused() {
        RawConnection connection = fixture.dial();
        new RawHandshake(connection, fixture.stranger(), System::currentTimeMillis, 5, message -> {
            boolean session = message[2] == SESSION;
            connection.send(session ? concat(bytes(0, 1 + HUGE_FIELD.length, SESSION), HUGE_FIELD) : message);
        });

        assertMalformed(connection);
        fixture.assertUnharmed("mallory");
    }

    @Test
    void longestTagIsHeldAndRefusedBeforeAuthentication() {
        RawConnection connection = fixture.dial();
        RawConnection.write(connection.open(QuicStreamType.UNIDIRECTIONAL, ""), tag(255));

        assertMalformed(connection);
        fixture.assertUnharmed("mallory");
    }

    @Test
    void longestTagOnALinkCostsItsStream() {
        HostileMember member = fixture.member(mallory, NodeId.of("mallory@test"));
        double before = fixture.count("streams.preamble.dropped");
        RawConnection.write(member.connection.open(QuicStreamType.BIDIRECTIONAL, ""), tag(255));

        eventually().until(() -> fixture.count("streams.preamble.dropped") == before + 1);
        assertThat(fixture.isLinked(member.name)).isTrue();
        fixture.assertUnharmed("mallory");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1064962", "false, 2147483647", "false, -1", "true, 0", "true, 1064962", "true, -1"})
    void frameIsRefusedAtItsLength(boolean onALane, int length) {
        HostileMember member = fixture.member(mallory, NodeId.of("mallory@test"));
        double before = fixture.count("transport.frames.malformed");
        byte[] attack = ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
        if (onALane) {
            member.send(1, attack);
        } else {
            member.send(attack);
        }

        member.awaitDisconnect(CloseReason.PROTOCOL_ERROR);
        assertThat(fixture.count("transport.frames.malformed")).isEqualTo(before + 1);
        fixture.assertUnharmed("mallory");
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("payloads")
    void lengthWithinAFrameIsRefused(String type, String what, int protocol, byte[] payload) {
        HostileMember member = fixture.member(mallory, NodeId.of("mallory@test"));
        double before = malformed(type);
        member.send(HostileMember.frame(protocol, ByteBuffer.wrap(payload)));

        member.awaitDisconnect(CloseReason.PROTOCOL_ERROR);
        assertThat(malformed(type)).isEqualTo(before + 1);
        fixture.assertUnharmed("mallory");
    }

    private static double malformed(String type) {
        return type.equals("link")
                ? fixture.count("transport.frames.malformed")
                : fixture.count("messages", "type", type, "outcome", "malformed");
    }

    static Stream<Object[]> payloads() {
        byte[] edge = new byte[8];
        return Stream.of(
                row("link", "message", Protocols.LINK, new byte[LinkCodec.MAX_BYTES + 1]),
                row("link", "field", Protocols.LINK, HUGE_FIELD),
                row("membership", "message", Protocols.MEMBERSHIP, new byte[(48 << 10) + 1]),
                row("membership", "field", Protocols.MEMBERSHIP, HUGE_FIELD),
                row("gossip", "header cut off", Protocols.GOSSIP, concat(edge, bytes(0x2F, 0xFF))),
                row("gossip", "header too long", Protocols.GOSSIP, concat(edge, bytes(0xFF, 0xFF), new byte[65_535])),
                row("gossip", "field", Protocols.GOSSIP, concat(edge, bytes(0, 6), HUGE_FIELD)),
                row("replica", "message", Protocols.REPLICA, new byte[(512 << 10) + 1]),
                row("replica", "field", Protocols.REPLICA, HUGE_FIELD),
                row("message", "header cut off", Protocols.MESSAGE, bytes(0x1F, 0xFF)),
                row("message", "header too long", Protocols.MESSAGE, concat(bytes(0xFF, 0xFF), new byte[65_535])),
                row("message", "field", Protocols.MESSAGE, concat(bytes(0, 6), HUGE_FIELD)),
                row("relay", "header cut off", Protocols.RELAY, bytes(0x08, 0xFF)),
                row("relay", "header too long", Protocols.RELAY, concat(bytes(0xFF, 0xFF), new byte[65_535])),
                row("relay", "field", Protocols.RELAY, concat(bytes(0, 6), HUGE_FIELD)));
    }

    private static void assertMalformed(RawConnection connection) {
        fixture.awaitRefusals(AuthFailure.MALFORMED_MESSAGE, 1);
        eventually().until(connection::isClosed);
        assertThat(connection.closeCode()).isEqualTo(CloseReason.AUTHENTICATION.code());
    }

    private static byte[] tag(int length) {
        byte[] tag = new byte[1 + length];
        Arrays.fill(tag, (byte) 'x');
        tag[0] = (byte) length;
        return tag;
    }

    private static Object[] row(Object... row) {
        return row;
    }

    private static byte[] bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) values[i];
        }
        return bytes;
    }

    private static byte[] concat(byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteBuffer all = ByteBuffer.allocate(length);
        List.of(parts).forEach(all::put);
        return all.array();
    }
}
