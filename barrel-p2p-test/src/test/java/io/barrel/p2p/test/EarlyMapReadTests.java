package io.barrel.p2p.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads on a node that cannot know yet what its cluster has. */
class EarlyMapReadTests {

    enum Read {
        GET,
        SIZE,
        SNAPSHOT;

        boolean findsTheBan(ReplicatedMap<String, String> bans) {
            return switch (this) {
                case GET -> bans.get("eve").isPresent();
                case SIZE -> bans.size() == 1;
                case SNAPSHOT -> bans.snapshot().containsKey("eve");
            };
        }
    }

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.builder(1).seed(1).inMemory();

    private static ReplicatedMap<String, String> bans(TestNode node) {
        return node.p2p().maps().map("bans", MapFormat.TEXT, MapFormat.TEXT);
    }

    @BeforeEach
    void ban() {
        bans(cluster.node(0)).put("eve", "spam").toCompletableFuture().join();
    }

    private TestNode addCutOff() {
        TestNode node = cluster.add();
        cluster.partition(node);
        return node;
    }

    @ParameterizedTest
    @EnumSource
    void readWaitsForTheFirstSynchronization(Read read) {
        assertThat(read.findsTheBan(bans(cluster.add()))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void readThrowsAfterTenSecondsAndWorksOnceTheNodeIsSynchronized(Read read) {
        ReplicatedMap<String, String> bans = bans(addCutOff());
        Duration before = cluster.now();

        assertThatIllegalStateException()
                .isThrownBy(() -> read.findsTheBan(bans))
                .withMessageStartingWith(
                        "Cannot read the map bans: this node is not synchronized after a wait of 10 s");
        assertThat(cluster.now().minus(before)).hasSeconds(10);

        cluster.heal();
        assertThat(read.findsTheBan(bans)).isTrue();
    }

    @Test
    void readOnAnEventLoopThrowsWithoutWaiting() {
        ReplicatedMap<String, String> bans = bans(addCutOff());

        assertThat(readOn(FastThreadLocalThread::new, bans))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(IllegalStateException.class)
                .withMessageContaining("must not block");

        cluster.heal();
        bans.size();
        assertThat(readOn(FastThreadLocalThread::new, bans))
                .succeedsWithin(AWAIT_TIMEOUT)
                .isEqualTo(Optional.of("spam"));
    }

    private static CompletableFuture<Optional<String>> readOn(
            Function<Runnable, Thread> threads, ReplicatedMap<String, String> bans) {
        return CompletableFuture.supplyAsync(
                () -> bans.get("eve"), task -> threads.apply(task).start());
    }

    @Test
    void interruptEndsTheWaitAndIsKept() {
        ReplicatedMap<String, String> bans = bans(addCutOff());

        CompletableFuture<Boolean> kept = CompletableFuture.supplyAsync(
                () -> {
                    Thread.currentThread().interrupt();
                    assertThatIllegalStateException().isThrownBy(bans::size).withMessageContaining("interrupted");
                    return Thread.interrupted();
                },
                task -> new Thread(task).start());

        assertThat(kept).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(true);
    }

    @Test
    void listenerAndItsReadsDoNotWait() {
        TestNode node = addCutOff();
        ReplicatedMap<String, String> bans = bans(node);
        List<Map<String, String>> seen = new ArrayList<>();
        bans.listen((key, value) -> seen.add(bans.snapshot()));

        bans.put("mallory", "fraud").toCompletableFuture().join();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(seen).containsExactly(Map.of("mallory", "fraud"));
        assertThat(node.p2p().synchronization().status().hasBeenSynchronized()).isFalse();
    }

    @Test
    void nodeThatWasSynchronizedAnswersWithoutItsClusterAlsoAfterARestart() {
        TestNode node = cluster.add();
        ReplicatedMap<String, String> bans = bans(node);
        assertThat(bans.get("eve")).contains("spam");
        cluster.partition(node);
        cluster.advance(Duration.ofSeconds(15));
        Duration cutOff = cluster.now();
        assertThat(bans.get("eve")).contains("spam");
        assertThat(cluster.now()).isEqualTo(cutOff);

        node.p2p().stop();
        node.p2p().start();

        assertThat(bans.get("eve")).contains("spam");
        assertThat(node.p2p().synchronization().status().hasBeenSynchronized()).isFalse();
    }
}
