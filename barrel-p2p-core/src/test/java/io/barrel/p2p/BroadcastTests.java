package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.testsupport.LogCapture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broadcasts and the roster of whole nodes over real QUIC on loopback. */
class BroadcastTests extends LocalNodesTest {

    private static final String TOPIC = "prices";

    private List<LocalNode> three() {
        LocalNode a = start("a");
        LocalNode b = start("b", to(a));
        LocalNode c = start("c", to(a));
        awaitAll();
        return List.of(a, b, c);
    }

    private static List<byte[]> subscribe(LocalNode node) {
        List<byte[]> received = new CopyOnWriteArrayList<>();
        node.p2p.gossip().subscribe(TOPIC, broadcast -> received.add(bytes(broadcast)));
        return received;
    }

    private static byte[] bytes(Broadcast broadcast) {
        byte[] bytes = new byte[broadcast.payload().remaining()];
        broadcast.payload().get(bytes);
        return bytes;
    }

    @Test
    void largestBroadcastsReachEveryNodeOnceAndWhole() {
        List<LocalNode> all = three();
        List<List<byte[]>> received =
                all.stream().map(BroadcastTests::subscribe).toList();
        byte[] largest = new byte[1 << 20];
        new Random(1).nextBytes(largest);

        for (int i = 0; i < 12; i++) {
            assertThat(all.get(1).p2p.gossip().publish(TOPIC, largest).toCompletableFuture())
                    .succeedsWithin(Duration.ofSeconds(20));
        }

        await().untilAsserted(() ->
                assertThat(received).allSatisfy(node -> assertThat(node).hasSize(12)));
        assertThat(received)
                .allSatisfy(node -> assertThat(node)
                        .allSatisfy(payload -> assertThat(payload).isEqualTo(largest)));
    }

    @Test
    void oversizedInputIsRefusedAtTheCallerAndHarmsNothing() {
        List<LocalNode> all = three();
        List<byte[]> received = subscribe(all.get(2));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> all.get(0).p2p.gossip().publish(TOPIC, new byte[(1 << 20) + 1]))
                .withMessageContaining("1048576");
        all.get(0).p2p.gossip().publish(TOPIC, new byte[] {7});

        await().untilAsserted(() -> assertThat(received).containsExactly(new byte[] {7}));
    }

    @Test
    void contextReachesEveryListener() {
        List<LocalNode> all = three();
        List<Map<String, String>> received = new CopyOnWriteArrayList<>();
        all.forEach(node -> node.p2p.gossip().subscribe(TOPIC, broadcast -> received.add(broadcast.context())));
        Map<String, String> context = Map.of("traceparent", "00-1-2-01", "ü", "");

        all.get(1).p2p.gossip().publish(TOPIC, ByteBuffer.allocate(1), context);
        all.get(2).p2p.gossip().publish(TOPIC, ByteBuffer.allocate(1));

        await().untilAsserted(() -> assertThat(received)
                .hasSize(6)
                .containsOnly(context, Map.of())
                .filteredOn(context::equals)
                .hasSize(3));
    }

    @Test
    void contextThatIsTooLargeIsRefusedAtTheCaller() {
        LocalNode node = start("a");
        Map<String, String> many =
                IntStream.range(0, 513).boxed().collect(Collectors.toMap(String::valueOf, String::valueOf));

        for (Map<String, String> context : List.of(Map.of("k", "v".repeat(4_096)), many)) {
            ByteBuffer payload = ByteBuffer.allocate(1);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> node.p2p.gossip().publish(TOPIC, payload, context))
                    .withMessageContaining("4096 bytes and 512 pairs");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> node.p2p.messaging().send(node.name, TOPIC, payload, context));
        }
    }

    @Test
    void subscriberThatThrowsIsLoggedAndHarmsNeitherOthersNorLaterBroadcasts() {
        List<LocalNode> all = three();
        List<Integer> thrown = new CopyOnWriteArrayList<>();
        all.get(2).p2p.gossip().subscribe(TOPIC, broadcast -> {
            thrown.add((int) broadcast.payload().get(0));
            throw new IllegalStateException("from the test");
        });
        List<byte[]> received = subscribe(all.get(2));

        try (LogCapture logs = new LogCapture("io.barrel.p2p.gossip.Subscriber")) {
            for (byte number = 0; number < 3; number++) {
                assertThat(all.get(0)
                                .p2p
                                .gossip()
                                .publish(TOPIC, new byte[] {number})
                                .toCompletableFuture())
                        .succeedsWithin(Duration.ofSeconds(20));
            }

            await().untilAsserted(() -> assertThat(received).hasSize(3));
            await().untilAsserted(() -> assertThat(thrown).containsExactly(0, 1, 2));
            await().untilAsserted(() -> assertThat(logs.messages(Level.ERROR))
                    .hasSize(3)
                    .allMatch(line -> line.startsWith("A listener to " + TOPIC + " failed")));
            assertThat(logs.events())
                    .extracting(line -> line.getThrowableProxy().getMessage())
                    .containsOnly("from the test");
        }
    }

    @Test
    void subscriptionOutlivesARestartAndAStoppedNodeReportsIt() {
        List<LocalNode> all = three();
        LocalNode restarted = all.get(2);
        List<byte[]> received = subscribe(restarted);

        restarted.p2p.stop();
        assertThat(restarted.p2p.gossip().publish(TOPIC, new byte[1]).toCompletableFuture())
                .failsWithin(Duration.ofSeconds(1))
                .withThrowableThat()
                .withCauseInstanceOf(GossipException.class);
        assertThat(restarted.p2p.roster().members()).isEmpty();
        await().untilAsserted(() -> assertThat(all.get(0)
                        .p2p
                        .roster()
                        .member(restarted.name)
                        .orElseThrow()
                        .status())
                .isEqualTo(MemberStatus.LEFT));
        restarted.start();
        await().untilAsserted(() -> assertThat(all.get(0)
                        .p2p
                        .roster()
                        .member(restarted.name)
                        .orElseThrow()
                        .status())
                .isEqualTo(MemberStatus.ALIVE));
        all.get(0).p2p.gossip().publish(TOPIC, new byte[] {1});

        await().untilAsserted(() -> assertThat(received).hasSize(1));
        await().untilAsserted(() -> {
            assertThat(all.get(0).events)
                    .filteredOn(MemberDown.class::isInstance)
                    .singleElement()
                    .satisfies(event -> assertThat(((MemberDown) event).left()).isTrue());
            assertThat(all.get(0).events)
                    .filteredOn(
                            event -> event instanceof MemberUp up && up.node().equals(restarted.name))
                    .hasSize(2);
        });
    }
}
