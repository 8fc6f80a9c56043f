package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.testsupport.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Callbacks that block on real threads: whom they delay, and how a stop ends them. */
@Tag("long")
@Tag("extended")
class SlowListenerTests extends LocalNodesTest {

    private static final int PARTITIONS = 32;
    private static final ShardOptions OPTIONS = ShardOptions.builder()
            .partitions(PARTITIONS)
            .releaseThreads(8)
            .releaseTimeout(Duration.ofMinutes(5))
            .build();

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicInteger blocked = new AtomicInteger();
    private final Set<Integer> acquired = ConcurrentHashMap.newKeySet();
    private final List<Integer> lost = new CopyOnWriteArrayList<>();

    private record Listener(IntConsumer onAcquired, IntConsumer onReleasing, IntConsumer onLost)
            implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {
            onAcquired.accept(partition);
        }

        @Override
        public void releasing(int partition) {
            onReleasing.accept(partition);
        }

        @Override
        public void lost(int partition) {
            onLost.accept(partition);
        }
    }

    @AfterEach
    void unblock() {
        end.complete(null);
    }

    /** Blocks until the test ends, and ignores interrupts. */
    private void block() {
        blocked.incrementAndGet();
        end.join();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(AWAIT_TIMEOUT).until(condition);
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node) {
        return node.maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void stop(BarrelP2p node) {
        assertThat(CompletableFuture.runAsync(node::stop, task -> new Thread(task).start()))
                .succeedsWithin(AWAIT_TIMEOUT);
    }

    @Test
    void callbacksThatBlockDelayNoneOfAnotherKindOrOfTheirOwn() {
        BarrelP2p node = start("n0").p2p;
        int many = 10;
        Candidacy shared = node.leaders().campaign("shared");
        CandidacyOptions hanging = CandidacyOptions.builder()
                .fit(() -> {
                    block();
                    return true;
                })
                .build();
        map(node).put("first", "1").toCompletableFuture().join();
        for (int i = 0; i < many; i++) {
            node.shards().join("slow" + i, OPTIONS, new Listener(partition -> block(), partition -> {}, lost::add));
            map(node).listen((key, value) -> block());
            shared.listen(leadership -> block());
            node.leaders().campaign("checked" + i, hanging);
        }
        until(() -> blocked.get() >= many * (8 + 3));

        Set<String> called = ConcurrentHashMap.newKeySet();
        node.shards().join("quick", OPTIONS, new Listener(acquired::add, partition -> {}, partition -> {}));
        map(node).listen((key, value) -> called.add("map"));
        shared.listen(leadership -> called.add("leadership"));
        node.schedules().schedule("tick", Recurrence.every(Duration.ofSeconds(1)), run -> called.add("job"));
        Candidacy checked = node.leaders()
                .campaign("fit", CandidacyOptions.builder().fit(() -> true).build());
        until(() -> checked.leadership().isPresent());
        CompletableFuture<?> ended = checked.leadership().orElseThrow().lost().toCompletableFuture();
        checked.close();

        assertThat(ended).succeedsWithin(AWAIT_TIMEOUT);
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(called).containsExactlyInAnyOrder("map", "leadership", "job");
            assertThat(acquired).hasSize(PARTITIONS);
        });
    }

    @Test
    void stopDoesNotWaitForReleasingThatHangsAndAllPartitionsGetLost() {
        BarrelP2p node = start("n0").p2p;
        node.shards().join("orders", OPTIONS, new Listener(acquired::add, partition -> block(), lost::add));
        until(() -> acquired.size() == PARTITIONS);
        CompletableFuture<Void> retired = node.retire().toCompletableFuture();
        until(() -> blocked.get() == 8);
        assertThat(retired).isNotDone();

        try (LogCapture log = new LogCapture("io.barrel.p2p.shard.JoinedGroup")) {
            stop(node);
            assertThat(log.warnings()).anyMatch(line -> line.contains("32 partitions of the group orders"));
        }

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(lost).containsExactlyInAnyOrderElementsOf(acquired));
        assertThat(blocked).hasValue(8);
    }

    @Test
    void stopDoesNotWaitForLostThatHangsAndDropsNoCall() {
        BarrelP2p node = start("n0").p2p;
        node.shards().join("orders", OPTIONS, new Listener(acquired::add, partition -> {}, partition -> {
            block();
            lost.add(partition);
        }));
        until(() -> acquired.size() == PARTITIONS);

        try (LogCapture log = new LogCapture("io.barrel.p2p.shard.JoinedGroup")) {
            stop(node);
            assertThat(log.warnings())
                    .anyMatch(line -> line.contains("before ShardListener.lost has returned for 32 partitions"));
        }

        unblock();
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(lost).containsExactlyInAnyOrderElementsOf(acquired));
    }

    @Test
    void partitionWhoseAcquiredOutlastsTheStopGetsLostAfterIt() {
        BarrelP2p node = start("n0").p2p;
        IntConsumer slow = partition -> {
            block();
            acquired.add(partition);
        };
        IntConsumer inOrder = partition -> lost.add(acquired.contains(partition) ? partition : -1);
        node.shards().join("orders", OPTIONS, new Listener(slow, partition -> {}, inOrder));
        until(() -> blocked.get() == 8);

        stop(node);
        unblock();

        until(() -> lost.size() == 8);
        assertThat(lost).containsExactlyInAnyOrderElementsOf(acquired);
    }

    @Test
    void listenerToAMapIsInterruptedOnceAtTheStopAndGetsTheRestAfterTheNextStart() {
        BarrelP2p node = start("n0").p2p;
        CompletableFuture<?>[] written = new CompletableFuture<?>[50];
        for (int i = 0; i < written.length; i++) {
            written[i] = map(node).put("key" + i, "1").toCompletableFuture();
        }
        assertThat(CompletableFuture.allOf(written)).succeedsWithin(AWAIT_TIMEOUT);
        Set<String> received = ConcurrentHashMap.newKeySet();
        AtomicInteger interrupted = new AtomicInteger();
        CountDownLatch go = new CountDownLatch(1);
        List<Thread> threads = new CopyOnWriteArrayList<>();
        map(node).listen((key, value) -> {
            threads.add(Thread.currentThread());
            try {
                go.await();
                received.add(key);
            } catch (InterruptedException e) {
                interrupted.incrementAndGet();
                Thread.currentThread().interrupt();
            }
        });
        until(() -> !threads.isEmpty());

        try (LogCapture log = new LogCapture("io.barrel.p2p.map.Listening")) {
            stop(node);
            until(() -> !threads.get(0).isAlive());
            assertThat(interrupted).hasValue(1);
            assertThat(log.warnings()).singleElement().asString().contains("map flags", "49 changed keys");
        }

        go.countDown();
        node.start();
        until(() -> received.size() == written.length);
    }

    @Test
    void nodeWithoutCallbacksHasNoThreadsForThem() {
        BarrelP2p node = start("n0").p2p;
        String prefix =
                "barrel-p2p-" + node.node().orElseThrow().self().address().port() + "-";

        assertThat(Thread.getAllStackTraces().keySet())
                .map(Thread::getName)
                .anyMatch(name -> name.startsWith(prefix))
                .noneMatch(name -> name.matches(prefix + "(shards|maps|leaders|planning|fitness|completions)"));
    }
}
