package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The steps of every {@link Row}. A row calls {@link #absentOn}, provokes its problem as a user could, and then calls
 * {@link #begins} and {@link #endsAfter}.
 */
@Tag("long")
@Tag("extended")
abstract class ProblemRows {

    /** Several polls of the checks, which must not log the problem again. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    VirtualCluster cluster;

    private ProblemCode code;
    private Instance observed;
    private @Nullable String subject;
    private String subjectPattern = "(:.+)?";
    private String advice;
    private int earlierLines;
    private boolean ended;

    @RegisterExtension
    final AfterTestExecutionCallback completeness =
            test -> assertThat(ended || test.getExecutionException().isPresent())
                    .as("the row has taken all steps")
                    .isTrue();

    @BeforeEach
    void createCluster(@TempDir Path directory, TestInfo test) {
        code = test.getTestMethod().orElseThrow().getAnnotation(Row.class).value();
        cluster = new VirtualCluster(directory);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    /** Lets the cluster settle, checks that the instance does not have the problem, and observes it from now on. */
    final void absentOn(Instance instance) {
        observed = instance;
        cluster.advance(SETTLING);
        assertThat(listed()).as("the endpoint at first").isEmpty();
        assertThat(observed.metered(code)).as("the meter at first").isZero();
        assertThat(logged(true)).as("the log at first").isEmpty();
    }

    /**
     * Waits for the log, which must report it without anybody asking, and compares it with the meter and the endpoint.
     *
     * @param severity {@code error}, {@code warning} or {@code advice}
     * @param about the subject; null for the node
     * @return the cause
     */
    final String begins(String severity, @Nullable String about) {
        subject = about;
        subjectPattern = about == null ? "" : Pattern.quote(":" + about);
        cluster.await(code.id() + " is logged", () -> !logged(true).isEmpty());
        cluster.advance(SETTLING);
        double metered = observed.metered(code);
        List<JsonNode> listed = listed();
        assertThat(listed).as("the endpoint").filteredOn(this::hasSubject).hasSize(1);
        assertThat(metered).as("the meter").isEqualTo(severity.equals("advice") ? 0 : listed.size());
        JsonNode entry = listed.stream().filter(this::hasSubject).findFirst().orElseThrow();
        advice = entry.required("action").asString();
        assertThat(entry.required("severity").asString()).isEqualTo(severity);
        assertThat(logged(true))
                .as("the lines of its beginning")
                .singleElement()
                .satisfies(line -> {
                    if (severity.equals("advice")) {
                        assertThat(line.level()).isEqualTo(Level.INFO);
                    } else if (line.isAlarm()) {
                        assertThat(line.level()).isEqualTo(severity.equals("error") ? Level.ERROR : Level.WARN);
                    } else {
                        assertThat(cluster.log.alarms())
                                .as("the warning of the event itself")
                                .isNotEmpty();
                    }
                    assertThat(line.text()).contains(advice);
                });
        assertThat(logged(false)).as("the lines of its end, before the fix").isEmpty();
        return entry.required("cause").asString();
    }

    /**
     * Applies a fix and waits until the problem has ended for good. If the fix restarts the observed instance, the new
     * process has no end to log, and must not report the problem.
     *
     * @param named the words by which the problem's text names this fix
     */
    final void endsAfter(String named, ThrowingCallable fix) {
        assertThat(advice).as("the fix that the problem names").contains(named);
        BarrelP2p node = observed.node();
        earlierLines = cluster.log.lines().size();
        assertThatCode(fix).doesNotThrowAnyException();
        boolean restarted = !observed.node().equals(node);
        cluster.await(
                code.id() + " has ended", () -> (restarted || !logged(false).isEmpty()) && observed.metered(code) == 0);
        assertThat(logged(false)).as("the lines of its end").hasSizeLessThan(2);
        // Until its end, a problem that counts events may have logged a higher count.
        earlierLines = restarted ? earlierLines : cluster.log.lines().size();
        cluster.advance(Duration.ofMinutes(2));
        assertThat(observed.metered(code)).as("the meter after the fix").isZero();
        assertThat(listed()).as("the endpoint after the fix").isEmpty();
        assertThat(logged(true)).as("the lines of a new beginning").isEmpty();
        ended = true;
    }

    /** Waits for a problem whose subject the node makes up, and returns that. */
    final String generatedSubject() {
        cluster.await(code.id() + " is logged", () -> !logged(true).isEmpty());
        return listed().get(0).required("name").asString();
    }

    private List<JsonNode> listed() {
        return observed.problems().stream()
                .filter(entry -> entry.required("code").asString().equals(code.id()))
                .toList();
    }

    private boolean hasSubject(JsonNode entry) {
        return Objects.equals(entry.path("name").stringValue(null), subject);
    }

    private List<LogCapture.Line> logged(boolean beginning) {
        Pattern key = Pattern.compile("(Problem|Advice) " + code.id() + subjectPattern + "(: | has ended)");
        return cluster.log.lines().stream()
                .skip(earlierLines)
                .filter(line -> line.source().isEmpty() || line.source().equals(observed.name))
                .filter(line -> line.text().endsWith(" has ended") != beginning
                        && key.matcher(line.text()).lookingAt())
                .toList();
    }
}
