package io.barrel.p2p.internal.client.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.protocol.plumtree.GossipConfigs;
import io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SubscribersTests extends SubscribersFixture {

    @Test
    void blockedListenersYieldToTheBurstOfAnother() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        for (String topic : List.of("a", "b", "c")) {
            subscribers.subscribe(topic, NO_OP_LISTENER);
            for (int i = 0; i < 1_000; i++) {
                deliver(subscribers, broadcast(topic, ""));
            }
        }
        for (int i = 0; i < 40; i++) {
            deliver(subscribers, "x");
        }
        assertThat(memory.used()).isLessThanOrEqualTo(memory.max());
        tasks.runAll();
        assertThat(recorder.events).hasSize(40).containsOnly("x");
        assertThat(memory.used()).isZero();
    }

    @Test
    void slowListenersLeaveMemoryToOthersAndReleaseIt() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        Subscription other = subscribers.subscribe("t", NO_OP_LISTENER);
        String payload = "x".repeat(10_000);
        deliver(subscribers, payload);
        long one = memory.used();
        assertThat(one).as("once for both").isBetween(10_000L, 19_999L);
        for (int i = 0; i < 20; i++) {
            deliver(subscribers, payload);
        }
        assertThat(lost.sum()).isPositive();
        assertThat(memory.used()).isLessThan(memory.max());

        deliver(subscribers, broadcast("other", payload));
        other.close();
        tasks.runAll();
        assertThat(memory.used()).isZero();
    }

    @Test
    void broadcastsOfATopicComeInOrderAndInOneTaskAtATime() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        deliver(subscribers, "a", "b");
        deliver(subscribers, broadcast("other", "x"));
        deliver(subscribers, "c");
        assertThat(recorder.events).isEmpty();
        assertThat(tasks.waiting).hasSize(1);
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "c");
        deliver(subscribers, "d");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "c", "d");
    }

    @Test
    void interruptOfAListenerDoesNotReachTheNextBroadcast() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        List<Boolean> interrupted = new ArrayList<>();
        subscribers.subscribe("t", broadcast -> {
            interrupted.add(Thread.currentThread().isInterrupted());
            Thread.currentThread().interrupt();
        });
        deliver(subscribers, "a", "b");

        while (!tasks.waiting.isEmpty()) {
            tasks.waiting.remove().run();
            // A pool does this after each task.
            Thread.interrupted();
        }
        assertThat(interrupted).containsExactly(false, false);
    }

    @Test
    void eachSubscriberOfATopicGetsEachBroadcast() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        RecordingListener second = new RecordingListener();
        subscribers.subscribe("t", second);
        deliver(subscribers, "a");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a");
        assertThat(second.events).containsExactly("a");
    }

    @Test
    void listenerThatReadsThePayloadTakesNothingFromAnother() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        subscribers.subscribe("t", broadcast -> broadcast.payload().get());
        subscribers.subscribe("t", recorder);
        deliver(subscribers, "whole");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("whole");
    }

    @Test
    void queueIsBoundedByCountAndLagIsReportedAtTheEnd() {
        Subscribers subscribers = recorded(GossipConfigs.queue(2, 1_000));
        deliver(subscribers, "a", "b", "c", "d");
        assertThat(lost.sum()).isEqualTo(2);
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "t lost 2");
        deliver(subscribers, "e");
        tasks.runAll();
        assertThat(recorder.events).endsWith("t lost 2", "e");
    }

    @Test
    void queueIsBoundedByBytes() {
        Subscribers subscribers = recorded(GossipConfigs.queue(100, 10));
        deliver(subscribers, "12345", "67890", "x");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("12345", "67890", "t lost 1");
        deliver(subscribers, "1234567890");
        tasks.runAll();
        assertThat(recorder.events).endsWith("1234567890");
        assertThat(lost.sum()).isEqualTo(1);
    }

    @Test
    void lagIsReportedInPlaceOfTheLostBroadcasts() {
        Subscribers subscribers = subscribers(GossipConfigs.queue(2, 1_000));
        List<String> more = new ArrayList<>(List.of("d", "e"));
        // The queue has one place again when the first call runs: d takes it, and e is lost as c was.
        subscribers.subscribe("t", new GossipListener() {
            @Override
            public void onBroadcast(Broadcast broadcast) {
                recorder.onBroadcast(broadcast);
                more.forEach(payload -> deliver(subscribers, payload));
                more.clear();
            }

            @Override
            public void onLagged(Lagged lagged) {
                recorder.onLagged(lagged);
            }
        });
        deliver(subscribers, "a", "b", "c");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "t lost 1", "d", "t lost 1");
        assertThat(lost.sum()).isEqualTo(2);
    }

    @Test
    void listenerThatThrowsGetsTheNextBroadcast() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        subscribers.subscribe("t", broadcast -> {
            recorder.onBroadcast(broadcast);
            switch (PlumtreeFixture.text(broadcast.payload())) {
                case "exception" -> throw new IllegalStateException("from the test");
                case "error" -> throw new AssertionError("from the test");
                case "undeclared" -> undeclared(new IOException("from the test"));
                default -> {}
            }
        });
        deliver(subscribers, "exception", "error", "undeclared", "fine");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("exception", "error", "undeclared", "fine");
    }

    /** As code of languages that know no checked exceptions. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void undeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @Test
    void listenerThatThrowsInOnLaggedGetsTheNextBroadcast() {
        Subscribers subscribers = subscribers(GossipConfigs.queue(1, 1_000));
        subscribers.subscribe("t", new GossipListener() {
            @Override
            public void onBroadcast(Broadcast broadcast) {
                recorder.onBroadcast(broadcast);
            }

            @Override
            public void onLagged(Lagged lagged) {
                throw new AssertionError("from the test");
            }
        });
        deliver(subscribers, "a", "lost");
        tasks.runAll();
        deliver(subscribers, "b");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b");
    }

    @Test
    void closeStopsAtOnceAndOthersContinue() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        RecordingListener closing = new RecordingListener();
        Subscription subscription = subscribers.subscribe("t", closing);
        subscribers.subscribe("t", recorder);
        deliver(subscribers, "a");
        subscription.close();
        subscription.close();
        deliver(subscribers, "b");
        tasks.runAll();
        assertThat(closing.events).isEmpty();
        assertThat(recorder.events).containsExactly("a", "b");
    }

    @Test
    void closedSubscriberGetsNoLagReport() {
        Subscribers subscribers = subscribers(GossipConfigs.queue(1, 1_000));
        Subscription subscription = subscribers.subscribe("t", recorder);
        deliver(subscribers, "a", "lost");
        subscription.close();
        tasks.runAll();
        assertThat(recorder.events).isEmpty();
    }

    @Test
    void listenerMayCloseItsOwnSubscription() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        List<Subscription> own = new ArrayList<>();
        own.add(subscribers.subscribe("t", broadcast -> {
            recorder.onBroadcast(broadcast);
            own.get(0).close();
        }));
        deliver(subscribers, "a", "b");
        tasks.runAll();
        deliver(subscribers, "c");
        assertThat(tasks.waiting).isEmpty();
        assertThat(recorder.events).containsExactly("a");
    }

    @Test
    void listenerThatUnsubscribesInOnLaggedGetsNothingMore() {
        Subscribers subscribers = subscribers(GossipConfigs.queue(2, 1_000));
        List<Subscription> own = new ArrayList<>();
        own.add(subscribers.subscribe("t", new GossipListener() {
            @Override
            public void onBroadcast(Broadcast broadcast) {
                recorder.onBroadcast(broadcast);
                if (recorder.events.size() == 1) {
                    deliver(subscribers, "after the loss");
                }
            }

            @Override
            public void onLagged(Lagged lagged) {
                recorder.onLagged(lagged);
                own.get(0).close();
            }
        }));
        deliver(subscribers, "a", "b", "lost");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "b", "t lost 1");
    }

    @Test
    @Tag("long")
    void subscriberThatRacesWithTheLastUnsubscribeGetsAll() throws InterruptedException {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        for (int round = 0; round < 2_000; round++) {
            Subscription last = subscribers.subscribe("t", NO_OP_LISTENER);
            CountDownLatch together = new CountDownLatch(1);
            Thread leaver = new Thread(() -> {
                together.countDown();
                last.close();
            });
            leaver.start();
            together.await();
            Subscription next = subscribers.subscribe("t", recorder);
            leaver.join();
            deliver(subscribers, "round " + round);
            tasks.runAll();
            assertThat(recorder.events).last().isEqualTo("round " + round);
            next.close();
        }
    }

    @Test
    void topicsOfTheClusterAndEmptyOnesAreRefused() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        for (String topic : List.of("", "barrel_p2p:roster")) {
            assertThatIllegalArgumentException().isThrownBy(() -> subscribers.subscribe(topic, NO_OP_LISTENER));
        }
    }
}
