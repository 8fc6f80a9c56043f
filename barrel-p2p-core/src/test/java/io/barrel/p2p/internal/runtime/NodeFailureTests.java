package io.barrel.p2p.internal.runtime;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.ByzantineRuntime;
import io.barrel.p2p.LocalNode;
import io.barrel.p2p.LocalNodesTest;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.runtime.engine.SpringTestNode;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node in whose own work an unexpected error occurs. */
@Tag("long")
@Tag("extended")
class NodeFailureTests extends LocalNodesTest {

    private final ByzantineRuntime runtime = new ByzantineRuntime();
    private final FailingClock clock = new FailingClock();
    private final LinkageError missing = new NoClassDefFoundError("com/example/Gone");

    @SuppressWarnings("NullAway.Init")
    @AutoClose
    private BarrelP2p node;

    @ParameterizedTest
    @ValueSource(strings = {"loop", "jobs", "events", "disk", "discovery"})
    void linkageErrorStopsTheNodePermanently(String thread) {
        start(UnaryOperator.identity());

        runtime.on(thread, this::lackClass);

        NodeFailure failure = awaitPermanentFailure();
        assertThat(failure.cause()).isSameAs(missing);
        assertThat(failure.problem()).contains("com.example.Gone is not on the class path");
        assertThat(node.gossip().publish("news", ByteBuffer.allocate(1)))
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withMessageContainingAll("stopped because of an error", "com/example/Gone");
    }

    @Test
    void failedNodeGivesUpItsLeadershipAndFailsWhatIsPending() {
        start(UnaryOperator.identity());
        Candidacy own = node.leaders().campaign("boss");
        await().atMost(AWAIT_TIMEOUT).until(() -> own.leadership().isPresent());
        LocalNode other = startOther();
        Candidacy next = other.p2p.leaders().campaign("boss");
        AtomicBoolean called = new AtomicBoolean();
        other.p2p.messaging().handle("never", message -> {
            called.set(true);
            return new CompletableFuture<>();
        });
        CompletionStage<ByteBuffer> pending =
                node.messaging().request(other.name, "never", ByteBuffer.allocate(1), Map.of(), Duration.ofMinutes(5));
        await().atMost(AWAIT_TIMEOUT).untilTrue(called);

        runtime.onLoop(this::lackClass);

        awaitPermanentFailure();
        assertThat(own.leadership()).isEmpty();
        assertThat(pending.toCompletableFuture().handle((reply, failure) -> failure != null))
                .succeedsWithin(AWAIT_TIMEOUT)
                .isEqualTo(true);
        await().atMost(AWAIT_TIMEOUT).until(() -> next.leadership().isPresent());
    }

    @Test
    void defectRestartsTheNodeUntilItHasDoneSoTooOften() {
        start(UnaryOperator.identity());
        IllegalStateException defect = new IllegalStateException("of the test");
        Runnable failing = () -> {
            throw defect;
        };
        for (int i = 0; i < RestartLimit.MAX_RESTARTS; i++) {
            long before = incarnation();
            runtime.onLoop(failing);
            awaitRestart(before);
        }

        runtime.onLoop(failing);

        assertThat(awaitPermanentFailure().cause()).isSameAs(defect);
        node.start();
        assertThat(node.failure()).isEmpty();
    }

    @Test
    void defectInAStepOfATimerRestartsTheNode() {
        start(UnaryOperator.identity());
        long before = incarnation();

        clock.failOnceBelow("NodeTimers");

        awaitRestart(before);
    }

    @Test
    void defectInAStepForAMessageOfAPeerLosesOnlyThatMessage() {
        start(UnaryOperator.identity());
        LocalNode other = startOther();
        long before = incarnation();

        clock.failOnceBelow("InboundHandler");

        await().atMost(AWAIT_TIMEOUT).until(clock::hasFailed);
        assertThat(other.p2p.neighbours(NodeId.of("failing@test"), AWAIT_TIMEOUT))
                .succeedsWithin(AWAIT_TIMEOUT);
        assertUndisturbed(before);
    }

    @Test
    void linkageErrorsOfTheApplicationLeaveTheNodeRunning() {
        AtomicInteger lookUps = new AtomicInteger();
        start(builder -> builder.with(SpringTestNode.INSTANCE).discovery(List.of(new DiscoveryBackend() {
            @Override
            public String name() {
                return "broken";
            }

            @Override
            public List<Contact> contacts() {
                lookUps.incrementAndGet();
                throw missing;
            }
        })));
        long before = incarnation();
        AtomicInteger changes = new AtomicInteger();
        AtomicInteger plans = new AtomicInteger();
        ReplicatedMap<String, String> map = node.maps().map("prices", MapFormat.TEXT, MapFormat.TEXT);
        map.listen((key, value) -> {
            changes.incrementAndGet();
            throw missing;
        });
        node.schedules()
                .schedule(
                        "job",
                        new Recurrence() {
                            @Override
                            public String text() {
                                return "broken";
                            }

                            @Override
                            public Instant after(Instant time) {
                                plans.incrementAndGet();
                                throw missing;
                            }
                        },
                        occurrence -> {});
        startOther();

        map.put("a", "1");
        map.put("b", "2");

        await().atMost(AWAIT_TIMEOUT).until(() -> changes.get() == 2 && plans.get() > 0 && lookUps.get() > 0);
        assertUndisturbed(before);
    }

    private void lackClass() {
        throw missing;
    }

    private void start(UnaryOperator<BarrelP2pConfig.Builder> adjust) {
        runtime.clock = clock;
        node = BarrelP2p.create(
                adjust.apply(PatientNodes.builder()
                                .nodeName(NodeId.of("failing@test"))
                                .membership(LocalNode.QUICK)
                                .dataDir(base.resolve("failing")))
                        .build(),
                runtime);
        node.start();
    }

    private LocalNode startOther() {
        String contact = node.node().orElseThrow().self().address().toString();
        LocalNode other = start("other", builder -> builder.contactNodes(List.of(contact)));
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> node.roster().member(other.name).isPresent());
        return other;
    }

    private long incarnation() {
        return node.node().orElseThrow().incarnation();
    }

    private void awaitRestart(long before) {
        await().atMost(AWAIT_TIMEOUT)
                .until(() ->
                        node.node().filter(info -> info.incarnation() > before).isPresent()
                                && node.failure().isEmpty());
    }

    private NodeFailure awaitPermanentFailure() {
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> node.node().isEmpty()
                        && node.failure().filter(NodeFailure::isPermanent).isPresent());
        return node.failure().orElseThrow();
    }

    private void assertUndisturbed(long before) {
        assertThat(node.failure()).isEmpty();
        assertThat(incarnation()).isEqualTo(before);
    }

    /** Makes a step of the state machines fail, which read the time. */
    private static final class FailingClock extends Clock {

        private final AtomicBoolean armed = new AtomicBoolean();
        private volatile String caller = "";

        void failOnceBelow(String className) {
            caller = className;
            armed.set(true);
        }

        boolean hasFailed() {
            return !armed.get();
        }

        @Override
        public Instant instant() {
            if (armed.get() && isBelow("NodeMachine") && isBelow(caller) && armed.getAndSet(false)) {
                throw new IllegalStateException("of the test");
            }
            return Instant.now();
        }

        private static boolean isBelow(String className) {
            return Stream.of(Thread.currentThread().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().endsWith("." + className));
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
