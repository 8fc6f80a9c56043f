package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.WebApplicationType;

/** Two applications in one cluster. The host has the code that makes mistakes, and the peer has it called. */
final class Pair implements AutoCloseable {

    /** The discovery backend of the application needs one. */
    static final String COOKIE = "a secret of these tests";

    final Path directory;
    final NodeApplication host;
    final NodeApplication peer;
    final NodeId hostName;
    final NodeId peerName;
    final LogCapture log;

    private final List<Optional<Instant>> starts;

    Pair(Path directory) {
        this.directory = directory;
        host = start(
                "host",
                List.of(OtherFeatures.Beans.class, Shop.class, Extensions.class),
                "barrel.p2p.discovery.backends=ownBackend");
        peer = start("peer", List.of(OtherFeatures.Beans.class), "barrel.p2p.contact-nodes=" + host.contact());
        // Not before the starts, which reset the logging system.
        log = new LogCapture("io.barrel.p2p");
        hostName = host.name();
        peerName = peer.name();
        starts = starts();
    }

    private NodeApplication start(String name, List<Class<?>> sources, String discovery) {
        return NodeApplication.start(
                WebApplicationType.NONE,
                sources,
                directory.resolve(name),
                "barrel.p2p.node-name=" + name + "@127.0.0.1",
                "barrel.p2p.cookie=" + COOKIE,
                "barrel.p2p.membership.base-backoff=20ms",
                "barrel.p2p.claim.arrival-timeout=1s",
                "barrel.p2p.claim.stop-timeout=2s",
                "barrel.p2p.schedule.stop-timeout=1s",
                // A call of the arbiter may take a third of it.
                "barrel.p2p.lease.duration=3m",
                discovery);
    }

    void awaitJoined() {
        await("both nodes see each other and the services")
                .until(() -> host.sees(peer) && peer.sees(host) && hasBothEchoes(host) && hasBothEchoes(peer));
    }

    private static boolean hasBothEchoes(NodeApplication application) {
        return application.node().services().lookup(OtherFeatures.ECHO).size() == 2;
    }

    /** Waits in short steps, and gives up as soon as a node has failed. */
    ConditionFactory await(String what) {
        return Awaitility.await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .failFast("A node has failed while waiting until " + what, () -> !starts().equals(starts));
    }

    /** When each node was started, if it runs. */
    private List<Optional<Instant>> starts() {
        return Stream.of(host.node(), peer.node())
                .map(node ->
                        node.node().filter(info -> node.failure().isEmpty()).map(NodeInfo::startedAt))
                .toList();
    }

    /** Waits until that has succeeded. */
    void awaitSuccess(String what, CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        await(what + " ends").until(future::isDone);
        assertThatCode(future::join).as(what).doesNotThrowAnyException();
    }

    static P2pTemplate template(NodeApplication application) {
        return application.context.getBean(P2pTemplate.class);
    }

    static ReplicatedMap<String, String> map(NodeApplication application, String name) {
        return application.node().maps().map(name, MapFormat.TEXT, MapFormat.TEXT);
    }

    @Override
    public void close() {
        log.close();
        peer.close();
        host.close();
    }
}
