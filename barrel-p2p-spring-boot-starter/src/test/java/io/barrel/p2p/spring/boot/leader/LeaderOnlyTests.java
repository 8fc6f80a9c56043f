package io.barrel.p2p.spring.boot.leader;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

class LeaderOnlyTests {

    private final MockNode mock = new MockNode();
    private final FakeElections elections = new FakeElections();
    private final PlatformTransactionManager transactions = mock();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pCapabilitiesAutoConfiguration.class,
                    P2pLeaderOnlyAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node)
            .withBean(LeaderElection.class, () -> elections)
            .withBean(PlatformTransactionManager.class, () -> transactions)
            .withPropertyValues("app.election=rollup");

    @Test
    void methodRunsOnlyWhereItsNodeLeads() {
        runner.withBean(Reports.class).run(context -> {
            Reports reports = context.getBean(Reports.class);
            assertThat(elections.candidacies).containsOnlyKeys("rollup");
            reports.write();
            assertThat(reports.count()).isEmpty();
            assertThat(reports.later()).isCompletedWithValue(null);
            assertThat(reports.ran()).isEmpty();

            Leadership leadership = elections.lead("rollup");
            reports.write();
            assertThat(reports.count()).contains(1);
            assertThat(reports.later()).isCompletedWithValue(2);
            assertThat(reports.ran()).containsOnly(leadership);

            elections.lose("rollup");
            reports.write();
            assertThat(reports.ran()).hasSize(1);
        });
        assertThat(elections.candidacies).isEmpty();
    }

    @Test
    void leadershipIsThatOfTheInnermostMethodAndOfNoOtherThread() {
        runner.withBean(Outer.class).withBean(Inner.class).run(context -> {
            Leadership outer = elections.lead("outer");
            Leadership inner = elections.lead("inner");
            assertThat(context.getBean(Outer.class).leaderships()).contains(List.of(outer, inner, outer));
            assertThatIllegalStateException().isThrownBy(CurrentLeadership::get).withMessageContaining("@LeaderOnly");
        });
    }

    @Test
    void lossOfLeadershipInterruptsMethodsThatOptIn() {
        runner.withBean(LongWork.class).run(context -> {
            elections.lead("long");
            LongWork work = context.getBean(LongWork.class);
            CompletableFuture<Boolean> interrupted = CompletableFuture.supplyAsync(() -> {
                work.sleep();
                return Thread.currentThread().isInterrupted();
            });
            assertThat(work.begun().await(20, TimeUnit.SECONDS)).isTrue();
            elections.lose("long");
            assertThat(interrupted).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(false);
            assertThat(work.interrupted()).isTrue();
        });
    }

    @Test
    void interruptOutlastsANestedMethodAndEndsWithTheOutermost() {
        runner.withBean(LongWork.class).run(context -> {
            elections.lead("long");
            LongWork work = context.getBean(LongWork.class);
            Runnable nested = () -> assertThat(work.isInterruptedAfter(() -> elections.lose("long")))
                    .contains(true);

            Optional<Boolean> outer = work.isInterruptedAfter(nested);

            assertThat(Thread.interrupted()).isFalse();
            assertThat(outer).contains(true);
        });
    }

    /** No transaction where it does not run, and the leadership on the thread of @Async. */
    @Test
    void worksTogetherWithOtherSpringAdvice() {
        runner.withUserConfiguration(Everything.class).withBean(Combined.class).run(context -> {
            Combined combined = context.getBean(Combined.class);
            context.publishEvent("nobody");
            combined.transactional();
            combined.async().toCompletableFuture().join();
            assertThat(combined.ran()).isEmpty();
            verify(transactions, never()).getTransaction(any());

            elections.lead("all");
            combined.transactional();
            verify(transactions).getTransaction(any());
            context.publishEvent("somebody");
            combined.async().toCompletableFuture().join();
            await().atMost(AWAIT_TIMEOUT).until(() -> combined.ran().contains("scheduled"));
            assertThat(combined.ran())
                    .contains("transactional", "somebody", "async")
                    .doesNotContain("nobody");
        });
    }

    @Test
    void callThatRunsEndsBeforeTheNodeLeavesAndNoneBegins() {
        runner.withBean(Reports.class).run(context -> {
            elections.lead("rollup");
            Reports reports = context.getBean(Reports.class);
            LeaderOnlyExecutor work = context.getBean(LeaderOnlyExecutor.class);
            CountDownLatch go = new CountDownLatch(1);
            CompletableFuture<Void> running = CompletableFuture.runAsync(() -> reports.run(go));
            await().atMost(AWAIT_TIMEOUT).until(() -> !reports.ran().isEmpty());

            CompletionStage<Void> finished = work.finish();
            assertThat(finished.toCompletableFuture()).isNotDone();
            reports.write();
            assertThat(reports.ran()).hasSize(1);
            go.countDown();
            assertThat(running).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(finished).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(reports.ran()).as("what it calls itself").hasSize(2);

            context.getSourceApplicationContext().stop();
            context.getSourceApplicationContext().start();
            elections.lead("rollup");
            reports.write();
            assertThat(reports.ran()).hasSize(3);
        });
    }

    @Test
    void stoppingNodeLeavesEachElectionWhenItsCallsHaveEnded() {
        runner.withBean(Reports.class).withPropertyValues("app.election=feed").run(context -> {
            elections.lead("rollup");
            elections.lead("feed");
            Reports reports = context.getBean(Reports.class);
            CountDownLatch go = new CountDownLatch(1);
            CompletableFuture<Void> running = CompletableFuture.runAsync(() -> reports.run(go));
            await().atMost(AWAIT_TIMEOUT).until(() -> !reports.ran().isEmpty());

            CompletionStage<Void> finished =
                    context.getBean(LeaderOnlyExecutor.class).finish();
            Set<String> duringTheCall = Set.copyOf(elections.candidacies.keySet());
            go.countDown();

            assertThat(duringTheCall).containsExactly("rollup");
            assertThat(running).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(finished).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(elections.candidacies).isEmpty();
        });
    }

    @Test
    void stoppingNodeKeepsTheCandidacyOfTheApplicationForItsOtherWork() {
        runner.withBean(Reports.class)
                .withBean(Candidacy.class, () -> elections.campaign("rollup"))
                .run(context -> {
                    assertThat(context.getBean(LeaderOnlyExecutor.class).finish())
                            .isCompleted();
                    assertThat(elections.candidacies).containsOnlyKeys("rollup");
                });
    }

    @Test
    void candidacyOfTheApplicationHasItsOptions() {
        CandidacyOptions eager = CandidacyOptions.builder().priority(1).build();
        runner.withBean(Reports.class)
                .withBean(Candidacy.class, () -> elections.campaign("rollup", eager))
                .run(context -> {
                    elections.lead("rollup");
                    context.getBean(Reports.class).write();
                    assertThat(context.getBean(Reports.class).ran()).hasSize(1);
                });
    }

    static class Reports {

        private final List<Leadership> ran = new CopyOnWriteArrayList<>();

        @Autowired
        @Lazy
        private Reports self;

        List<Leadership> ran() {
            return ran;
        }

        @LeaderOnly("${app.election}")
        void write() {
            ran.add(CurrentLeadership.get());
        }

        @LeaderOnly("rollup")
        Optional<Integer> count() {
            return Optional.of(ran.size());
        }

        @LeaderOnly("rollup")
        CompletableFuture<Integer> later() {
            return CompletableFuture.completedFuture(ran.size() + 1);
        }

        @LeaderOnly("rollup")
        void run(CountDownLatch until) {
            ran.add(CurrentLeadership.get());
            try {
                until.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            self.write();
        }
    }

    static class Outer {

        private final Inner inner;

        Outer(Inner inner) {
            this.inner = inner;
        }

        @LeaderOnly("outer")
        Optional<List<Leadership>> leaderships() {
            Leadership before = CurrentLeadership.get();
            return Optional.of(List.of(before, inner.leadership().orElseThrow(), CurrentLeadership.get()));
        }
    }

    static class Inner {

        @LeaderOnly("inner")
        Optional<Leadership> leadership() {
            return Optional.of(CurrentLeadership.get());
        }
    }

    static class LongWork {

        private final CountDownLatch begun = new CountDownLatch(1);
        private volatile boolean interrupted;

        CountDownLatch begun() {
            return begun;
        }

        boolean interrupted() {
            return interrupted;
        }

        @LeaderOnly(value = "long", interrupt = true)
        Optional<Boolean> isInterruptedAfter(Runnable step) {
            step.run();
            return Optional.of(Thread.currentThread().isInterrupted());
        }

        @LeaderOnly(value = "long", interrupt = true)
        void sleep() {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted = true;
                Thread.currentThread().interrupt();
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableScheduling
    @EnableTransactionManagement
    static class Everything {}

    static class Combined {

        private final List<String> ran = new CopyOnWriteArrayList<>();

        List<String> ran() {
            return ran;
        }

        @LeaderOnly("all")
        @Transactional
        public void transactional() {
            ran.add("transactional");
        }

        @LeaderOnly("all")
        @EventListener
        void on(String event) {
            ran.add(event);
        }

        @Async
        @LeaderOnly("all")
        CompletableFuture<Void> async() {
            CurrentLeadership.get();
            ran.add("async");
            return CompletableFuture.completedFuture(null);
        }

        @LeaderOnly("all")
        @Scheduled(fixedRate = 10)
        void scheduled() {
            ran.add("scheduled");
        }
    }
}
