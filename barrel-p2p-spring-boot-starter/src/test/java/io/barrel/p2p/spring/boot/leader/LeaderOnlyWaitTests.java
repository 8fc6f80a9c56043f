package io.barrel.p2p.spring.boot.leader;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** Calls while nobody leads. The elections are those of nodes in virtual time; the test makes the scheduler's calls. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class LeaderOnlyWaitTests {

    private static final String ELECTION = "chores";
    private static final Duration BOUND = Duration.ofSeconds(30);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.builder(3).seed(1).inMemory();

    private final List<String> ran = new CopyOnWriteArrayList<>();

    private LeaderElection leaders(int node) {
        return cluster.node(node).p2p().leaders();
    }

    private ApplicationContextRunner application(int node) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pCapabilitiesAutoConfiguration.class,
                        P2pLeaderOnlyAutoConfiguration.class))
                .withBean(BarrelP2p.class, () -> new MockNode().node)
                .withBean(LeaderElection.class, () -> leaders(node))
                .withBean(Chores.class, () -> new Chores(what -> ran.add(what + " on " + node)));
    }

    /** An application whose election is never decided. */
    private ApplicationContextRunner withTooFewCandidates() {
        CandidacyOptions two = CandidacyOptions.builder().minimumCandidates(2).build();
        return application(0).withBean(Candidacy.class, () -> leaders(0).campaign(ELECTION, two));
    }

    private void runThree(Consumer<List<Chores>> test) {
        application(0)
                .run(a -> application(1)
                        .run(b -> application(2)
                                .run(c -> test.accept(List.of(
                                        a.getBean(Chores.class), b.getBean(Chores.class), c.getBean(Chores.class))))));
    }

    /** Calls on a thread of its own, and returns when the call waits or has ended. */
    private static Thread begin(Runnable call) {
        Thread thread = new Thread(call);
        thread.start();
        await().atMost(AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
        return thread;
    }

    private static void awaitEnd(Thread thread) {
        await().atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !thread.isAlive());
    }

    private static List<String> warnings(CapturedOutput output) {
        return output.getAll()
                .lines()
                .filter(line -> line.contains("WARN") && line.contains("@LeaderOnly"))
                .toList();
    }

    @Test
    void loneNodeWaitsForItsArrivalTimeoutAndRunsTheCall(CapturedOutput output) {
        cluster.partition(cluster.node(0));
        application(0).run(context -> context.getBean(Chores.class).daily());

        assertThat(ran).containsExactly("daily on 0");
        assertThat(cluster.now()).isBetween(Duration.ofSeconds(20), BOUND);
        assertThat(warnings(output)).isEmpty();
    }

    @Test
    void callWaitsForALongLeaseOfTheScope() {
        LeaseConfig lease = LeaseConfig.builder()
                .arbiter(mock(LeaseArbiter.class))
                .withDatabase(true)
                .duration(Duration.ofMinutes(1))
                .build();
        withTooFewCandidates()
                .withBean(
                        BarrelP2pConfig.class,
                        () -> BarrelP2pConfig.builder().with(lease).build())
                .run(context -> context.getBean(Chores.class).daily());

        assertThat(cluster.now()).isBetween(Duration.ofSeconds(70), Duration.ofSeconds(75));
    }

    @Test
    void oneOfThreeNodesThatCallAtOnceRunsIt(CapturedOutput output) {
        runThree(nodes -> {
            List<Thread> calls = nodes.stream().map(node -> begin(node::once)).toList();
            cluster.advance(Duration.ofSeconds(10));
            calls.forEach(LeaderOnlyWaitTests::awaitEnd);
        });

        assertThat(ran).hasSize(1);
        assertThat(warnings(output)).isEmpty();
    }

    /** For one of the values the winner calls first, for another one last. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void oneOfThreeNodesRunsItWhicheverCallsFirst(int firstNode) {
        runThree(nodes -> {
            for (int i = 0; i < 3; i++) {
                nodes.get((firstNode + i) % 3).once();
            }
        });

        assertThat(ran).hasSize(1);
    }

    @Test
    void callDuringAFailoverRunsOnTheNextLeaderHoweverLongTheNodesHaveRun() {
        runThree(nodes -> {
            cluster.advance(Duration.ofMinutes(2));
            int leader = leaders(0).isLeader(ELECTION) ? 0 : leaders(1).isLeader(ELECTION) ? 1 : 2;
            int next = (leader + 1) % 3;
            int other = (leader + 2) % 3;
            cluster.crash(cluster.node(leader));
            cluster.await(
                    () -> leaders(next).leader(ELECTION).isEmpty()
                            && leaders(other).leader(ELECTION).isEmpty(),
                    AWAIT_TIMEOUT);

            nodes.get(next).once();
            nodes.get(other).once();
        });

        assertThat(ran).hasSize(1);
    }

    @Test
    void callsWaitOnceForAnElectionThatIsNotDecidedAndEachMethodWarnsOnce(CapturedOutput output) {
        withTooFewCandidates().run(context -> {
            for (int i = 0; i < 100; i++) {
                context.getBean(Chores.class).daily();
                context.getBean(Chores.class).once();
            }
        });

        assertThat(ran).isEmpty();
        assertThat(cluster.now()).isBetween(BOUND, BOUND.plusSeconds(1));
        assertThat(warnings(output)).hasSize(2);
        assertThat(warnings(output).get(0))
                .contains("Chores.daily in the election chores was skipped", "Only 1 of the 2", "Start more nodes");
    }

    @Test
    void frequentMethodsNeverWaitAndWarnOnlyAfterTheBound(CapturedOutput output) {
        withTooFewCandidates().withPropertyValues("app.rate=5s").run(context -> {
            Chores chores = context.getBean(Chores.class);
            Runnable tick = () -> {
                chores.everySecond();
                chores.byProperty();
                chores.byCron();
            };
            tick.run();
            assertThat(cluster.now()).isZero();
            assertThat(warnings(output)).isEmpty();

            cluster.advance(BOUND);
            tick.run();
            tick.run();
            assertThat(cluster.now()).isEqualTo(BOUND);
            assertThat(warnings(output)).hasSize(3);
        });
    }

    @Test
    void boundFollowsTheArrivalTimeoutAndMaxWait(CapturedOutput output) {
        withTooFewCandidates()
                .withPropertyValues("barrel.p2p.claim.arrival-timeout=50s", "app.wait=2m")
                .run(context -> {
                    context.getBean(Chores.class).never();
                    assertThat(cluster.now()).isZero();
                    context.getBean(Chores.class).once();
                    assertThat(cluster.now()).isBetween(Duration.ofSeconds(60), Duration.ofSeconds(61));
                    context.getBean(Chores.class).patient();
                    assertThat(cluster.now()).isBetween(Duration.ofSeconds(120), Duration.ofSeconds(121));
                });

        assertThat(warnings(output)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-1s", "2d"})
    void invalidMaxWaitFailsTheStart(String wait) {
        application(0)
                .withPropertyValues("app.wait=" + wait)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("has the maxWait"));
    }

    @Test
    void stopEndsACallThatWaits(CapturedOutput output) {
        withTooFewCandidates().run(context -> {
            Thread call = begin(context.getBean(Chores.class)::daily);
            context.getSourceApplicationContext().stop();
            awaitEnd(call);
        });

        assertThat(ran).isEmpty();
        assertThat(warnings(output)).singleElement().asString().contains("the application stopped");
    }

    @Test
    void interruptEndsACallThatWaitsAndStaysSet(CapturedOutput output) {
        withTooFewCandidates().run(context -> {
            Thread call = begin(() -> {
                context.getBean(Chores.class).daily();
                ran.add("interrupted: " + Thread.currentThread().isInterrupted());
            });
            call.interrupt();
            awaitEnd(call);
        });

        assertThat(ran).containsExactly("interrupted: true");
        assertThat(warnings(output)).singleElement().asString().contains("was interrupted");
    }

    @Test
    void callBeforeTheNodeStartsIsSkippedAtOnceWithAdvice(CapturedOutput output) {
        application(0).withBean(Early.class).run(context -> assertThat(context).hasNotFailed());

        assertThat(ran).isEmpty();
        assertThat(cluster.now()).isZero();
        assertThat(warnings(output)).singleElement().asString().contains("Chores.once", "ApplicationReadyEvent");
    }

    @Test
    void callWhileTheNodeDoesNotRunIsSkippedAtOnceWithAdvice(CapturedOutput output) {
        cluster.stop(cluster.node(0));
        application(0).run(context -> context.getBean(Chores.class).once());

        assertThat(warnings(output)).singleElement().asString().contains("the node is not running");
    }

    static class Chores {

        private final Consumer<String> ran;

        Chores(Consumer<String> ran) {
            this.ran = ran;
        }

        @LeaderOnly(ELECTION)
        void once() {
            ran.accept("once");
        }

        @LeaderOnly(ELECTION)
        @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
        void daily() {
            ran.accept("daily");
        }

        @LeaderOnly(ELECTION)
        @Scheduled(fixedRate = 1_000)
        void everySecond() {}

        @LeaderOnly(ELECTION)
        @Scheduled(fixedDelayString = "${app.rate:1h}")
        void byProperty() {}

        @LeaderOnly(value = ELECTION, mayMissTicks = true)
        @Scheduled(cron = "*/2 * * * * *")
        void byCron() {}

        @LeaderOnly(value = ELECTION, maxWait = "0s")
        void never() {}

        @LeaderOnly(value = ELECTION, maxWait = "${app.wait:1s}")
        @Scheduled(fixedRate = 1_000)
        void patient() {}
    }

    static class Early {

        private final Chores chores;

        Early(Chores chores) {
            this.chores = chores;
        }

        @PostConstruct
        void prepare() {
            chores.once();
        }
    }
}
