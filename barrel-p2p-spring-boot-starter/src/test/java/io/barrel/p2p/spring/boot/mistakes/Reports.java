package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.actuate.P2pHealthIndicator;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;

/** What the user is told during a trial: the warnings and errors in the log, and the host's problems. */
final class Reports {

    private static final Duration BLOCKED_AFTER = Duration.ofSeconds(30);

    private final Pair pair;
    private final Problems problems;
    private final int earlierLines;
    private final Set<String> earlierProblems;

    Reports(Pair pair) {
        this.pair = pair;
        this.problems = pair.host.node().problems();
        this.earlierLines = pair.log.events().size();
        this.earlierProblems = problems.current().stream().map(Reports::text).collect(Collectors.toSet());
    }

    /** Each as a text, with its keys and its exception. */
    Stream<String> all() {
        return Stream.concat(
                pair.log.events().stream()
                        .skip(earlierLines)
                        .filter(line -> line.getLevel().isGreaterOrEqual(Level.WARN))
                        .map(Reports::text),
                problems.current().stream().map(Reports::text).filter(text -> !earlierProblems.contains(text)));
    }

    private static String text(ILoggingEvent line) {
        return line.getFormattedMessage()
                + line.getKeyValuePairs()
                + ThrowableProxyUtil.asString(line.getThrowableProxy());
    }

    private static String text(Problem problem) {
        Throwable failure = problem.failure();
        String text = problem.code().id() + " " + problem.subject() + " " + problem.cause();
        try {
            return failure == null ? text : text + ThrowableProxyUtil.asString(new ThrowableProxy(failure));
        } catch (RuntimeException | StackOverflowError unprintable) {
            return text;
        }
    }

    /** Asserts that a hanging call is reported, with the health unchanged, until it is released. */
    void assertBlockedUntil(Runnable release, String subject, Problem.Severity severity) {
        pair.await("listener_blocked is reported").untilAsserted(() -> {
            problems.skip(BLOCKED_AFTER);
            assertThat(blocked())
                    .filteredOn(problem -> subject.equals(problem.subject()))
                    .singleElement()
                    .satisfies(problem -> {
                        assertThat(problem.severity()).isEqualTo(severity);
                        assertThat(problem.cause()).contains("Gate.pass");
                    });
        });
        ApplicationContext context = pair.host.context;
        assertThat(context.getBean(P2pHealthIndicator.class).health().getStatus())
                .isEqualTo(Status.UP);
        assertThat(context.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);

        release.run();
        pair.await("listener_blocked ends")
                .untilAsserted(
                        () -> assertThat(blocked()).extracting(Problem::subject).doesNotContain(subject));
    }

    private List<Problem> blocked() {
        return Stream.concat(problems.current().stream(), problems.advice().stream())
                .filter(problem -> problem.code() == ProblemCode.LISTENER_BLOCKED)
                .toList();
    }
}
