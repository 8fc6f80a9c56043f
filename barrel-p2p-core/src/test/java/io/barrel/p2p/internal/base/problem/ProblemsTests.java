package io.barrel.p2p.internal.base.problem;

import static io.barrel.p2p.internal.base.problem.ProblemCode.CHECK_FAILED;
import static io.barrel.p2p.internal.base.problem.ProblemCode.JOB_FAILING;
import static io.barrel.p2p.internal.base.problem.ProblemCode.JOB_UNATTENDED;
import static io.barrel.p2p.internal.base.problem.ProblemCode.NODE_STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.barrel.testsupport.LogCapture;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The model of problems, judged by its log and its meter. */
class ProblemsTests {

    private static final Problem WARNING = JOB_FAILING.warning("a", "Cause.", "Fix.");
    private static final Problem ERROR = JOB_FAILING.error("a", "Cause.", "Fix.");
    private static final String BEGUN = "WARN Problem job_failing:a: Cause. Fix.";
    private static final String ENDED = "INFO Problem job_failing:a has ended";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.barrel.p2p.Problems");

    @AutoClose
    private final LogCapture log = new LogCapture(logger.getName());

    private final List<Problem> found = new ArrayList<>();
    private long now;
    private Problems problems = new Problems(() -> now);

    @BeforeEach
    void start() {
        logger.setLevel(Level.INFO);
        problems.setRunning(true);
    }

    @AfterEach
    void stop() {
        logger.setLevel(null);
    }

    private List<String> lines() {
        return log.events().stream()
                .map(line -> line.getLevel() + " " + line.getFormattedMessage())
                .toList();
    }

    private void pollAfter(long seconds) {
        now += seconds * 1_000;
        problems.poll();
    }

    private double metered() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        problems.bindTo(registry);
        return registry.get("barrel.p2p.problems").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    @Test
    void beginningEscalationAndEndAreLoggedOnce() {
        problems.setNode("n@h");
        Stream.of(WARNING.causedBy(new IllegalStateException("why")), WARNING, ERROR, WARNING, ERROR)
                .forEach(problems::raise);
        problems.clear(JOB_FAILING, "a");
        problems.clear(JOB_FAILING, "a");

        assertThat(lines()).containsExactly(BEGUN, BEGUN.replace("WARN", "ERROR"), ENDED);
        assertThat(log.events().get(0).getThrowableProxy().getMessage()).isEqualTo("why");
        assertThat(log.events())
                .allSatisfy(line -> assertThat(line.getKeyValuePairs())
                        .extracting(pair -> pair.key + "=" + pair.value)
                        .containsExactly("code=job_failing", "node=n@h", "subject=a"));
    }

    @Test
    void causeThatEndsInAnExceptionGetsAFullStopBeforeTheFix() {
        problems.raise(JOB_FAILING
                .warning("a", "It failed: java.io.IOException: full", "Fix.")
                .alreadyLogged());

        assertThat(lines()).containsExactly("INFO Problem job_failing:a: It failed: java.io.IOException: full. Fix.");
    }

    @Test
    void gracePeriodBeginsAnewAfterAGap() {
        problems.check(Duration.ofSeconds(10), () -> now == 9_000 ? Stream.empty() : Stream.of(WARNING));
        LongStream.of(0, 9, 1, 9).forEach(this::pollAfter);
        assertThat(lines()).isEmpty();

        pollAfter(1);
        assertThat(lines()).containsExactly(BEGUN);
    }

    @Test
    void problemThatIsFoundDuringAPollOutlastsThatPoll() {
        problems.check(found::stream);
        problems.check(() -> {
            if (now == 0) {
                // As another thread does, after the first check has found nothing.
                found.add(WARNING);
                problems.found(WARNING);
            }
            return Stream.empty();
        });

        pollAfter(0);
        pollAfter(3);
        assertThat(lines()).containsExactly(BEGUN);

        found.clear();
        pollAfter(3);
        assertThat(lines()).containsExactly(BEGUN, ENDED);
    }

