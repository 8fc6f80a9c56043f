package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/**
 * Reads the attributes of a {@link P2pScheduled} or {@link ReminderListener} method. Options are built after each
 * attribute, so that the exception for a wrong value names that attribute and the method.
 */
record TaskAttributes(AnnotatedMethod method) {

    private static final String A_SECOND = "Set a time of at least a second, such as 10m.";

    JobOptions options(P2pScheduled annotation) {
        JobOptions.Builder options = JobOptions.builder()
                .missed(annotation.missed())
                .guarantee(annotation.guarantee())
                .backoff(backoff(annotation.backoff()));
        ifSet(
                "timeout",
                annotation.timeout(),
                A_SECOND,
                text -> options.timeout(duration(text)).build());
        ifSet(
                "initialDelay",
                annotation.initialDelay(),
                "Set a time of at most a day, such as 30s.",
                text -> options.initialDelay(duration(text)).build());
        ifSet(
                "notLaterThan",
                annotation.notLaterThan(),
                A_SECOND,
                text -> options.notLaterThan(duration(text)).build());
        return checked(
                "number of attempts",
                Integer.toString(annotation.attempts()),
                "Set a number from 1 to " + JobOptions.MAX_ATTEMPTS + ".",
                options.attempts(annotation.attempts())::build);
    }

    HandlerOptions options(ReminderListener annotation) {
        HandlerOptions.Builder options = HandlerOptions.builder().backoff(backoff(annotation.backoff()));
        ifSet(
                "timeout",
                annotation.timeout(),
                A_SECOND,
                text -> options.timeout(duration(text)).build());
        ifSet(
                "concurrency",
                annotation.concurrency(),
                "Set a whole number of at least 1.",
                text -> options.concurrency(Integer.parseInt(text)).build());
        return options.build();
    }

    private RetryBackoff backoff(P2pBackoff annotation) {
        String remedy = "Set times such as 30s, with a maxDelay from the delay to 7d, and a multiplier of at least 1.";
        RetryBackoff.Builder backoff = RetryBackoff.builder();
        ifSet("delay", annotation.delay(), remedy, text -> backoff.delay(duration(text)));
        ifSet("multiplier", annotation.multiplier(), remedy, text -> backoff.multiplier(Double.parseDouble(text)));
        ifSet("maxDelay", annotation.maxDelay(), remedy, text -> backoff.maxDelay(duration(text)));
        try {
            return backoff.build();
        } catch (IllegalArgumentException e) {
            throw method.invalid("has a backoff whose " + e.getMessage(), remedy, e);
        }
    }

    private void ifSet(String what, String attribute, String remedy, Consumer<String> set) {
        String text = text(what, attribute);
        if (!text.isEmpty()) {
            checked(what, text, remedy, () -> {
                set.accept(text);
                return text;
            });
        }
    }

    /** An attribute with its placeholders resolved; empty if it is not set. */
    String text(String what, String attribute) {
        String remedy = "Set the property, or correct the expression.";
        return attribute.isEmpty()
                ? attribute
                : method.resolve(what, attribute, resolved -> {}, remedy).trim();
    }

    /** Reads the text of an attribute. */
    <T> T checked(String what, String text, String remedy, Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            throw method.invalid("has the " + what + " '" + text + "': " + e.getMessage(), remedy, e);
        }
    }

    static Duration duration(String text) {
        return DurationFormatterUtils.detectAndParse(text, DurationFormat.Unit.MILLIS);
    }
}
