package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HandshakeLogTests {

    private final ManualLoop loop = new ManualLoop();
    private final HandshakeLog log = new HandshakeLog(loop);

    @AutoClose
    private final LogLines lines = LogLines.of("io.barrel.p2p.transport.quic.HandshakeLog");

    /** Each failure is of another peer. */
    private int peers;

    @Test
    void warningNamesPeerAddressAndReason() {
        fail(AuthFailure.KEY_MISMATCH, 1);

        assertThat(lines.at(Level.WARN))
                .singleElement()
                .isEqualTo("Authentication failed with b0@test at 10.0.0.1:9100: so it is peer=b0@test"
                        + " address=10.0.0.1:9100 incoming=true reason=key_mismatch byPeer=false");
    }

    @Test
    void samePeerAndReasonAreReportedOnceAnHour() {
        log.onCompleted(report(AuthFailure.COOKIE_MISMATCH, 0, true));
        for (int i = 0; i < 100; i++) {
            loop.advance(10_000);
            log.onCompleted(report(AuthFailure.COOKIE_MISMATCH, 0, true));
        }
        log.onCompleted(report(AuthFailure.COOKIE_MISMATCH, 1, true));
        log.onCompleted(report(AuthFailure.KEY_MISMATCH, 0, true));
        assertThat(lines.at(Level.WARN)).hasSize(3);

        loop.advance(HandshakeLog.REPEAT_MILLIS);
        log.onCompleted(report(AuthFailure.COOKIE_MISMATCH, 0, true));

        assertThat(lines.at(Level.WARN)).hasSize(4);
    }

    @Test
    void nodeThatIsRefusedByThePolicyOfAnotherIsWarnedAndTheOtherIsNot() {
        log.onCompleted(report(AuthFailure.REJECTED, 0, false));
        assertThat(lines.at(Level.WARN)).isEmpty();

        log.onCompleted(report(AuthFailure.REJECTED, 0, true));

        assertThat(lines.at(Level.WARN)).hasSize(1);
    }

    @Test
    void noMoreThanTenWarningsOfOneReasonAMinute() {
        fail(AuthFailure.MALFORMED_MESSAGE, 10_000);

        assertThat(lines.at(Level.WARN)).hasSize(10);
        assertThat(lines.at(Level.DEBUG)).hasSize(9_990).allMatch(line -> line.contains("reason=malformed_message"));
    }

    @Test
    void oneLineReportsHowManyWereSuppressedWhenTheMinuteEnds() {
        fail(AuthFailure.MALFORMED_MESSAGE, 25);
        loop.advance(59_999);
        assertThat(lines.at(Level.WARN)).hasSize(10);

        loop.advance(1);

        assertThat(lines.at(Level.WARN)).hasSize(11).last().asString().contains("15 more", "reason=malformed_message");
        loop.advance(600_000);
        assertThat(lines.at(Level.WARN)).hasSize(11);
    }

    @Test
    void nothingIsSummedUpWhereNothingWasSuppressed() {
        fail(AuthFailure.MALFORMED_MESSAGE, 10);

        loop.advance(60_000);

        assertThat(lines.at(Level.WARN)).hasSize(10);
    }

    @Test
    void theNextMinuteWarnsAgain() {
        fail(AuthFailure.MALFORMED_MESSAGE, 11);
        loop.advance(60_000);

        fail(AuthFailure.MALFORMED_MESSAGE, 11);

        assertThat(lines.at(Level.WARN)).hasSize(10 + 1 + 10);
    }

    @Test
    void suppressedWarningsAreReportedAtTheStop() {
        fail(AuthFailure.MALFORMED_MESSAGE, 13);

        log.close();

        assertThat(lines.at(Level.WARN)).hasSize(11).last().asString().contains("3 more");
        loop.advance(60_000);
        assertThat(lines.at(Level.WARN)).hasSize(11);
    }

    @Test
    void floodOfOneReasonHidesNoOther() {
        fail(AuthFailure.MALFORMED_MESSAGE, 100);

        fail(AuthFailure.COOKIE_MISMATCH, 1);

        assertThat(lines.at(Level.WARN)).last().asString().contains("reason=cookie_mismatch");
    }

    @Test
    void successAndOrdinaryFailuresAreNoWarnings() {
        fail(AuthFailure.SELF, 1);
        fail(AuthFailure.NAME_MISMATCH, 1);
        fail(AuthFailure.STALE_INCARNATION, 1);
        fail(AuthFailure.REJECTED, 1);
        log.onCompleted(report(null, 0, false));
        loop.advance(60_000);

        assertThat(lines.at(Level.WARN)).isEmpty();
        assertThat(lines.at(Level.DEBUG)).hasSize(5).last().asString().startsWith("Authentication succeeded");
    }

    private void fail(AuthFailure reason, int times) {
        for (int i = 0; i < times; i++) {
            log.onCompleted(report(reason, peers++, false));
        }
    }

    private static HandshakeReport report(@Nullable AuthFailure failure, int peer, boolean byPeer) {
        return new HandshakeReport(
                true,
                NodeId.of("b" + peer + "@test"),
                new PeerAddress("10.0.0.1", 9100),
                failure,
                byPeer,
                failure == null ? Assurance.IDENTITY : null,
                1,
                "so it is",
                null);
    }
}
