package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;

/** Reads how often Spring's scheduler calls a method. */
final class ScheduledInterval {

    private static final Logger logger = LoggerFactory.getLogger(ScheduledInterval.class);

    private ScheduledInterval() {}

    /** The shortest time between two ticks of its {@code @Scheduled} annotations; null if none repeats. */
    static @Nullable Duration of(AnnotatedMethod method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method.method(), Scheduled.class, Schedules.class)
                .stream()
                .map(scheduled -> of(method, scheduled))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private static @Nullable Duration of(AnnotatedMethod method, Scheduled scheduled) {
        long fixed = Math.max(scheduled.fixedDelay(), scheduled.fixedRate());
        if (fixed >= 0) {
            return Duration.ofMillis(scheduled.timeUnit().toMillis(fixed));
        }
        try {
            String text = resolve(method, scheduled.fixedDelayString() + scheduled.fixedRateString());
            if (!text.isEmpty()) {
                return DurationFormatterUtils.detectAndParse(
                        text,
                        DurationFormat.Unit.fromChronoUnit(scheduled.timeUnit().toChronoUnit()));
            }
            String cron = resolve(method, scheduled.cron());
            return cron.isEmpty() || cron.equals(Scheduled.CRON_DISABLED) ? null : of(CronExpression.parse(cron));
        } catch (IllegalArgumentException | InvalidMethodException e) {
            // If scheduling is enabled, Spring refuses the annotation with a message of its own.
            logger.atDebug().setCause(e).log("The interval of {} cannot be read", method.name());
            return null;
        }
    }

    private static String resolve(AnnotatedMethod method, String text) {
        return text.isEmpty() ? text : method.resolve("schedule", text, resolved -> {}, "Set the property.");
    }

    /** The time between two ticks, counted from any day. */
    private static @Nullable Duration of(CronExpression cron) {
        LocalDateTime first = cron.next(LocalDateTime.of(2024, 1, 1, 0, 0));
        LocalDateTime second = first == null ? null : cron.next(first);
        return first == null || second == null ? null : Duration.between(first, second);
    }
}
