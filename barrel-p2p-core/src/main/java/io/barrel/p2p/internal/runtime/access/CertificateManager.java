package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.event.KeyRotated;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.keys.NodeKeys;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.security.CertificateSource;
import io.barrel.p2p.security.NodeCertificate;
import io.barrel.p2p.security.TlsConfig;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the TLS certificate of a running node: activates a changed one, takes new ones from their source, warns
 * before it expires, and rotates it if that is configured.
 *
 * <p>The loop checks the expiry, and the {@code -disk} thread rotates; an atomic flag allows one such rotation at a
 * time. The monitor guards the registration and serializes changes of the certificate, which come on the source's
 * threads and on those that start the node or rotate. The loop never takes it.
 */
public final class CertificateManager {

    /** How often the expiry of the certificate is checked, in milliseconds. */
    static final long CHECK_PERIOD = TimeUnit.MINUTES.toMillis(10);

    private static final Duration WARN_BEFORE = Duration.ofDays(30);

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.CertificateUpkeep");

    private final TlsConfig config;
    private final NodeKeys keys;
    private final Transport transport;
    private final Loop loop;
    private final Clock clock;
    private final Executor disk;
    private final Ports ports;
    private final AtomicBoolean rotating = new AtomicBoolean();
    private CertificateSource.@Nullable Registration registration;
    private boolean sourceHasReported;
    private volatile @Nullable Problem unusable;

    /**
     * The callbacks for a certificate that changes or expires.
     *
     * @param renewLinks replaces links that were made with another certificate; on the loop
     * @param rotate creates a new one, as an operator would; blocks on the disk
     * @param events takes events
     */
    public record Ports(Runnable renewLinks, Runnable rotate, Consumer<KeyRotated> events) {}

    /**
     * Does nothing yet.
     *
     * @param disk runs rotations
     */
    public CertificateManager(
            TlsConfig config, NodeKeys keys, Transport transport, Clock clock, Executor disk, Ports ports) {
        this.config = config;
        this.keys = keys;
        this.transport = transport;
        this.loop = transport.loop();
        this.clock = clock;
        this.disk = disk;
        this.ports = ports;
    }

    /** Begins. Not on the loop. */
    public void start() {
        CertificateSource source = config.source();
        if (source != null) {
            synchronized (this) {
                registration = source.onChange(this::onSourceChanged);
            }
            // The source may have changed since the node was created.
            NodeCertificate current = source.current();
            synchronized (this) {
                // What the source has reported meanwhile may be newer than what was read.
                if (!sourceHasReported) {
                    onSourceChanged(current);
                }
            }
        }
        loop.execute(this::check);
    }

    /** Uses no more certificates from the source. */
    public void stop() {
        CertificateSource.Registration open;
        synchronized (this) {
            open = registration;
            registration = null;
        }
        // Outside the monitor: the source may wait for a call of the listener, which needs it.
        if (open != null) {
            open.close();
        }
    }

    /**
     * The node's keys have another certificate: new connections use it, and links that were made with another one are
     * replaced. Any thread but the loop.
     */
    public synchronized void onChanged() {
        // Read here, so that the later one of two simultaneous changes counts, in whatever order they get here.
        use(keys.certificate());
        Tasks.executeOrDrop(loop, ports.renewLinks());
    }

    private synchronized void onSourceChanged(NodeCertificate next) {
        sourceHasReported = true;
        unusable = null;
        if (next.fingerprint().equals(keys.certificate().fingerprint())) {
            return;
        }
        try {
            use(next);
        } catch (IllegalArgumentException e) {
            log.atError().setCause(e).log("The new certificate cannot be used; the previous one stays in use");
            unusable = ProblemCode.CONFIGURATION_IGNORED
                    .warning("certificate", "TLS refuses the new certificate.", "Replace it before the node restarts.")
                    .alreadyLogged();
            return;
        }
        keys.replaceCertificate(next);
        Tasks.executeOrDrop(loop, ports.renewLinks());
        ports.events().accept(new KeyRotated(KeyRotated.Kind.CERTIFICATE, next.fingerprint()));
    }

    private void use(NodeCertificate certificate) {
        transport.certificate(certificate.privateKey(), certificate.x509());
    }

    private void check() {
        loop.schedule(this::check, CHECK_PERIOD);
        checkExpiry();
    }

    /** Rotates the certificate if that is due; also called when the clock was set. On the loop. */
    public void checkExpiry() {
        Instant begin = keys.certificate().x509().getNotBefore().toInstant();
        Instant end = keys.certificate().x509().getNotAfter().toInstant();
        boolean madeWhileClockAhead = config.source() == null && begin.isAfter(clock.instant());
        Duration remaining = Duration.between(clock.instant(), end);
        Duration rotateBefore = config.autoRotateBefore();
        boolean due = rotateBefore != null && remaining.compareTo(rotateBefore) <= 0;
        if ((madeWhileClockAhead || due) && rotating.compareAndSet(false, true)) {
            rotate(end);
        }
    }

    /** Whether the certificate expires soon, its rotation is overdue, or its successor is unusable. Any thread. */
    public Stream<Problem> problems() {
        return Stream.concat(Stream.ofNullable(unusable), expiry());
    }

    private Stream<Problem> expiry() {
        Instant end = keys.certificate().x509().getNotAfter().toInstant();
        Duration remaining = Duration.between(clock.instant(), end);
        Duration rotateBefore = config.autoRotateBefore();
        if (remaining.compareTo(rotateBefore == null ? WARN_BEFORE : rotateBefore.dividedBy(2)) >= 0) {
            return Stream.empty();
        }
        CertificateSource source = config.source();
        String fix = source == null
                ? "Rotate it: POST /actuator/p2p/rotate/certificate. If that fails, check the disk."
                : "Renew it in " + source.origin() + ".";
        return Stream.of(
                remaining.isNegative()
                        ? ProblemCode.CERTIFICATE_EXPIRING.error(
                                null, "The TLS certificate expired at " + end + ".", fix)
                        : ProblemCode.CERTIFICATE_EXPIRING.warning(
                                null, "The TLS certificate expires at " + end + ".", fix));
    }

    private void rotate(Instant end) {
        try {
            disk.execute(() -> {
                try {
                    ports.rotate().run();
                } catch (RuntimeException e) {
                    log.atError()
                            .setCause(e)
                            .addKeyValue("node", keys.node())
                            .log(
                                    "The TLS certificate expires at {} and could not be rotated; retrying in {} min. {}",
                                    end,
                                    TimeUnit.MILLISECONDS.toMinutes(CHECK_PERIOD),
                                    ProcessLimit.remedy(e).orElse("Check the disk"));
                } finally {
                    rotating.set(false);
                }
            });
        } catch (RejectedExecutionException e) {
            rotating.set(false);
            log.atWarn()
                    .addKeyValue("node", keys.node())
                    .log("The disk is too busy to rotate the TLS certificate now; the rotation is retried");
        }
    }
}
