package io.barrel.p2p.spring.boot.internal.endpoint;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Something that an operator should look at.
 *
 * @param code its kind, for programs
 * @param severity {@code error} or {@code warning}
 * @param section the section of the endpoint that shows its subject
 * @param name the entry in that section; null if the subject is this node
 * @param cause what is wrong, in sentences; cut to {@value #MAX_CAUSE} characters
 * @param action what to do, in sentences
 */
public record Problem(
        String code,
        String severity,
        String section,
        @Nullable String name,
        String cause,
        String action) {

    /** How long a state that every start or hand-over passes through may last before it is a problem. They take a second or two. */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    public static final String ERROR = "error";
    public static final String WARNING = "warning";

    private static final int MAX_CAUSE = 1000;

    public Problem {
        cause = LogSafeText.of(cause, MAX_CAUSE);
    }

    /** Work is not done, or data are at risk. */
    public static Problem error(String code, String section, @Nullable String name, String cause, String action) {
        return new Problem(code, ERROR, section, name, cause, action);
    }

    /** It may pass by itself, or be intended. */
    public static Problem warning(String code, String section, @Nullable String name, String cause, String action) {
        return new Problem(code, WARNING, section, name, cause, action);
    }

    /** Such as {@code 1 reminder} or {@code 2 reminders}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
