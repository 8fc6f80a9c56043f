package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.leader.Guarantee;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * Runs a method of a bean only on the leader of an election. On other nodes, a call returns at once. Each node that has
 * the bean takes part in the election. While there is no leader, such as after start-up or during a failover, a call
 * {@linkplain #maxWait waits} for the election.
 *
 * <p>Only calls through the Spring proxy are checked: those of {@code @Scheduled}, {@code @EventListener} and
 * {@code @Async} methods, and those from other beans. Self-invocation is not. With {@code @Transactional}, no
 * transaction begins on a node that is not the leader.
 *
 * <p>With {@code @Retryable} or {@code @ConcurrencyLimit}, the leadership is checked again before each try and after
 * the wait for a turn. If it has ended, the call returns as on other nodes, and the failure of an earlier try is
 * logged. With {@code @Async}, the leadership is checked on the thread that runs the method.
 *
 * <p>The node may lose the leadership while the method runs. Check {@link CurrentLeadership#get} between the steps of
 * long work, or have the thread {@linkplain #interrupt interrupted}. If the node stops while the method runs, the
 * method may finish first, within {@code barrel.p2p.claim.stop-timeout}.
 *
 * <p>The method must return {@code void}, an {@link java.util.Optional} or a
 * {@link java.util.concurrent.CompletableFuture}, which is empty on nodes that are not the leader. If the annotation
 * cannot work on a method, the application does not start, and an
 * {@link io.barrel.p2p.spring.boot.method.InvalidMethodException} says why.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

    /** Alias for {@link #election}. */
    @AliasFor("election")
    String value() default "";

    /**
     * The name of the election. Methods with the same election run on the same node. {@code ${…}} and {@code #{…}} are
     * resolved at start-up. If there is a bean of type {@link io.barrel.p2p.leader.Candidacy} for this election, its
     * options apply.
     */
    @AliasFor("value")
    String election() default "";

    /** Whether the thread is interrupted if the node loses the leadership while the method runs. */
    boolean interrupt() default false;

    /**
     * With {@link Guarantee#EXCLUSIVE}, the leader also needs a lease, so the election never has two leaders, and none
     * while the arbiter is down. If one method asks for it, it applies to the whole election. A call that has started
     * continues when the lease expires, unless it is {@linkplain #interrupt interrupted} or checks its leadership.
     * Needs {@code barrel.p2p.jdbc.enabled=true} or a {@link io.barrel.p2p.leader.LeaseArbiter} bean.
     */
    Guarantee guarantee() default Guarantee.BEST_EFFORT;

    /**
     * Allows this annotation on a method with {@code @Scheduled(cron = …)}. After a crash of the leader, there is no
     * leader for some seconds, and a run that is due in that time is skipped.
     */
    boolean mayMissTicks() default false;

    /**
     * How long calls wait for a leader, such as {@code "2m"}; from {@code "0s"} to a day. The time is counted from the
     * start of the node or the loss of the last leader. After it, calls are skipped at once, with a warning, until a
     * leader is elected. A call before the node has started, as from {@code @PostConstruct}, is skipped with a warning
     * too.
     *
     * <p>By default it is {@code barrel.p2p.claim.arrival-timeout} plus 10 s, or with the database
     * {@code barrel.p2p.lease.duration} plus 10 s if that is longer. A method that {@code @Scheduled} calls more often
     * than that does not wait: its next tick is due soon anyway. {@code ${…}} and {@code #{…}} are resolved at
     * start-up.
     */
    String maxWait() default "";
}
