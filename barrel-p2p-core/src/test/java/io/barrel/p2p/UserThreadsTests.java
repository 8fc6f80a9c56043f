package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.roster.MemberStatus;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Code of the application runs on threads of its choice. */
class UserThreadsTests {

    @TempDir
    Path base;

    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /** A thread of the application's choice; names it is given by the node. */
    private static final class Chosen extends Thread {

        Chosen(Runnable task) {
            super(task);
            setDaemon(true);
        }
    }

    @Test
    void listenersThatBlockDelayNoOther() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> notified = new CompletableFuture<>();
        int threads = GossipConfig.DEFAULT.listenerThreads();
        CountDownLatch blocked = new CountDownLatch(threads - 1);
        try (LocalNode node = new LocalNode(base, "listens", UnaryOperator.identity()).start()) {
            Gossip gossip = node.p2p.gossip();
            for (int i = 1; i < threads; i++) {
                gossip.subscribe("slow" + i, broadcast -> {
                    blocked.countDown();
                    end.join();
                });
                gossip.publish("slow" + i, new byte[1]);
            }
            gossip.subscribe("other", broadcast -> notified.complete(null));
            await().atMost(AWAIT_TIMEOUT).until(() -> blocked.getCount() == 0);

            gossip.publish("other", new byte[1]);
            assertThat(notified).succeedsWithin(AWAIT_TIMEOUT);
            end.complete(null);
        }
    }

    private void calledAs(String what) {
        threads.putIfAbsent(what, Thread.currentThread());
    }

    @Test
    void listenersHandlersAndRepliesAreCalledOnThreadsOfTheFactory() {
        try (LocalNode node = new LocalNode(base, "chooses", builder -> builder.threads(Chosen::new)).start();
                LocalNode peer =
                        new LocalNode(base, "peer", builder -> builder.contactNodes(List.of(node.contact())))) {
            node.p2p.subscribe(event -> {
                if (event instanceof MemberUp) {
                    calledAs("events");
                }
            });
            node.p2p.gossip().subscribe("news", broadcast -> calledAs("gossip"));
            node.p2p.messaging().handle("echo", message -> {
                calledAs("handlers");
                return CompletableFuture.completedFuture(message.payload());
            });
            CompletableFuture<ByteBuffer> answer = new CompletableFuture<>();
            peer.p2p.messaging().handle("late", message -> answer);
            peer.start();
            await().atMost(AWAIT_TIMEOUT)
                    .until(() ->
                            threads.containsKey("events") && peer.p2p.roster().count(MemberStatus.ALIVE) == 2);

            peer.p2p.gossip().publish("news", new byte[1]);
            assertThat(peer.p2p.messaging().request(node.name, "echo", ByteBuffer.allocate(1), AWAIT_TIMEOUT))
                    .succeedsWithin(AWAIT_TIMEOUT);
            CompletableFuture<Void> reply = node.p2p
                    .messaging()
                    .request(peer.name, "late", ByteBuffer.allocate(1), AWAIT_TIMEOUT)
                    .thenRun(() -> calledAs("replies"))
                    .toCompletableFuture();
            answer.complete(ByteBuffer.allocate(1));
            assertThat(reply).succeedsWithin(AWAIT_TIMEOUT);

            await().atMost(AWAIT_TIMEOUT).until(() -> threads.size() == 4);
            String port = node.p2p.node().orElseThrow().self().address().port() + "-";
            assertThat(threads)
                    .allSatisfy((what, thread) -> assertThat(thread)
                            .isInstanceOf(Chosen.class)
                            .returns("barrel-p2p-" + port + what, Thread::getName));
        }
    }
}
