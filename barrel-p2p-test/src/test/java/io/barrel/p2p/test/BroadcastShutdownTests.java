package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that leaves during a burst of broadcasts, and then stops. In virtual time, no confirmation is late. */
@Tag("long")
class BroadcastShutdownTests {

    private static final int COUNT = 10_000;

    @Test
    void everyBroadcastArrivesOnceAndNoneIsReportedAsDropped() {
        try (InMemoryCluster cluster = TestCluster.builder(2)
                .seed(3)
                .configure((node, index) -> node.with(new HeapSize(240L << 20)))
                .inMemory()) {
            cluster.awaitConnected();
            TestNode publisher = cluster.node(0);
            List<Integer> received = new ArrayList<>();
            cluster.node(1)
                    .p2p()
                    .gossip()
                    .subscribe(
                            "rows",
                            broadcast -> received.add(broadcast.payload().getInt()));

            publish(publisher, 0, COUNT / 2);
            cluster.advanceUntil(publisher.p2p().leave().toCompletableFuture()::isDone, Duration.ofMinutes(1));
            publish(publisher, COUNT / 2, COUNT);
            cluster.stop(publisher);
            cluster.advance(Duration.ofSeconds(5));

            assertThat(received.stream().sorted().toList())
                    .isEqualTo(IntStream.range(0, COUNT).boxed().toList());
            assertThat(cluster.nodes())
                    .flatMap(node -> node.p2p().problems().current())
                    .map(Problem::code)
                    .doesNotContain(ProblemCode.CALLS_FAILING, ProblemCode.MESSAGES_DROPPED);
        }
    }

    private static void publish(TestNode node, int from, int to) {
        for (int i = from; i < to; i++) {
            node.p2p().gossip().publish("rows", ByteBuffer.allocate(200).putInt(0, i));
        }
    }
}
