package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.node.PatientNodes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("extended")
class PathsTests extends LocalNodesTest {

    private static <T> T get(CompletionStage<T> stage) {
        assertThat(stage.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
        return stage.toCompletableFuture().join();
    }

    @Test
    void neighboursAndOtherLinkedNodesAreShown() {
        start(7, builder -> builder.membership(LocalNode.withActive(2)));
        LocalNode node = nodes.get(0);
        List<LocalNode> others = nodes.subList(1, nodes.size());
        others.forEach(other -> other.p2p.messaging().handle("hello", MessageHandler.replying(Message::payload)));

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            for (LocalNode other : others) {
                get(node.p2p.messaging().request(other.name, "hello", ByteBuffer.allocate(1), AWAIT_TIMEOUT));
            }
            assertThat(get(node.p2p.paths().all()))
                    .extracting(PeerPath::node)
                    .containsExactlyInAnyOrderElementsOf(
                            others.stream().map(other -> other.name).toList());
        });
        assertThat(node.activePeers()).hasSizeLessThan(others.size());
    }

    @Test
    void pathToOneNodeIsReported() {
        start(2, UnaryOperator.identity());
        LocalNode node = nodes.get(0);
        LocalNode other = nodes.get(1);

        assertThat(get(node.p2p.paths().to(other.name)))
                .hasValueSatisfying(path -> assertThat(path.address())
                        .contains(other.p2p.node().orElseThrow().self().address()));
        assertThat(get(node.p2p.paths().to(NodeId.of("stranger@test")))).isEmpty();
    }

    @Test
    void metersShowTheSpreadOfRoundTripsAndCountPackets() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        start(3, UnaryOperator.identity());
        LocalNode node = nodes.get(0);
        node.p2p.metrics().bindTo(meters);

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(rtt(meters, "nearest")).isPositive();
            assertThat(rtt(meters, "median")).isBetween(0.0, 5.0);
            assertThat(rtt(meters, "farthest")).isBetween(0.0, 5.0);
            assertThat(meters.get("barrel.p2p.path.packets.sent")
                            .functionCounter()
                            .count())
                    .isPositive();
        });
    }

    private static double rtt(SimpleMeterRegistry meters, String path) {
        return meters.get("barrel.p2p.path.rtt").tag("path", path).gauge().value();
    }

    @Test
    void linkMovesToAnotherPortWhicheverEndWantsIt() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        start(2, UnaryOperator.identity());
        LocalNode node = nodes.get(0);
        LocalNode other = nodes.get(1);
        awaitPeers(node, other);
        node.p2p.metrics().bindTo(meters);

        for (LocalNode each : nodes) {
            LocalNode peer = each == node ? other : node;
            PeerPath path = get(each.p2p.paths().migrate(peer.name, AWAIT_TIMEOUT));

            assertThat(path.node()).isEqualTo(peer.name);
            boolean here = path.localPort() != port(each);
            boolean there = path.address().orElseThrow().port() != port(peer);
            assertThat(here).isNotEqualTo(there);
        }
        assertThat(migrations(meters, "ok")).isOne();
        assertThat(get(node.p2p.neighbours(other.name, AWAIT_TIMEOUT)))
                .extracting(Neighbour::node)
                .containsExactly(node.name);
    }

    /** The address of the contact does not exist. */
    @Test
    void contactIsReachedOverTheRelayOfTheConfiguration() {
        LocalNode node = start("n0", builder -> PatientNodes.configure(builder, "a secret"));
        PeerAddress address = node.p2p.node().orElseThrow().self().address();
        DatagramRelay relay = (name, advertised) -> name.equals(node.name) ? Optional.of(address) : Optional.empty();

        LocalNode other = start(
                "n1",
                builder -> PatientNodes.configure(builder, "a secret")
                        .contactNodes(List.of("n0@test:9"))
                        .with(relay));

        awaitPeers(node, other);
    }

    private static int port(LocalNode node) {
        return node.p2p.node().orElseThrow().self().address().port();
    }

    private static double migrations(SimpleMeterRegistry meters, String outcome) {
        return meters.get("barrel.p2p.dist.migrate")
                .tag("outcome", outcome)
                .functionCounter()
                .count();
    }

    @Test
    void nodeWithoutALinkCannotBeReachedFromAnotherPort() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        LocalNode node = start("a");
        node.p2p.metrics().bindTo(meters);

        assertNotLinked(node);

        assertThat(migrations(meters, "not_linked")).isOne();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.paths().migrate(node.name, Duration.ZERO))
                .withMessage("the timeout must be 1 ms to 1 minute, not PT0S");
    }

    private static void assertNotLinked(LocalNode node) {
        assertThat(node.p2p.paths().migrate(NodeId.of("stranger@test"), AWAIT_TIMEOUT))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        MigrationException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(MigrationException.Reason.NOT_LINKED));
    }

    @Test
    void stoppedNodeHasNoPaths() {
        LocalNode node = node("a", UnaryOperator.identity());

        assertNotLinked(node);
        assertThat(get(node.p2p.paths().all())).isEmpty();
        assertThat(get(node.p2p.paths().to(node.name))).isEmpty();
    }
}
