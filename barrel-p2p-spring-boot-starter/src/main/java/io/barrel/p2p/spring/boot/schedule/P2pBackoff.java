package io.barrel.p2p.spring.boot.schedule;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The exponential backoff between the attempts of a {@link P2pScheduled} or {@link ReminderListener} method. The
 * attributes are named as those of Spring's {@code @Retryable}. {@code ${…}} and {@code #{…}} are resolved at start-up,
 * and durations are written as {@code 15m}, {@code PT15M}, or a number of milliseconds.
 *
 * @see io.barrel.p2p.schedule.RetryBackoff
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface P2pBackoff {

    /** The time from the first failure to the first retry; a second if empty. Over 10 min needs {@link #maxDelay}. */
    String delay() default "";

    /** The factor by which the delay grows with each further failure, at least 1; 2 if empty. */
    String multiplier() default "";

    /**
     * The longest delay, at most 7 days. If empty, the delay stops growing at 10 min, or earlier at the time between
     * two ticks unless all missed ticks run.
     */
    String maxDelay() default "";
}
