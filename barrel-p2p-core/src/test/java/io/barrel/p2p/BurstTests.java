package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.Reminder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loops of calls whose stages are ignored, on real links and with the shares of a heap of 256 MB. */
@Tag("long")
class BurstTests extends LocalNodesTest {

    private static final int COUNT = 10_000;

    private static BarrelP2pConfig.Builder small(BarrelP2pConfig.Builder node) {
        return node.with(new HeapSize(240L << 20));
    }

    private static ByteBuffer payload(int number) {
        return ByteBuffer.allocate(200).putInt(0, number);
    }

    private static void publish(LocalNode node) {
        for (int i = 0; i < COUNT; i++) {
            node.p2p.gossip().publish("rows", payload(i));
        }
    }

    private static Queue<Integer> listen(LocalNode node) {
        Queue<Integer> received = new ConcurrentLinkedQueue<>();
        node.p2p
                .gossip()
                .subscribe("rows", broadcast -> received.add(broadcast.payload().getInt()));
        return received;
    }

    private void awaitEachOnce(Queue<Integer> received) {
        await().atMost(Duration.ofMinutes(1)).until(received::size, size -> size >= COUNT);
        assertThat(new HashSet<>(received).size()).isEqualTo(COUNT).isEqualTo(received.size());
        assertThat(nodes)
                .flatMap(node -> node.p2p.problems().current())
                .map(Problem::code)
                .doesNotContain(ProblemCode.CALLS_FAILING, ProblemCode.MESSAGES_DROPPED);
    }

    @Test
    void broadcastsAreForwardedToAllAndWaitForABlockedListener() {
        start(6, node -> small(node).membership(LocalNode.withActive(3)));
        List<Queue<Integer>> received = nodes.stream().map(BurstTests::listen).toList();
        Queue<Integer> late = new ConcurrentLinkedQueue<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        nodes.get(5).p2p.gossip().subscribe("rows", broadcast -> {
            released.join();
            late.add(broadcast.payload().getInt());
        });
        try {
            publish(nodes.get(0));
            received.forEach(this::awaitEachOnce);
        } finally {
            released.complete(true);
        }
        awaitEachOnce(late);
    }

    @Test
    void broadcastsFromBeforeTheJoinArrive() {
        LocalNode a = start("a", BurstTests::small);
        LocalNode b = start("b", BurstTests::small);
        Queue<Integer> received = listen(a);
        publish(b);
        b.p2p.membership().join(a.contact());
        awaitEachOnce(received);
    }

    @Test
    void broadcastsFromBeforeALeaveArrive() {
        start(2, BurstTests::small);
        Queue<Integer> received = listen(nodes.get(1));
        publish(nodes.get(0));
        nodes.get(0).p2p.leave().toCompletableFuture().join();
        // A stop waits only briefly for confirmations, and rightly warns if they are late.
        // So BroadcastShutdownTests checks its problems, in virtual time.
        nodes.remove(0).close();
        awaitEachOnce(received);
    }

    @Test
    @Tag("pre-release")
    void oneWayCallsAndWritesOfANodeThatHasJustStartedArrive() {
        LocalNode a = start("a", BurstTests::small);
        Queue<Integer> called = new ConcurrentLinkedQueue<>();
        a.p2p.services()
                .register(
                        "rows",
                        Map.of(),
                        MessageHandler.consuming(
                                message -> called.add(message.payload().getInt())));
        BarrelP2p b = start("b", node -> small(to(a).apply(node))).p2p;
        for (int i = 0; i < COUNT; i++) {
            b.services().cast("rows", payload(i));
        }
        awaitEachOnce(called);
        for (int i = 0; i < COUNT; i++) {
            b.maps().map("rows", MapFormat.TEXT, MapFormat.TEXT).put("row-" + i, "");
            b.reminders().schedule("rows", "row-" + i, Reminder.in(Duration.ofDays(1)));
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        a.p2p.maps().map("rows", MapFormat.TEXT, MapFormat.TEXT).size() == COUNT
                                && a.p2p.reminders().list("rows").size() == COUNT);
    }
}