    @Test
    void problemLastsWhileAnyOfItsSourcesHasIt() {
        found.add(WARNING);
        problems.check(found::stream);
        problems.check(() -> now == 0 ? Stream.of(WARNING) : Stream.empty());
        problems.raise(WARNING);
        pollAfter(0);
        problems.clear(JOB_FAILING, "a");
        pollAfter(1);
        assertThat(lines()).containsExactly(BEGUN);

        found.clear();
        pollAfter(1);
        assertThat(lines()).containsExactly(BEGUN, ENDED);
    }

    @Test
    void checkThatThrowsKeepsItsProblemsAndIsOneItself() {
        problems.check(() -> {
            if (now == 1_000) {
                throw new IllegalStateException();
            }
            return Stream.of(WARNING);
        });
        pollAfter(0);
        pollAfter(1);
        assertThat(problems.snapshot()).extracting(Problem::code).containsExactly(CHECK_FAILED, JOB_FAILING);

        pollAfter(1);
        assertThat(problems.snapshot()).containsExactly(WARNING);
    }

    @Test
    @Tag("long")
    void checkThatHangsBlocksNoOtherCaller() {
        Semaphore gate = new Semaphore(0);
        problems.check(() -> {
            gate.acquireUninterruptibly();
            return Stream.empty();
        });
        CompletableFuture<Void> poll = CompletableFuture.runAsync(problems::poll);
        await().until(gate::hasQueuedThreads);

        problems.raise(WARNING);
        assertThat(problems.current()).containsExactly(WARNING);
        gate.release();
        poll.join();
    }

    @Test
    void burstIsLoggedAtOnceAndLaterWithItsCount() {
        for (int i = 0; i < 10_000; i++) {
            problems.record(JOB_FAILING, "a", count -> JOB_FAILING.warning("a", count + ".", "Fix."));
        }
        LongStream.of(59, 1, 239).forEach(this::pollAfter);
        assertThat(metered()).isOne();

        pollAfter(1);
        assertThat(lines()).containsExactly(BEGUN.replace("Cause", "1"), BEGUN.replace("Cause", "10000"), ENDED);
    }

    @Test
    void flappingIsLimitedAndWhatLastsIsLoggedLater() {
        for (int i = 0; i < 1_000; i++) {
            problems.clear(JOB_FAILING, "a");
            problems.raise(WARNING);
        }
        assertThat(lines()).hasSize(20).endsWith(ENDED);

        pollAfter(60);
        assertThat(lines()).hasSize(21).endsWith(BEGUN);
    }

    @Test
    void manySubjectsAreBoundedAndDisplaceNoOtherCode() {
        for (int i = 0; i < 5_000; i++) {
            problems.raise(JOB_UNATTENDED.warning("line\n" + i, "", ""));
        }
        problems.raise(WARNING);

        assertThat(metered()).isEqualTo(1_001);
        assertThat(lines()).hasSize(11).endsWith(BEGUN).noneMatch(line -> line.contains("\n"));
    }

    @Test
    void acknowledgementHidesNoOtherSubject() {
        problems = new Problems(() -> now, List.of(" job_failing:shop:b", "JOB-UNATTENDED", "of_a_later_release"));
        assertThat(lines()).singleElement().asString().contains("WARN", "of_a_later_release");
        log.events().clear();

        Stream.of(JOB_FAILING.error("shop:b", "", ""), JOB_UNATTENDED.warning("c", "", ""), WARNING)
                .forEach(problems::raise);

        assertThat(problems.acknowledged()).extracting(Problem::subject).containsExactly("shop:b", "c");
        assertThat(metered()).isOne();
        assertThat(lines()).filteredOn(line -> !line.startsWith("INFO")).containsExactly(BEGUN);
    }

    @Test
    void restartLogsNothingAndForgetsTheFormerRun() {
        Problems run = problems.beginRun();
        run.raise(WARNING);
        run.check(() -> Stream.of(ERROR));
        problems.check(found::stream);
        problems.setRunning(false);
        run.endRun();
        found.add(NODE_STOPPED.warning(null, "", ""));
        assertThat(problems.current()).isEqualTo(found);

        found.clear();
        problems.setRunning(true);
        assertThat(metered()).isZero();
        pollAfter(3);
        assertThat(lines()).containsExactly(BEGUN);
    }
}
