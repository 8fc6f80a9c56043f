package io.barrel.p2p.internal.io.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.disk.FastTempDir;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthStatisticsTests {

    private final AuthStatistics statistics = new AuthStatistics();

    private static HandshakeReport report(boolean incoming, @Nullable AuthFailure failure, long millis) {
        return new HandshakeReport(
                incoming,
                NodeId.of("a@h"),
                new PeerAddress("127.0.0.1", 9000),
                failure,
                false,
                failure == null ? Assurance.IDENTITY : null,
                TimeUnit.MILLISECONDS.toNanos(millis),
                "",
                null);
    }

    @Test
    void handshakesAreCountedByDirectionAndReason() {
        statistics.record(report(true, null, 1));
        statistics.record(report(false, null, 1));
        statistics.record(report(false, null, 1));
        statistics.record(report(true, AuthFailure.KEY_MISMATCH, 1));
        statistics.record(report(false, AuthFailure.KEY_MISMATCH, 1));
        statistics.record(report(true, AuthFailure.COOKIE_MISMATCH, 1));
        assertThat(statistics.incoming()).isEqualTo(new AuthStatus.Attempts(1, 2));
        assertThat(statistics.outgoing()).isEqualTo(new AuthStatus.Attempts(2, 1));
        assertThat(statistics.failures(AuthFailure.KEY_MISMATCH)).isEqualTo(2);
        assertThat(statistics.failures(AuthFailure.REVOKED)).isZero();
    }

    @Test
    void aConnectionToOneselfIsNoHandshake() {
        List<HandshakeReport> received = new ArrayList<>();
        statistics.addListener(received::add);
        statistics.record(report(true, AuthFailure.SELF, 1));
        assertThat(statistics.incoming()).isEqualTo(new AuthStatus.Attempts(0, 0));
        assertThat(statistics.failures(AuthFailure.SELF)).isZero();
        assertThat(received).isEmpty();
    }

    @Test
    void durationsAreOfTheLast1024Successes() {
        assertThat(statistics.durations()).isEqualTo(new AuthStatus.Durations(0, 0, 0));
        statistics.record(report(true, AuthFailure.HANDSHAKE_TIMEOUT, 99_999));
        for (int i = 0; i < 100; i++) {
            statistics.record(report(true, null, 100_000));
        }
        for (int millis = 1; millis <= 1024; millis++) {
            statistics.record(report(true, null, millis));
        }
        assertThat(statistics.durations()).isEqualTo(new AuthStatus.Durations(512, 973, 1024));
    }

    @Test
    void listenersGetEveryHandshake() {
        List<HandshakeReport> received = new ArrayList<>();

        statistics.addListener(received::add);
        HandshakeReport report = report(false, AuthFailure.REJECTED, 3);
        statistics.record(report);
        assertThat(received).containsExactly(report);
    }

    @Test
    void statusShowsKeysAndOnlyReasonsThatOccurred(@TempDir(factory = FastTempDir.class) Path data) {
        NodeKeys keys = NodeKeys.open(
                data.resolve("keys"),
                data.resolve("quic"),
                null,
                key -> NodeId.of("a@h"),
                Clock.systemUTC(),
                new SecureRandom(),
                new SecureFiles());
        statistics.record(report(true, AuthFailure.SIGNATURE_INVALID, 1));
        AuthStatus status = statistics.status(AuthConfig.DEFAULT, 7, keys);
        assertThat(status.enabled()).isTrue();
        assertThat(status.trustMode()).isEqualTo(TrustMode.TOFU);
        assertThat(status.trustedPeers()).isEqualTo(7);
        assertThat(status.failures()).isEqualTo(Map.of(AuthFailure.SIGNATURE_INVALID, 1L));
        assertThat(status.identity().publicKey().fingerprint())
                .isEqualTo(keys.identity().publicKey().fingerprint());
        assertThat(status.identity().createdAt()).isEqualTo(keys.identityCreatedAt());
        assertThat(status.certificate().fingerprint())
                .isEqualTo(keys.certificate().fingerprint());
        assertThat(status.certificate().notAfter()).isAfter(status.certificate().notBefore());
    }
}
