package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.ManualLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HappyEyeballsTests {

    private static final InetSocketAddress A = at(1);
    private static final InetSocketAddress B = at(2);
    private static final InetSocketAddress C = at(3);

    private final ManualLoop loop = new ManualLoop();
    private final List<String> begun = new ArrayList<>();

    private static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private HappyEyeballs attempts(boolean racing, InetSocketAddress... addresses) {
        HappyEyeballs attempts = new HappyEyeballs(
                loop, List.of(addresses), racing, address -> begun.add(loop.now() + " " + name(address)));
        attempts.startNext();
        return attempts;
    }

    private static String name(InetSocketAddress address) {
        return address.equals(A) ? "A" : address.equals(B) ? "B" : "C";
    }

    @Test
    void addressesAreTriedAQuarterOfASecondApart() {
        attempts(false, A, B, C);
        loop.advance(10_000);
        assertThat(begun).containsExactly("0 A", "250 B", "500 C");
    }

    @Test
    void nextFollowsAtOnceWhenOneHasFailed() {
        HappyEyeballs attempts = attempts(false, A, B, C);
        loop.advance(100);
        assertThat(attempts.onFailed(A)).isTrue();
        loop.advance(250);
        assertThat(begun).containsExactly("0 A", "100 B", "350 C");
        assertThat(attempts.onFailed(B)).isTrue();
        assertThat(attempts.onFailed(C)).isFalse();
    }

    @Test
    void dialThatRacesTriesTheOnlyAddressThreeTimesAMomentApart() {
        HappyEyeballs attempts = attempts(true, A);
        assertThat(attempts.onFailed(A)).isTrue();
        loop.advance(10_000);
        assertThat(begun).containsExactly("0 A", "150 A", "300 A");
    }

    @Test
    void nothingIsTriedWhileSomebodyAnswersAndTheOthersAreWhenItIsTheWrongNode() {
        HappyEyeballs attempts = attempts(false, A, B, C);
        loop.advance(300);
        attempts.onConnected(B);
        loop.advance(10_000);
        assertThat(begun).containsExactly("0 A", "250 B");

        assertThat(attempts.hasRemaining()).isTrue();
        attempts.startNext();
        loop.advance(250);
        assertThat(begun).containsExactly("0 A", "250 B", "10300 A", "10550 C");
        assertThat(attempts.hasRemaining()).isFalse();
    }

    @Test
    void dialThatRacesDoesNotReturnToTheWrongNode() {
        HappyEyeballs attempts = attempts(true, A, B);
        loop.advance(200);
        attempts.onConnected(A);
        attempts.startNext();
        loop.advance(10_000);
        assertThat(begun).containsExactly("0 A", "150 B", "200 B");
    }
}
