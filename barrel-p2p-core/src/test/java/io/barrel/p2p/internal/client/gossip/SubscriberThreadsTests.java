package io.barrel.p2p.internal.client.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.testsupport.LogCapture;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** How listeners share threads, and what happens when they get none. */
class SubscriberThreadsTests extends SubscribersFixture {

    @Test
    void rejectedTaskCountsAsLossAndLaterDeliveriesWorkAgain() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        tasks.refuses = true;
        deliver(subscribers, "a", "b");
        assertThat(lost.sum()).isEqualTo(2);
        tasks.refuses = false;
        deliver(subscribers, "c");
        tasks.runAll();
        assertThat(recorder.events).containsExactly("t lost 2", "c");
    }

    @Test
    void rejectionBetweenTwoSlicesCountsWhatWaited() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        for (int i = 0; i < 70; i++) {
            deliver(subscribers, "b" + i);
        }
        tasks.refuses = true;
        tasks.runOne();
        assertThat(recorder.events).hasSize(64);
        assertThat(lost.sum()).isEqualTo(6);
        tasks.refuses = false;
        deliver(subscribers, "c");
        tasks.runAll();
        assertThat(recorder.events).hasSize(66).endsWith("t lost 6", "c");
    }

    @Test
    void sliceOf64LetsOthersRun() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        for (int i = 0; i < 100; i++) {
            deliver(subscribers, "b" + i);
        }
        tasks.execute(() -> recorder.events.add("another"));
        tasks.runAll();
        assertThat(recorder.events).hasSize(101).contains("b99").element(64).isEqualTo("another");
    }

    @Test
    void listenerThatTakesLongLetsOthersRunAfterEachCall() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        subscribers.subscribe("t", broadcast -> {
            recorder.onBroadcast(broadcast);
            now += 100;
        });
        deliver(subscribers, "a", "b");
        tasks.execute(() -> recorder.events.add("another"));
        tasks.runAll();
        assertThat(recorder.events).containsExactly("a", "another", "b");
    }

    @Test
    void slowListenerIsLoggedWhileBroadcastsWaitAndOnceAMinute() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        try (LogCapture log = new LogCapture("io.barrel.p2p.gossip.Subscriber")) {
            subscribers.subscribe("t", broadcast -> {
                if (log.warnings().isEmpty()) {
                    deliver(subscribers, "b", "c");
                    now += Subscriber.WARN_AFTER_MILLIS - 1;
                    deliver(subscribers, "d");
                    assertThat(log.warnings()).isEmpty();
                    now++;
                    deliver(subscribers, "e", "f");
                    assertThat(log.warnings())
                            .containsExactly(
                                    "A listener to t is slow: 3 broadcasts are queued for it, the oldest for 1000 ms");
                    now += Subscriber.WARN_INTERVAL_MILLIS;
                    deliver(subscribers, "g");
                }
            });
            deliver(subscribers, "a");
            tasks.runAll();
            assertThat(log.warnings()).hasSize(2);
        }
    }

    @Test
    void listenerWithoutAThreadIsLoggedWithTheProperty() {
        Subscribers subscribers = recorded(GossipConfig.DEFAULT);
        try (LogCapture log = new LogCapture("io.barrel.p2p.gossip.Subscriber")) {
            deliver(subscribers, "a");
            now += Subscriber.WARN_AFTER_MILLIS;
            deliver(subscribers, "b");
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .contains("No thread is free for a listener to t: 1 broadcasts", "gossip.listener-threads");
        }
    }

    /** The end of a topic's last subscription and its next one at the same moment, often enough to meet. */
    @Test
    void listenerResumesAfterTheRestartThatFollowsOutOfMemory() {
        AtomicBoolean exhausted = new AtomicBoolean();
        LongSupplier clock = () -> {
            if (exhausted.getAndSet(false)) {
                throw new OutOfMemoryError("of the test");
            }
            return now;
        };
        Subscribers subscribers =
                new Subscribers(GossipConfig.DEFAULT, lost, clock, memory, new FailureReporter(new Problems(() -> 0)));
        subscribers.runOn(tasks);
        subscribers.subscribe("t", recorder);
        deliver(subscribers, "a");
        exhausted.set(true);
        assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(tasks::runAll);

        subscribers.runOn(tasks);
        tasks.runAll();

        assertThat(recorder.events).containsExactly("a");
    }

    @Test
    void topicWithManyListenersGetsNoMoreTurnsThanAnother() {
        Subscribers subscribers = subscribers(GossipConfig.DEFAULT);
        for (String topic : List.of("t", "t", "t", "other")) {
            subscribers.subscribe(topic, broadcast -> recorder.events.add(topic));
        }
        deliver(subscribers, "a");
        deliver(subscribers, broadcast("other", "x"));

        tasks.runAll();

        assertThat(recorder.events).containsExactly("t", "other", "t", "t");
    }
}
