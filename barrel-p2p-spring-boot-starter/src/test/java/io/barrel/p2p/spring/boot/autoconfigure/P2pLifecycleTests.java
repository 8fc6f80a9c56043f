package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.MockNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.InOrder;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerGracefulShutdownLifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

class P2pLifecycleTests {

    private final MockNode mock = new MockNode();
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(P2pAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    @Test
    void nodeLeavesBeforeTheWebServerDrainsAndStopsAfterTheExecutors() {
        int webServer = new WebServerGracefulShutdownLifecycle(mock(WebServer.class)).getPhase();
        int executors = new ThreadPoolTaskExecutor().getPhase();

        assertThat(P2pLeaveLifecycle.PHASE).isGreaterThan(webServer);
        assertThat(webServer).isGreaterThan(executors);
        assertThat(executors).isGreaterThan(P2pEngineLifecycle.PHASE);
    }

    @Test
    void nodeStartsWithTheClassLoaderOfTheContext() {
        ClassLoader application = new ClassLoader(getClass().getClassLoader()) {};
        List<ClassLoader> atStart = new ArrayList<>();
        willAnswer(call -> atStart.add(Thread.currentThread().getContextClassLoader()))
                .given(mock.node)
                .start();

        runner.withInitializer(context -> context.setClassLoader(application))
                .run(context -> assertThat(atStart).containsExactly(application));
    }

    @Test
    void applicationCanStillCallTheClusterBetweenLeavingAndStopping() {
        InOrder order = inOrder(mock.node);
        AtomicBoolean running = new AtomicBoolean();
        SmartLifecycle between = new SmartLifecycle() {
            @Override
            public void start() {}

            @Override
            public void stop() {
                running.set(mock.node.node().isPresent());
                verify(mock.node).leave();
                verify(mock.node, never()).stop(any());
            }

            @Override
            public boolean isRunning() {
                return true;
            }

            @Override
            public int getPhase() {
                return 0x6000_0000;
            }
        };
        runner.withBean("between", SmartLifecycle.class, () -> between)
                .run(context -> assertThat(context).hasNotFailed());

        order.verify(mock.node).start();
        order.verify(mock.node).leave();
        order.verify(mock.node).stop(any());
        assertThat(running).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"30s, PT28S", "10s, PT8S", "1s, PT0.5S", "0s, PT0S"})
    void handOverEndsInTimeToCloseWithinTheShutdownPhase(String phase, Duration handOver) {
        runner.withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=" + phase)
                .run(context -> assertThat(context).hasNotFailed());

        verify(mock.node).stop(handOver);
    }

    @Test
    void contextCanBeStoppedAndStartedAgain() {
        runner.run(context -> {
            context.getSourceApplicationContext().stop();
            assertThat(mock.node.node()).isEmpty();

            context.getSourceApplicationContext().start();
            assertThat(mock.node.node()).isPresent();
            verify(mock.node, times(2)).start();
        });
        verify(mock.node, times(2)).leave();
        verify(mock.node, times(2)).stop(any());
    }

    @Test
    @Tag("long")
    void leavingThatNeverEndsHoldsTheShutdownForASecondOnly() {
        given(mock.node.leave()).willReturn(new CompletableFuture<>());
        P2pLeaveLifecycle lifecycle = started();
        CompletableFuture<Long> called = new CompletableFuture<>();
        long begun = System.nanoTime();

        lifecycle.stop(() -> called.complete(System.nanoTime()));

        assertThat(lifecycle.isRunning()).isFalse();
        assertThat(called)
                .succeedsWithin(Duration.ofSeconds(30))
                .satisfies(
                        end -> assertThat(Duration.ofNanos(end - begun)).isGreaterThanOrEqualTo(Duration.ofSeconds(1)));
    }

    @Test
    void leavingThatFailsDoesNotHoldTheShutdown() {
        given(mock.node.leave()).willReturn(CompletableFuture.failedStage(new IllegalStateException("no loop")));
        AtomicBoolean called = new AtomicBoolean();
        started().stop(() -> called.set(true));
        assertThat(called).isTrue();

        given(mock.node.leave()).willThrow(new IllegalStateException("stopped"));
        AtomicBoolean calledAgain = new AtomicBoolean();
        started().stop(() -> calledAgain.set(true));
        assertThat(calledAgain).isTrue();
    }

    @Test
    void nodeThatIsStoppedAlreadyIsNotLeft() {
        P2pLeaveLifecycle lifecycle = started();
        mock.node.stop();
        AtomicBoolean called = new AtomicBoolean();

        lifecycle.stop(() -> called.set(true));

        assertThat(called).isTrue();
        verify(mock.node, never()).leave();
    }

    @Test
    void singletonWorkEndsBeforeItLeaves() {
        CompletableFuture<Void> underWay = new CompletableFuture<>();
        CompletableFuture<Void> retiring = new CompletableFuture<>();
        work = underWay;
        given(mock.node.retire(any())).willReturn(retiring);
        AtomicBoolean called = new AtomicBoolean();
        mock.node.start();
        new P2pLeaveLifecycle(mock.node, () -> Stream.of(() -> work), Duration.ofHours(1)).stop(() -> called.set(true));

        verify(mock.node, never()).retire(any());
        underWay.complete(null);
        verify(mock.node).retire(any());
        verify(mock.node, never()).leave();
        retiring.complete(null);
        verify(mock.node).leave();
        assertThat(called).isTrue();
    }

    @Test
    @Tag("long")
    void workThatNeverEndsHoldsTheShutdownForItsTimeOnly() {
        work = new CompletableFuture<>();
        given(mock.node.retire(any())).willReturn(new CompletableFuture<>());
        AtomicBoolean called = new AtomicBoolean();

        started().stop(() -> called.set(true));

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilTrue(called);
        InOrder order = inOrder(mock.node);
        order.verify(mock.node).retire(any());
        order.verify(mock.node).leave();
    }

    @Test
    void nodeStopsAfterItsLeaveEvenIfSpringDoesNotWaitForThat() {
        given(mock.node.retire(any())).willAnswer(call -> work);
        work = new CompletableFuture<>();
        runner.run(context -> {
            context.getBean(P2pLeaveLifecycle.class).stop();
            Thread stopping = new Thread(context.getBean(P2pEngineLifecycle.class)::stop);
            stopping.start();
            Awaitility.await().until(() -> stopping.getState() == Thread.State.TIMED_WAITING || !stopping.isAlive());
            work.complete(null);
            stopping.join();

            InOrder order = inOrder(mock.node);
            order.verify(mock.node).leave();
            order.verify(mock.node).stop(any());
        });
    }

    @Test
    void workLeavesTimeToLeaveBeforeTheNextPhase() {
        Duration patience = Duration.ofSeconds(20);

        assertThat(P2pLeaveLifecycle.within(Duration.ofSeconds(30), patience)).isEqualTo(patience);
        assertThat(P2pLeaveLifecycle.within(Duration.ofSeconds(10), patience)).isEqualTo(Duration.ofSeconds(7));
        assertThat(P2pLeaveLifecycle.within(Duration.ofSeconds(1), patience)).isZero();
    }

    private P2pLeaveLifecycle started() {
        mock.node.start();
        P2pLeaveLifecycle lifecycle =
                new P2pLeaveLifecycle(mock.node, () -> Stream.of(() -> work), Duration.ofMillis(100));
        lifecycle.start();
        return lifecycle;
    }
}
