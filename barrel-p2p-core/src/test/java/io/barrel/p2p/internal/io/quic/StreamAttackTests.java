package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Limits;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.wire.AuthFailure;
import io.netty.incubator.codec.quic.QuicStreamType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams that are too many, too early, too slow, or nobody's. */
@Tag("long")
@SuppressWarnings("FutureReturnValueIgnored")
class StreamAttackTests {

    private static final int PROTOCOL_OF_THE_FUTURE = 99;

    /** What QUIC grants a peer of each type. */
    private static final int GRANTED = 64;

    private static final int BATCH = 16;

    @AutoClose
    private static LoadAttackFixture fixture;

    @BeforeAll
    static void begin(@TempDir Path base) {
        fixture = new LoadAttackFixture(base);
    }

    @ParameterizedTest
    @ValueSource(strings = {QuicConnection.CONTROL_TAG, QuicConnection.DATA_TAG, "someone-elses"})
    void streamBeforeSessionEndsTheConnection(String tag) {
        RawConnection connection = fixture.dial();
        connection.open(QuicStreamType.BIDIRECTIONAL, tag);

        fixture.awaitRefusals(AuthFailure.MALFORMED_MESSAGE, 1);
        eventually().until(connection::isClosed);
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }

    @Test
    void streamsOfAnUnauthenticatedPeerThatDripTheirTagsEndWithTheHandshake() {
        RawConnection connection = fixture.dial();
        for (int i = 0; i < GRANTED; i++) {
            drip(connection, QuicStreamType.BIDIRECTIONAL);
            drip(connection, QuicStreamType.UNIDIRECTIONAL);
        }

        eventually().until(connection::isClosed);
        fixture.awaitRefusals(AuthFailure.HANDSHAKE_TIMEOUT, 1);
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }

    /** Both ends have one stream of each type already: control and authentication. */
    @Test
    void streamsOfAMemberThatDripTheirTagsAreSixtyFourAtMostAndNotForLong() {
        HostileMember member = fixture.member("mallory");
        double before = fixture.count("streams.preamble.dropped");
        int streams = 2 * (GRANTED - 1);
        for (int i = 0; i < GRANTED - 1; i++) {
            drip(member.connection, QuicStreamType.BIDIRECTIONAL);
            drip(member.connection, QuicStreamType.UNIDIRECTIONAL);
        }

        int beyond = streams - Limits.MAX_PREAMBLE_STREAMS;
        eventually().until(() -> fixture.count("streams.preamble.dropped") >= before + beyond);
        eventually().until(() -> fixture.count("streams.preamble.dropped") == before + streams);
        assertThat(fixture.isLinked(member.name)).isTrue();
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }

    @Test
    void memberThatKeepsOpeningStreamsIsDisconnected() {
        HostileMember member = fixture.member("mallory-opens");
        double before = fixture.count("streams.preamble.dropped");
        long opened = 0;
        // Judged at the node: its CONNECTION_CLOSE is not sent if the resets fill the congestion window.
        while (fixture.isLinked(member.name)) {
            // A stream beyond QUIC's limit fails at this end, so the node would never count it.
            long batch = Math.min(BATCH, member.connection.allowedStreams());
            for (int i = 0; i < batch; i++) {
                member.connection.open(QuicStreamType.BIDIRECTIONAL, "x");
            }
            opened += batch;
            double expected = before + opened;
            eventually()
                    .until(() -> !fixture.isLinked(member.name)
                            || (fixture.count("streams.preamble.dropped") >= expected
                                    && member.connection.allowedStreams() > 0));
        }

        assertThat(fixture.count("streams.preamble.dropped") - before).isBetween(257.0, 257.0 + BATCH);
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }

    @Test
    void excessLanesAreReset() {
        HostileMember member = fixture.member("mallory-lanes");
        double before = fixture.count("streams.preamble.dropped");
        double ignoredBefore = ignoredMessages();
        int lanes = Link.LANES + Link.STREAM_LANES;
        byte[] frame = HostileMember.frame(PROTOCOL_OF_THE_FUTURE, ByteBuffer.allocate(1));
        for (int lane = 0; lane < 2 * lanes; lane++) {
            member.send(lane, frame);
        }

        eventually()
                .until(() -> fixture.count("streams.preamble.dropped") == before + lanes
                        && ignoredMessages() == ignoredBefore + lanes);
        assertThat(fixture.isLinked(member.name)).isTrue();
        fixture.assertUnharmed(fixture.pinsOfStrangers());
    }

    private static double ignoredMessages() {
        return fixture.count("messages", "type", "unknown", "outcome", "ignored");
    }

    /** Opens a stream and sends the first bytes of a tag. */
    private static void drip(RawConnection connection, QuicStreamType type) {
        RawConnection.write(connection.open(type, ""), new byte[] {15, 'b'});
    }
}
