package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.internal.stomp.ForwardedMessage.Target;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.messaging.MessageHeaders;

/** Who receives the bridge's messages, in virtual time. */
class InstancesTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static InMemoryCluster cluster(int nodes, long seed) {
        return TestCluster.builder(nodes)
                .seed(seed)
                .configure((node, index) -> node.with(Scope.of("chat", null)))
                .inMemory();
    }

    private static List<Bridged> bridge(InMemoryCluster cluster) {
        List<Bridged> all =
                new ArrayList<>(cluster.nodes().stream().map(Bridged::new).toList());
        cluster.awaitConnected();
        settle(cluster, all);
        return all;
    }

    private static void settle(InMemoryCluster cluster, List<Bridged> all) {
        for (int second = 0; second < 60; second++) {
            all.forEach(one -> one.instances.reportGaps());
            cluster.advance(Duration.ofSeconds(1));
        }
    }

    /** The message is sent before or after the instance is marked dead. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void onlyTheInstanceThatMissedAMessageIsNotified(int secondsIntoPartition) {
        try (InMemoryCluster cluster = cluster(3, 1)) {
            List<Bridged> all = bridge(cluster);
            cluster.partition(cluster.node(2));
            cluster.advance(Duration.ofSeconds(secondsIntoPartition));

            all.get(0).send("missed");
            settle(cluster, all);
            cluster.heal();
            settle(cluster, all);

            assertThat(all).map(one -> one.received.size()).containsExactly(0, 1, 0);
            assertThat(all).map(one -> one.gaps.size()).containsExactly(0, 0, 1);
        }
    }

    @Test
    void shortPauseAndRestartAreNoGaps() {
        try (InMemoryCluster cluster = cluster(3, 1)) {
            List<Bridged> all = bridge(cluster);
            cluster.crash(cluster.node(2));
            all.remove(2).instances.stop();
            cluster.pause(cluster.node(1));

            all.get(0).send("late");
            cluster.advance(Duration.ofSeconds(1));
            cluster.resume(cluster.node(1));
            settle(cluster, all);
            cluster.restart(cluster.node(2));
            all.add(new Bridged(cluster.node(2)));
            settle(cluster, all);

            assertThat(all.get(1).received).containsExactly("late");
            assertThat(all).flatMap(one -> one.gaps).isEmpty();
        }
    }

    @Test
    void otherApplicationsAndScopesGetNothing() {
        List<Scope> scopes = List.of(
                Scope.of("chat", "blue"),
                Scope.of("chat", "blue"),
                Scope.of("chat", null),
                Scope.of("chat", "green"),
                Scope.of("shop", "blue"));
        try (InMemoryCluster cluster = TestCluster.builder(5)
                .configure((node, index) -> node.with(scopes.get(index)))
                .inMemory()) {
            List<Bridged> all = bridge(cluster);

            all.get(0).send("hello");
            cluster.advance(PATIENCE);

            assertThat(all).map(one -> one.received.size()).containsExactly(0, 1, 1, 0, 0);
        }
    }

    /** A node that has left does not know the instance, so another one passes its messages on. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void instanceOfRelease9GetsNoMessageWithAUuid(boolean senderHasLeft) throws Exception {
        try (InMemoryCluster cluster = cluster(2, 1)) {
            List<Bridged> all = bridge(cluster);
            Bridged sender = all.get(1);
            if (senderHasLeft) {
                sender.leave();
                cluster.advance(PATIENCE);
            }
            List<Message> released = new ArrayList<>();
            MessageHandler handler = MessageHandler.consuming(released::add);
            BarrelP2p old = cluster.add().p2p();
            old.messaging().handle("stomp:chat", handler);
            old.services().register("stomp:chat", Map.of("id", "old", "revision", "2"), handler);
            cluster.advance(PATIENCE);

            for (Object header : List.of(List.of("text", new UUID(1, 2)), "java.util.UUID")) {
                MessageHeaders headers = new MessageHeaders(Map.of("all", 1, "only", header));
                sender.instances.sendToAll(
                        "A message", ForwardedMessage.encode(Target.BROKER, null, headers, new byte[0]));
            }
            cluster.advance(PATIENCE);

            assertThat(all.get(0).received).hasSize(2);
            assertThat(released).hasSize(1);
            assertThat(all.get(senderHasLeft ? 0 : 1).node.p2p().problems().snapshot())
                    .anySatisfy(problem -> assertThat(problem.toString()).contains("UUID", "release 9"));
        }
    }

    @Test
    void applicationNeedsAName() {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            assertThatThrownBy(() -> new Bridged(cluster.node(0)))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("spring.application.name");
        }
    }

    @Test
    void nodeThatHasLeftReachesAnInstanceThatStartedLater() {
        try (InMemoryCluster cluster = cluster(3, 1)) {
            List<Bridged> all = bridge(cluster);
            Bridged draining = all.remove(2);
            draining.leave();
            cluster.advance(PATIENCE);
            all.add(new Bridged(cluster.add()));
            cluster.advance(PATIENCE);

            draining.send("one");
            draining.send("two");
            cluster.advance(PATIENCE);

            assertThat(all).allSatisfy(one -> assertThat(one.received).containsExactly("one", "two"));
            assertThat(draining.received).isEmpty();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3, 100, 1", "12, 10, 3"})
    void replacementsUnderLoadLoseNothingAndFailNoCall(int nodes, int replacements, long seed) {
        try (InMemoryCluster cluster = cluster(nodes, seed)) {
            List<Bridged> all = bridge(cluster);
            for (int round = 0; round < replacements; round++) {
                Bridged added = new Bridged(cluster.add());
                cluster.advanceUntil(
                        () -> !added.node.p2p().node().orElseThrow().catchingUp()
                                && !added.node.activePeers().isEmpty(),
                        PATIENCE);
                assertThat(added.instances.others()).hasSize(nodes);
                all.add(added);
                cluster.advanceUntil(
                        () -> all.stream()
                                .allMatch(one -> one.instances.others().size() == nodes),
                        PATIENCE);
                List<Bridged> senders = List.copyOf(all);
                Bridged oldest = all.remove(0);
                for (int i = 0; i < 40; i++) {
                    if (i == 10) {
                        oldest.leave();
                    }
                    for (Bridged sender : senders) {
                        sender.send(sender.node.name() + " " + i);
                    }
                    cluster.advance(Duration.ofMillis(2));
                }
                cluster.advance(Duration.ofSeconds(1));
                cluster.remove(oldest.node);
                for (Bridged receiver : all) {
                    senders.stream()
                            .filter(sender -> !sender.equals(receiver))
                            .forEach(sender -> receiver.assertGot(40, sender));
                    assertThat(receiver.failedSends())
                            .as("failures of %s", receiver.node)
                            .isZero();
                    receiver.received.clear();
                    receiver.instances.reportGaps();
                    assertThat(receiver.gaps).isEmpty();
                }
            }
        }
    }

    private static final class Bridged {

        final TestNode node;
        final Instances instances;
        final List<String> received = new ArrayList<>();
        final List<NodeId> gaps = new ArrayList<>();
        final MeterRegistry meters = new SimpleMeterRegistry();

        Bridged(TestNode node) {
            this.node = node;
            this.instances = new Instances(node.p2p());
            instances.start(content -> received.add(Fields.readText(content)), gaps::add);
            node.p2p().metrics().bindTo(meters);
        }

        void send(String text) {
            instances.sendToAll("A message", new Fields().add(text));
        }

        void leave() {
            instances.beforeLeave();
            node.p2p().leave();
        }

        double failedSends() {
            return meters.get("barrel.p2p.failures")
                    .tag("kind", "send")
                    .functionCounter()
                    .count();
        }

        void assertGot(int messages, Bridged sender) {
            String prefix = sender.node.name() + " ";
            assertThat(received)
                    .as("received by %s", node)
                    .filteredOn(text -> text.startsWith(prefix))
                    .isEqualTo(IntStream.range(0, messages)
                            .mapToObj(i -> prefix + i)
                            .toList());
        }
    }
}
