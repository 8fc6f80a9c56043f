package io.barrel.p2p.internal.runtime.access;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.NodeKeys;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.TlsConfig;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateManagerTests {

    private static final NodeId NODE = NodeId.of("orders@host");
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir
    Path data;

    private final ManualLoop loop = new ManualLoop();
    private final Clock clock = new LoopClock();
    private final FakeTransport transport = new FakeTransport();
    private final List<KeyRotated> events = new ArrayList<>();

    @AutoClose
    private final LogCapture log = new LogCapture("io.barrel.p2p.access.CertificateUpkeep");

    private int renewals;
    private int rotations;
    private @Nullable RuntimeException failure;
    private Duration skipped = Duration.ZERO;

    private NodeKeys keys(@Nullable CertificateSource source) {
        return NodeKeys.open(
                data.resolve("keys"),
                data.resolve("quic"),
                source,
                identity -> NODE,
                clock,
                new SecureRandom(),
                new SecureFiles());
    }

    private CertificateManager start(TlsConfig config, NodeKeys keys) {
        CertificateManager manager = new CertificateManager(
                config,
                keys,
                transport,
                clock,
                Runnable::run,
                new CertificateManager.Ports(() -> renewals++, () -> rotate(keys), events::add));
        manager.start();
        loop.advance(0);
        return manager;
    }

    private void rotate(NodeKeys keys) {
        rotations++;
        if (failure != null) {
            throw failure;
        }
        keys.rotateCertificate();
    }

    /** A certificate that ends after that time. */
    private NodeCertificate ending(Duration after) {
        return NodeCertificate.generate(NODE, clock.instant(), after, new SecureRandom());
    }

    @Test
    void changedCertificateIsPresentedAndLinksAreRenewed() {
        NodeKeys keys = keys(null);
        CertificateManager manager = start(TlsConfig.DEFAULT, keys);
        assertThat(transport.presented).isEmpty();

        keys.rotateCertificate();
        manager.onChanged();
        loop.advance(0);

        assertThat(transport.presented).containsExactly(keys.certificate().x509());
        assertThat(renewals).isEqualTo(1);
    }

    @Test
    void expiryIsAProblemFromAMonthBeforeAndAnErrorAfterwards() {
        FakeSource source = new FakeSource(ending(Duration.ofDays(33)));
        CertificateManager manager = start(new TlsConfig(null, source), keys(source));
        loop.advance(Duration.ofDays(3).toMillis());
        assertThat(manager.problems()).isEmpty();

        loop.advance(1);
        String fix = "Renew it in the test's drawer.";
        assertThat(manager.problems())
                .containsExactly(ProblemCode.CERTIFICATE_EXPIRING.warning(
                        null, "The TLS certificate expires at 2026-04-03T12:00:00Z.", fix));

        loop.advance(Duration.ofDays(30).toMillis());
        assertThat(manager.problems())
                .containsExactly(ProblemCode.CERTIFICATE_EXPIRING.error(
                        null, "The TLS certificate expired at 2026-04-03T12:00:00Z.", fix));
    }

    @Test
    void certificateOfTheNodeItselfIsRotatedInTimeAndOnlyThen() {
        NodeKeys keys = keys(null);
        String first = keys.certificate().fingerprint();
        start(new TlsConfig(Duration.ofDays(7), null), keys);

        skip(NodeCertificate.DEFAULT_VALIDITY.minusDays(8));
        loop.advance(Duration.ofHours(23).toMillis());
        assertThat(rotations).isZero();
        loop.advance(Duration.ofHours(1).toMillis());
        assertThat(rotations).isEqualTo(1);
        assertThat(keys.certificate().fingerprint()).isNotEqualTo(first);

        loop.advance(Duration.ofDays(2).toMillis());
        assertThat(rotations).isEqualTo(1);
        assertThat(log.events()).isEmpty();
    }

    @Test
    void failedRotationIsLoggedAndRetriedAtTheNextCheck() {
        NodeKeys keys = keys(null);
        start(new TlsConfig(Duration.ofDays(7), null), keys);
        failure = new IllegalStateException("the disk is full");

        skip(NodeCertificate.DEFAULT_VALIDITY.minusDays(6));
        loop.advance(2 * CertificateManager.CHECK_PERIOD);
        assertThat(rotations).isEqualTo(2);
        assertThat(log.messages(Level.ERROR))
                .hasSize(2)
                .allMatch(line -> line.contains("could not be rotated; retrying in 10 min"));
        failure = null;
        loop.advance(2 * CertificateManager.CHECK_PERIOD);

        assertThat(rotations).isEqualTo(3);
    }

    @Test
    void certificateOfASourceIsTakenWhenItChangesUntilTheNodeStops() {
        FakeSource source = new FakeSource(ending(Duration.ofDays(90)));
        NodeKeys keys = keys(source);
        NodeCertificate early = ending(Duration.ofDays(91));
        source.offer(early);
        CertificateManager manager = start(new TlsConfig(null, source), keys);
        assertThat(keys.certificate()).as("came before the node listened").isSameAs(early);

        NodeCertificate next = ending(Duration.ofDays(92));
        source.offer(next);
        source.offer(next);
        loop.advance(0);
        assertThat(keys.certificate()).isSameAs(next);
        assertThat(transport.presented).containsExactly(early.x509(), next.x509());
        assertThat(renewals).isEqualTo(2);
        assertThat(events)
                .containsExactly(
                        new KeyRotated(KeyRotated.Kind.CERTIFICATE, early.fingerprint()),
                        new KeyRotated(KeyRotated.Kind.CERTIFICATE, next.fingerprint()));

        manager.stop();
        source.offer(ending(Duration.ofDays(93)));
        assertThat(keys.certificate()).isSameAs(next);
        assertThat(data.resolve("quic")).doesNotExist();
    }

    @Test
    void certificateThatIsRenewedDuringTheStartStaysInUse() {
        FakeSource source = new FakeSource(ending(Duration.ofDays(1)));
        NodeKeys keys = keys(source);
        NodeCertificate renewed = ending(Duration.ofDays(90));
        source.afterRead = () -> offerOnAnotherThread(source, renewed);

        start(new TlsConfig(null, source), keys);

        assertThat(keys.certificate().fingerprint()).isEqualTo(renewed.fingerprint());
        assertThat(transport.presented).containsExactly(renewed.x509());
    }

    @Test
    void stopEndsIfClosingTheRegistrationWaitsForARenewal() {
        FakeSource source = new FakeSource(ending(Duration.ofDays(1)));
        CertificateManager manager = start(new TlsConfig(null, source), keys(source));
        // As a source does that guards its listeners with a lock, and holds it while it calls them.
        source.beforeClose = () -> offerOnAnotherThread(source, ending(Duration.ofDays(90)));

        manager.stop();

        assertThat(source.listeners).isEmpty();
    }

    private static void offerOnAnotherThread(FakeSource source, NodeCertificate next) {
        assertThat(CompletableFuture.runAsync(() -> source.offer(next))).succeedsWithin(AWAIT_TIMEOUT);
    }

    @Test
    void certificateThatTlsRefusesChangesNothing() {
        FakeSource source = new FakeSource(ending(Duration.ofDays(90)));
        NodeKeys keys = keys(source);
        CertificateManager manager = start(new TlsConfig(null, source), keys);
        NodeCertificate before = keys.certificate();
        transport.refuses = true;

        source.offer(ending(Duration.ofDays(91)));
        loop.advance(0);

        assertThat(keys.certificate()).isSameAs(before);
        assertThat(renewals).isZero();
        assertThat(events).isEmpty();
        assertThat(log.messages(Level.ERROR)).hasSize(1);
        assertThat(manager.problems()).singleElement().asString().contains("refuses the new certificate");

        source.offer(before);
        assertThat(manager.problems()).isEmpty();
    }

    private void skip(Duration by) {
        skipped = skipped.plus(by);
    }

    /** Goes with the loop, and on what is skipped. */
    private final class LoopClock extends Clock {

        @Override
        public Instant instant() {
            return START.plus(skipped).plusMillis(loop.now());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }

    /** Has what it is given. */
    private static final class FakeSource implements CertificateSource {

        private final List<Consumer<NodeCertificate>> listeners = new ArrayList<>();
        private NodeCertificate current;
        private Runnable afterRead = () -> {};
        private Runnable beforeClose = () -> {};

        FakeSource(NodeCertificate current) {
            this.current = current;
        }

        void offer(NodeCertificate next) {
            current = next;
            List.copyOf(listeners).forEach(listener -> listener.accept(next));
        }

        @Override
        public NodeCertificate current() {
            NodeCertificate read = current;
            afterRead.run();
            return read;
        }

        @Override
        public Registration onChange(Consumer<NodeCertificate> listener) {
            listeners.add(listener);
            return () -> {
                beforeClose.run();
                listeners.remove(listener);
            };
        }

        @Override
        public String origin() {
            return "the test's drawer";
        }
    }

    /** Remembers the certificates. */
    private final class FakeTransport implements Transport {

        private final List<X509Certificate> presented = new ArrayList<>();
        private boolean refuses;

        @Override
        public PeerAddress boundAddress() {
            return new PeerAddress("127.0.0.1", 1);
        }

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public void dial(DialRequest request) {
            throw new AssertionError("nobody dials");
        }

        @Override
        public void receive(Route route, ByteBuffer packet) {
            throw new AssertionError("nobody relays");
        }

        @Override
        public void certificate(PrivateKey key, X509Certificate certificate) {
            if (refuses) {
                throw new IllegalArgumentException("no");
            }
            presented.add(certificate);
        }

        @Override
        public TransportStatistics statistics() {
            return TransportStatistics.NONE;
        }

        @Override
        public void close(CloseReason reason, long graceMillis) {}
    }
}
