package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.AuthFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Packets of senders that are spoofed, or never continue: what they cost, and what they make the node keep. */
@Tag("long")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class FloodAttackTests {

    private static final int MAX_PENDING = 16;
    private static final int RETRY_ABOVE = 4;

    /** RFC 9000, section 8.1: what an unvalidated address may be sent, in multiples of what came from it. */
    private static final double AMPLIFICATION = 3;

    private static final int PACKETS = 4_000;

    @AutoClose
    private static LoadAttackFixture fixture;

    private static InitialPackets initials;

    @BeforeAll
    static void begin(@TempDir Path base) throws IOException {
        fixture = new LoadAttackFixture(base, MAX_PENDING, RETRY_ABOVE);
        initials = InitialPackets.capture(64);
    }

    @Test
    void initialsOfSpoofedAddressesAreSentRetryTokensAndKeepNothing() throws IOException {
        try (Spoofers spoofers = new Spoofers(fixture.target, 16)) {
            LoopCost cost = LoopCost.begin(fixture, "Initials");
            for (int i = 0; i < PACKETS; i++) {
                spoofers.send(initials.fresh());
                // Nobody of them answers, so nobody beyond the threshold is taken in.
                assertThat(fixture.node.p2p.transport().pendingHandshakes()).isLessThanOrEqualTo(RETRY_ABOVE);
                cost.awaitHandled(spoofers.bytesSent());
            }
            cost.end(PACKETS, spoofers.bytesSent());

            eventually()
                    .untilAsserted(() ->
                            assertThat(spoofers.receivedPackets().retries()).isPositive());
            assertThat(spoofers.receivedPackets().amplification()).isLessThanOrEqualTo(AMPLIFICATION);
        }
        assertThat(fixture.refusals()).isEmpty();
        fixture.assertUnharmed();
    }

    @Test
    void garbageIsAnsweredByNothing() throws IOException {
        Random random = new Random(5);
        try (Spoofers spoofers = new Spoofers(fixture.target, 16)) {
            LoopCost cost = LoopCost.begin(fixture, "garbage");
            for (int i = 0; i < PACKETS; i++) {
                byte[] packet = new byte[1 + random.nextInt(1_400)];
                random.nextBytes(packet);
                // The fixed bit of every packet of QUIC, and no long header: those are the next test's.
                packet[0] = (byte) ((packet[0] & 0x3F) | 0x40);
                spoofers.send(packet);
                cost.awaitHandled(spoofers.bytesSent());
            }
            cost.end(PACKETS, spoofers.bytesSent());
            fixture.caller().awaitMore(10);
            assertThat(spoofers.receivedPackets().bytes()).isZero();
        }
        assertThat(fixture.node.p2p.transport().pendingHandshakes()).isZero();
        fixture.assertUnharmed();
    }

    @Test
    void longHeadersOfAllKindsAreReflectedNoLargerThanRfc9000Allows() throws IOException {
        Random random = new Random(6);
        try (Spoofers spoofers = new Spoofers(fixture.target, 16)) {
            LoopCost cost = LoopCost.begin(fixture, "long headers");
            for (int i = 0; i < PACKETS; i++) {
                byte[] packet = new byte[7 + random.nextInt(1_400)];
                random.nextBytes(packet);
                packet[0] |= (byte) 0xC0;
                if (i % 2 == 0) {
                    // This version; the rest are versions that nobody has.
                    packet[1] = packet[2] = packet[3] = 0;
                    packet[4] = 1;
                }
                packet[5] = (byte) random.nextInt(21);
                spoofers.send(packet);
                cost.awaitHandled(spoofers.bytesSent());
            }
            cost.end(PACKETS, spoofers.bytesSent());
            fixture.caller().awaitMore(10);
            assertThat(spoofers.receivedPackets().amplification()).isLessThanOrEqualTo(AMPLIFICATION);
        }
        fixture.assertUnharmed();
    }

    /** RFC 9000, section 14.1. Has a node of its own, which asks every client for a retry token. */
    @Test
    void firstDatagramsOfLessThan1200BytesAreAnsweredByNothing(@TempDir Path base) throws IOException {
        try (LoadAttackFixture own = new LoadAttackFixture(base, Duration.ofSeconds(5), MAX_PENDING, 0);
                Spoofers spoofers = new Spoofers(own.target, 1)) {
            LoopCost cost = LoopCost.begin(own, "short first datagrams");
            for (int first = 0x80; first <= 0xF0; first += 0x10) {
                for (int version : new int[] {0, 1, 0x0a0a0a0a}) {
                    for (int size : new int[] {7, 8, 16, 64, 1_199}) {
                        ByteBuffer packet =
                                ByteBuffer.allocate(size).put((byte) first).putInt(version);
                        spoofers.send(packet.put((byte) (size < 16 ? 0 : 8)).array());
                        cost.awaitHandled(spoofers.bytesSent());
                    }
                }
            }
            own.caller().awaitMore(10);
            assertThat(spoofers.receivedPackets().bytes()).isZero();

            spoofers.send(initials.fresh());
            eventually()
                    .untilAsserted(() ->
                            assertThat(spoofers.receivedPackets().retries()).isOne());
        }
    }

    /** Has a node of its own, whose timeout is so long that the cap is reached first on a busy machine too. */
    @Test
    void handshakesThatAreLeftHalfOpenAreCappedShedAndForgotten(@TempDir Path base) {
        try (LoadAttackFixture own = new LoadAttackFixture(base, Duration.ofSeconds(5), MAX_PENDING, RETRY_ABOVE)) {
            RawPeer attacker = own.attacker();
            List<RawConnection> halfOpen = new ArrayList<>();
            eventually().pollInterval(Duration.ofMillis(20)).until(() -> {
                assertCapped(own, halfOpen);
                halfOpen.add(own.dial(attacker));
                return own.count("transport.handshakes.shed") > 0;
            });
            eventually().until(() -> {
                assertCapped(own, halfOpen);
                return own.node.p2p.transport().pendingHandshakes() == 0
                        && own.refusals().containsKey(AuthFailure.HANDSHAKE_TIMEOUT);
            });

            assertThat(own.refusals()).containsOnlyKeys(AuthFailure.HANDSHAKE_TIMEOUT);
            own.assertUnharmed();
        }
    }

    /** A client that was shed retransmits its first packet, and is admitted once another handshake has timed out. */
    private static void assertCapped(LoadAttackFixture own, List<RawConnection> halfOpen) {
        long admitted = halfOpen.stream().filter(RawConnection::isUp).count();
        long timedOut = own.refusals().getOrDefault(AuthFailure.HANDSHAKE_TIMEOUT, 0L);
        assertThat(admitted).isLessThanOrEqualTo(MAX_PENDING + timedOut);
        assertThat(own.node.p2p.transport().pendingHandshakes()).isLessThanOrEqualTo(MAX_PENDING);
    }
}
