package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partitions among nodes on loopback. */
@Tag("long")
@Tag("extended")
class ShardingTests extends LocalNodesTest {

    private static final int PARTITIONS = 16;

    private final ShardOptions options =
            ShardOptions.builder().partitions(PARTITIONS).build();

    /** Partitions at work anywhere, and those that two nodes worked on at once. */
    private final Set<Integer> atWork = ConcurrentHashMap.newKeySet();

    private final List<Integer> overlaps = new CopyOnWriteArrayList<>();

    private final class Worker implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {
            if (!atWork.add(partition)) {
                overlaps.add(partition);
            }
        }

        @Override
        public void releasing(int partition) {
            atWork.remove(partition);
        }

        @Override
        public void lost(int partition) {
            atWork.remove(partition);
        }
    }

    @Test
    void partitionsAreDividedAndMoveWithoutOverlap() throws Exception {
        start(3, UnaryOperator.identity());
        List<ShardGroup> groups = new ArrayList<>();
        for (LocalNode node : nodes) {
            groups.add(node.p2p.shards().join("orders", options, new Worker()));
        }
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            Set<Integer> held = new HashSet<>();
            groups.forEach(group -> held.addAll(group.held()));
            assertThat(held).hasSize(PARTITIONS);
            assertThat(groups).allSatisfy(group -> assertThat(group.held()).isNotEmpty());
            assertThat(atWork).hasSize(PARTITIONS);
        });
        nodes.get(1).p2p.retire().toCompletableFuture().get();
        nodes.get(1).p2p.stop();
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(groups.get(0).held().size() + groups.get(2).held().size())
                    .isEqualTo(PARTITIONS);
            assertThat(atWork).hasSize(PARTITIONS);
        });
        assertThat(overlaps).isEmpty();
        // A node learns of another's partitions a moment after that one has them.
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.get(0).p2p.shards().groups())
                        .singleElement()
                        .satisfies(status -> {
                            assertThat(status.unowned()).isZero();
                            assertThat(status.owners()).containsOnlyKeys(nodes.get(0).name, nodes.get(2).name);
                        }));
    }

    @Test
    void partitionThatAResourceRefusesIsHeldAgainWithAGreaterFence() {
        ShardGroup group = start("n0").p2p.shards().join("orders", options, new Worker());
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(group.held()).hasSize(PARTITIONS));
        Fence first = group.held(3).orElseThrow();
        Fence recorded = new Fence(first.term() + (5_000L << 16), NodeId.of("gone@test"));
        group.refused(3, recorded);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(group.held(3))
                        .hasValueSatisfying(fence -> assertThat(fence).isGreaterThan(recorded)));
    }

    @Test
    void partitionOfAKeyDependsOnNothingButTheKey() {
        ShardGroup group = node("n0", UnaryOperator.identity()).p2p.shards().join("orders", options, new Worker());
        assertThat(group.partition("customer-42")).isEqualTo(1);
        ByteBuffer key = ByteBuffer.wrap("customer-42".getBytes(StandardCharsets.UTF_8));
        assertThat(group.partition(key)).isEqualTo(1);
        assertThat(key.remaining()).isEqualTo(11);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> group.owner(PARTITIONS))
                .withMessageContaining("0 to 15");
    }
}
