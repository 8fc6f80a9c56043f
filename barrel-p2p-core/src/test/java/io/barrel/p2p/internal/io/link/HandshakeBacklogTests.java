package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandshakeBacklogTests {

    private final HandshakeBacklog backlog = new HandshakeBacklog();
    private long marker;

    @BeforeEach
    void letMarkersArrive() {
        backlog.onMarker(-1);
    }

    @Test
    void nodeWhoseFirewallDropsAllMarkersShedsNothing() {
        HandshakeBacklog blind = new HandshakeBacklog();

        for (long now = 0; now < 10_000; now += 10) {
            assertThat(blind.sheds(now, number -> {})).isFalse();
        }
    }

    @Test
    void burstIsAcceptedForASecond() {
        for (long now = 0; now < 1_000; now += 111) {
            assertThat(shed(100, now)).isZero();
        }
        assertThat(shed(100, 1_000)).isEqualTo(100);
    }

    @Test
    void lastingBacklogIsShedOnlyBeyondItsFirstPacketsAndOnceTheyHaveWaited() {
        assertThat(shed(1, 0)).isZero();
        assertThat(shed(10, 1_000)).isEqualTo(3);
        backlog.onMarker(0);

        assertThat(shed(100, 1_200)).isZero();
        assertThat(shed(100, 1_299)).isZero();
        assertThat(shed(100, 1_300)).isEqualTo(100);
    }

    @Test
    void burstsASecondApartAreAllAccepted() {
        for (long now = 0; now < 20_000; now += 1_500) {
            assertThat(burst(now)).isZero();
        }
    }

    @Test
    void afterSheddingOnlyTenSecondsWithoutABacklogAllowAnotherBurst() {
        shed(8, 0);
        assertThat(shed(1, 1_000)).isOne();
        backlog.onMarker(0);

        assertThat(burst(10_999)).isEqualTo(100);
        assertThat(burst(21_499)).isZero();
    }

    @Test
    void packetsThatHaveLeftTheSocketDoNotCount() {
        for (long now = 0; now < 10_000; now += 100) {
            assertThat(shed(8, now)).isZero();
            backlog.onMarker(marker);
        }
    }

    @Test
    void markerIsRepeatedAndOnlyItsOwnEndsABacklog() {
        shed(1, 1_000);
        marker = 0;
        shed(7, 1_050);
        assertThat(marker).isEqualTo(1_000);

        backlog.onMarker(999);
        assertThat(shed(1, 2_000)).isOne();
        backlog.onMarker(1_000);
        assertThat(shed(1, 2_000)).isZero();
    }

    @Test
    void afterALostMarkerNothingIsShedUntilOneArrives() {
        shed(8, 0);
        assertThat(shed(1, 2_999)).isOne();

        for (long now = 3_000; now < 20_000; now += 100) {
            assertThat(shed(10, now)).isZero();
        }

        backlog.onMarker(marker);
        shed(8, 20_000);
        assertThat(shed(1, 21_000)).isOne();
    }

    /** How many packets are shed of 100 that wait for half a second. */
    private long burst(long now) {
        long shed = shed(8, now) + shed(100, now + 500);
        backlog.onMarker(now);
        return shed;
    }

    private long shed(int packets, long now) {
        return IntStream.range(0, packets)
                .filter(packet -> backlog.sheds(now, number -> marker = number))
                .count();
    }
}
