package io.barrel.p2p.internal.runtime.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.RosterClient;
import io.barrel.p2p.internal.io.keys.AuthStatistics;
import io.barrel.p2p.internal.io.keys.FileTrustStore;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.PinChange;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Candidate;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** In which order a node decides about an authenticated peer, and on what. */
class NodeAuthenticatorTests {

    private static final long LINKED = 7;
    private static final PeerAddress ADDRESS = new PeerAddress("10.0.0.7", 9100);
    private static final Map<String, String> METADATA = Map.of("region", "eu");

    private final ManualLoop loop = new ManualLoop();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((failed, failure) -> uncaught.add(failure));
        return thread;
    });
    private final List<Candidate> candidates = new CopyOnWriteArrayList<>();
    private final List<Optional<AuthFailure>> results = new CopyOnWriteArrayList<>();
    private FileTrustStore trust;
    private NodeAuthenticator authenticator;

    @BeforeEach
    void make(@TempDir Path directory) {
        trust = FileTrustStore.open(directory.resolve("trusted"), 1, Clock.systemUTC());
        AdmissionController admissions =
                new AdmissionController(List.of(candidates::add), 5_000, loop, executor, new Problems(() -> 0));
        authenticator = new NodeAuthenticator(
                (connection, outputs) -> {
                    throw new AssertionError("no handshake is made here");
                },
                trust,
                new RosterClient(
                        Optional::empty,
                        new NotRunning(LoggerFactory.getLogger(getClass()), Optional::empty),
                        "0.1.0+6"),
                new AuthStatistics(),
                (node, session) -> session.incarnation() < LINKED,
                admissions,
                null,
                loop,
                executor,
                event -> {},
                new ClockSkewMonitor(new Problems(() -> 0), Clock.systemUTC(), Duration.ofMinutes(1), input -> {}),
                new AuthenticationFailures(AuthConfig.builder().build(), loop::now, caller -> {}),
                new Problems(loop::now));
    }

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    void staleIncarnationIsRefusedAtOnceAndNoPolicyIsAsked() {
        admit(peer(LINKED - 1), true);

        assertThat(results).containsExactly(Optional.of(AuthFailure.STALE_INCARNATION));
        assertThat(candidates).isEmpty();
    }

    @Test
    void policyIsCalledWithWhatThePeerProvedAndClaimed() {
        admit(peer(LINKED), false);

        await().untilAsserted(() -> {
            loop.advance(0);
            assertThat(results).containsExactly(Optional.empty());
        });
        assertThat(candidates)
                .containsExactly(new Candidate(
                        NodeId.of("orders@b"),
                        PublicKey.of(new byte[32]),
                        ADDRESS,
                        METADATA,
                        Assurance.COOKIE_ONLY,
                        false));
    }

    @Test
    void pinThatIsDurableOnlyWhenTheNodeHasStoppedFailsNothing() throws InterruptedException {
        loop.end();
        NodeId node = NodeId.of("orders@b");
        authenticator.storePin(
                new PinChange(node, PublicKey.of(new byte[32]), null, List.of(), null),
                refusal -> results.add(Optional.ofNullable(refusal)));
        executor.shutdown();

        assertThat(executor.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
        assertThat(uncaught).isEmpty();
        assertThat(trust.find(node)).isPresent();
        assertThat(results).isEmpty();
    }

    private void admit(AuthenticatedPeer peer, boolean incoming) {
        authenticator.admit(peer, incoming, refusal -> results.add(Optional.ofNullable(refusal)));
    }

    private static AuthenticatedPeer peer(long incarnation) {
        Session session =
                new Session(1, 1, List.of(), ADDRESS, incarnation, 0, 64, "default", METADATA, null, false, null);
        return new AuthenticatedPeer(
                NodeId.of("orders@b"), PublicKey.of(new byte[32]), session, session, Assurance.COOKIE_ONLY, 1);
    }
}
