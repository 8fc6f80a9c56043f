package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes that do not fit into one batch or into the queue of a link. */
class LargeWritesTests {

    private static final int BROADCASTS = 12;

    /** Three batches. */
    private static final Map<String, String> ENTRIES = IntStream.range(0, 2_100)
            .mapToObj(i -> "k" + i)
            .collect(Collectors.toMap(Function.identity(), key -> "on"));

    @ParameterizedTest
    @CsvSource({"3, 1, 524288", "8, 1, 524288", "8, 8, 524288", "4, 4, 1000000"})
    @SuppressWarnings("FutureReturnValueIgnored") // a broadcast that fails is missed below
    void burstOfLargeBroadcastsArrivesAndClosesNoLink(int nodes, int publishers, int bytes) {
        try (InMemoryCluster cluster = TestCluster.inMemory(nodes)) {
            cluster.awaitConnected();
            cluster.advance(Duration.ofSeconds(20));
            List<String> heard = new ArrayList<>();
            List<PeerDown> closed = new ArrayList<>();
            for (TestNode node : cluster.nodes()) {
                node.p2p()
                        .gossip()
                        .subscribe(
                                "large",
                                broadcast -> heard.add(
                                        node.name() + " " + broadcast.payload().getInt()));
                node.p2p().subscribe(PeerDown.class, closed::add);
            }

            for (int i = 0; i < BROADCASTS; i++) {
                cluster.node(i % publishers)
                        .p2p()
                        .gossip()
                        .publish("large", ByteBuffer.allocate(bytes).putInt(0, i));
            }
            cluster.advance(Duration.ofSeconds(20));

            assertThat(closed).isEmpty();
            assertThat(heard).hasSize(BROADCASTS * nodes).doesNotHaveDuplicates();
        }
    }

    @Test
    void waitingForPutAllAdvancesTheTime() {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            ReplicatedMap<String, String> map =
                    cluster.node(0).p2p().maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);

            assertThat(map.putAll(ENTRIES)).succeedsWithin(Duration.ofSeconds(5));

            assertThat(map.size()).isEqualTo(ENTRIES.size());
        }
    }

    @Test
    void cancelledPutAllWritesAllItsBatches() {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            ReplicatedMap<String, String> map =
                    cluster.node(0).p2p().maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);

            assertThat(map.putAll(ENTRIES).toCompletableFuture().cancel(true)).isTrue();
            cluster.advance(Duration.ofSeconds(5));

            assertThat(map.size()).isEqualTo(ENTRIES.size());
        }
    }
}
