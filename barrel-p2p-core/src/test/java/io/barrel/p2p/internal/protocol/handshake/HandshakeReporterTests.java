package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HandshakeReporterTests {

    private static final long TIMEOUT_MILLIS = 10_000;

    private final List<Runnable> timers = new ArrayList<>();
    private final List<HandshakeReport> reported = new ArrayList<>();
    private final HandshakeReporter reports = new HandshakeReporter(
            (task, delay) -> {
                assertThat(delay).isEqualTo(TIMEOUT_MILLIS);
                timers.add(task);
            },
            TIMEOUT_MILLIS,
            reported::add);

    @Test
    void refusalOfAPeerThatIsAdmittedWithItsNextCookieIsNotReported() {
        HandshakeReport in = report("a", 1, null);
        reports.onCookieRefused(report("a", 1, AuthFailure.COOKIE_MISMATCH), true);
        reports.onCompleted(in);
        timers.forEach(Runnable::run);

        assertThat(reported).containsExactly(in);
    }

    @Test
    void refusalOfAPeerThatIsNotAdmittedIsReported() {
        HandshakeReport refusal = report("a", 1, AuthFailure.COOKIE_MISMATCH);
        reports.onCookieRefused(refusal, true);
        HandshakeReport fromElsewhere = report("a", 2, null);
        reports.onCompleted(fromElsewhere);
        HandshakeReport another = report("b", 1, null);
        reports.onCompleted(another);
        timers.forEach(Runnable::run);

        assertThat(reported).containsExactly(fromElsewhere, another, refusal);
    }

    @Test
    void guessesAreReportedAlthoughTheLastOneIsRight() {
        HandshakeReport guess = report("a", 1, AuthFailure.COOKIE_MISMATCH);
        for (int i = 0; i < 10; i++) {
            reports.onCookieRefused(guess, true);
        }
        reports.onCompleted(report("a", 1, null));

        assertThat(reported).filteredOn(guess::equals).hasSize(10 - AuthConfig.MAX_PREVIOUS_COOKIES);
    }

    @Test
    void manyPeersAtOnceAreReported() {
        for (int i = 0; i < HandshakeReporter.MAX_PEERS + 5; i++) {
            reports.onCookieRefused(report("n" + i, 1, AuthFailure.COOKIE_MISMATCH), true);
        }

        assertThat(reported).hasSize(5);
    }

    /** As in a rolling change of the cookie, where the node that refused is the next one to be restarted. */
    @Test
    void peerThatCannotComeAgainBecauseTheNodeStopsIsNotReported() {
        reports.onCookieRefused(report("a", 1, AuthFailure.COOKIE_MISMATCH), true);
        reports.close();
        timers.forEach(Runnable::run);

        assertThat(reported).isEmpty();
    }

    private static HandshakeReport report(String node, int port, @Nullable AuthFailure failure) {
        return new HandshakeReport(
                true,
                NodeId.of(node + "@test"),
                new PeerAddress("127.0.0.1", port),
                failure,
                false,
                failure == null ? Assurance.IDENTITY : null,
                0,
                "",
                null);
    }
}
