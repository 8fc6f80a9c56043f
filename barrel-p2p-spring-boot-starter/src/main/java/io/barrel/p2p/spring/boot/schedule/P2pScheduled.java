package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Missed;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Schedules a method of a bean. Each time, it runs on one of the nodes that have the bean. {@code @EnableScheduling} is
 * not needed.
 *
 * <p>Set either {@link #cron} with a {@link #zone}, {@link #fixedRate} or {@link #fixedDelay}. The method must return
 * {@code void}, and may take an {@link io.barrel.p2p.schedule.Occurrence}. It is called on a thread for jobs, and may
 * block for as long as the work takes. If it throws, it is retried with backoff. If its node dies, another node calls
 * it again. If the annotation cannot work on a method, the application does not start, and an
 * {@link io.barrel.p2p.spring.boot.method.InvalidMethodException} says why.
 *
 * <p>{@code ${…}} and {@code #{…}} in attributes are resolved at start-up. Durations are written as {@code 15m},
 * {@code PT15M}, or a number of milliseconds.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface P2pScheduled {

    /** The name of the job, the same on all nodes: 1 to 160 bytes without control characters. */
    String name();

    /**
     * A cron expression as in {@code @Scheduled}: second, minute, hour, day of month, month and day of week, or a macro
     * such as {@code @daily}. {@code -} turns the job off on this node. A job that was turned off on all nodes does not
     * catch up on the ticks of that time.
     *
     * <p>At a daylight saving time change, an expression with {@code *} as hour follows elapsed time. Any other
     * expression runs once for each of its local times: if the time occurs twice, the first time; if it is skipped, at
     * the first moment after the gap.
     */
    String cron() default "";

    /**
     * The time zone of {@link #cron}, such as {@code Europe/Berlin} or {@code UTC}. Required with a cron expression,
     * because nodes may have different default zones.
     */
    String zone() default "";

    /**
     * The time between two runs, at least a second. {@code 15m} runs at each full quarter of an hour, no matter when
     * the nodes were started.
     */
    String fixedRate() default "";

    /**
     * The time from the end of one run to the start of the next, on whichever node, at least a second. The first run of
     * a new job starts immediately; a restart does not cause a run. Cannot be combined with {@link #missed} and
     * {@link #notLaterThan}.
     */
    String fixedDelay() default "";

    /** How long a node waits after its start before it runs the job, at most a day. Other nodes run it meanwhile. */
    String initialDelay() default "";

    /**
     * How long an attempt may take, at least a second; no limit if empty. Then its thread is interrupted, and it counts
     * as failed. If it has not ended 10 s later, other nodes may run the job concurrently with it.
     */
    String timeout() default "";

    /** What happens to runs that no node could start in time. */
    Missed missed() default Missed.ONCE;

    /** How long after its time a run may still start, at least a second; no limit if empty. */
    String notLaterThan() default "";

    /**
     * Whether the method runs in a transaction that also records its occurrence in the table {@code p2p_run}. Then what
     * it writes to the application's database commits at most once for each occurrence: a second run, after a crash or
     * in a network partition, does not call the method and counts as a success. Any exception, an interrupt or a
     * timeout rolls the transaction back. Effects outside this transaction may still happen twice.
     *
     * <p>Needs {@code barrel.p2p.jdbc.enabled=true}. Cannot be combined with {@link #fixedDelay}, whose times differ
     * between the sides of a network partition. A {@code @Transactional} method joins the transaction, which gets its
     * isolation level and timeout. The tries of {@code @Retryable} would all share it, so that annotation draws a
     * warning: use {@link #attempts} and {@link #backoff} instead.
     */
    boolean exactlyOnce() default false;

    /**
     * The maximum number of attempts for a run whose method fails, 1 to 1,000. Even with 1, a run whose node dies or
     * goes silent runs again.
     */
    int attempts() default 10;

    /** The delays between attempts. Later runs wait for them. */
    P2pBackoff backoff() default @P2pBackoff;

    /**
     * With {@link Guarantee#EXCLUSIVE}, runs never overlap, even in a network partition: a node runs the method only
     * while it holds the job's lease, and interrupts it if the lease ends. A run that ignores its {@link #timeout}
     * keeps the lease. An occurrence may still run twice in a row, as after a crash. Needs
     * {@code barrel.p2p.jdbc.enabled=true} or a {@link io.barrel.p2p.leader.LeaseArbiter} bean.
     */
    Guarantee guarantee() default Guarantee.BEST_EFFORT;
}
