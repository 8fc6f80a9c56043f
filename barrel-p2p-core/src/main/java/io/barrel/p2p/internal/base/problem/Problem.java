package io.barrel.p2p.internal.base.problem;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that an operator should look at. Code and subject identify it; the rest may change while it lasts.
 *
 * @param subject what it is about, such as a job or a member; null for this node
 * @param cause what is wrong, in sentences; cut to {@value #MAX_TEXT} characters
 * @param fix what to do, in sentences; cut likewise
 * @param failure logged with its stack trace
 * @param quiet whether it is logged at info level; quiet advice is not logged
 * @param keys further keys of its log lines
 */
public record Problem(
        ProblemCode code,
        Severity severity,
        @Nullable String subject,
        String cause,
        String fix,
        @Nullable Throwable failure,
        boolean quiet,
        Map<String, Object> keys) {

    /** How long a state that every start or hand-over passes through may last before it is a problem. */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private static final int MAX_TEXT = 1000;

    /** The worst first. */
    public enum Severity {
        /** Work is not done, or data is at risk. */
        ERROR,
        /** It may pass by itself, or be intended. */
        WARNING,
        /** Listed apart from the problems, logged at info level, and not counted. */
        ADVICE;

        /** The severity as users see it. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Key(ProblemCode code, @Nullable String subject) {

        /** Reads {@code code} or {@code code:subject}; empty if the code is unknown. */
        static Optional<Key> parse(String text) {
            String[] parts = text.split(":", 2);
            return Stream.of(ProblemCode.values())
                    .filter(code -> code.id().equalsIgnoreCase(parts[0].strip().replace('-', '_')))
                    .findAny()
                    .map(code -> new Key(code, parts.length == 1 ? null : parts[1].strip()));
        }
    }

    /** Makes the texts safe to log, and ends the cause with a full stop, which a quoted exception lacks. */
    public Problem {
        cause = LogSafeText.of(isSentence(cause) ? cause : cause.stripTrailing() + ".", MAX_TEXT);
        fix = LogSafeText.of(fix, MAX_TEXT);
    }

    private static boolean isSentence(String text) {
        String stripped = text.stripTrailing();
        return stripped.isEmpty() || ".!?…".indexOf(stripped.charAt(stripped.length() - 1)) >= 0;
    }

    /** This problem, with a stack trace for the log. */
    public Problem causedBy(@Nullable Throwable thrown) {
        return new Problem(code, severity, subject, cause, fix, thrown, quiet, keys);
    }

    /** This problem, logged at info level, because each event behind it has a warning of its own. */
    public Problem alreadyLogged() {
        return new Problem(code, severity, subject, cause, fix, failure, true, keys);
    }

    /** This problem as advice that is not logged, because it does no harm yet. */
    public Problem dormant() {
        return new Problem(code, Severity.ADVICE, subject, cause, fix, failure, true, keys);
    }

    /** This problem, with further keys in its log lines. */
    public Problem withKeys(Map<String, Object> values) {
        return new Problem(code, severity, subject, cause, fix, failure, quiet, values);
    }

    Key key() {
        return new Key(code, subject);
    }

    boolean isAdvice() {
        return severity == Severity.ADVICE;
    }

    boolean isDormant() {
        return isAdvice() && quiet;
    }

    boolean isWorseThan(Problem other) {
        return severity == other.severity ? other.quiet && !quiet : severity.compareTo(other.severity) < 0;
    }

    /** Such as {@code 1 reminder}, {@code 2 reminders} or {@code 2 entries}. */
    public static String count(long number, String noun) {
        return number + " " + (number == 1 ? noun : noun.replaceFirst("ry$", "rie") + "s");
    }
}
