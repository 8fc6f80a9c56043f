package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.spring.boot.internal.method.PayloadReflectiveProcessor;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Marks a method of a bean that handles the reminders of a topic. Each reminder fires on one of the nodes that have the
 * bean. An application has one such method for each topic.
 *
 * <p>Without the outbox, a reminder can fire although its transaction has not committed, if the scheduling process
 * died during the commit. So the method should check that its work is needed.
 *
 * <p>The method must return {@code void}. Its parameters are any of {@link io.barrel.p2p.schedule.Occurrence},
 * {@code byte[]}, {@link java.nio.ByteBuffer}, {@link String} (the payload as UTF-8), and at most one of another type,
 * to which the {@link PayloadConverter} converts the payload: by default from JSON, with the application's
 * {@code JsonMapper}.
 *
 * <p>The method is called on a thread for jobs, and may block for as long as the work takes. If it throws, or the
 * payload cannot be converted, the reminder is retried with backoff. If its node dies, it fires on another node. If the
 * annotation cannot work on a method, the application does not start, and an
 * {@link io.barrel.p2p.spring.boot.method.InvalidMethodException} says why.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(PayloadReflectiveProcessor.class)
public @interface ReminderListener {

    /** Alias for {@link #topic}. */
    @AliasFor("topic")
    String value() default "";

    /** The topic; {@code ${…}} and {@code #{…}} are resolved at start-up. */
    @AliasFor("value")
    String topic() default "";

    /**
     * The time limit for a reminder without a {@linkplain io.barrel.p2p.schedule.Reminder#timeout timeout} of its own,
     * as {@link P2pScheduled#timeout}; none if empty.
     */
    String timeout() default "";

    /**
     * How many reminders of the topic may run at once on each node, at least 1; no limit if empty. Further reminders
     * wait without a thread, and use up no attempt. It adds no threads to {@code barrel.p2p.schedule.threads}.
     * {@code ${…}} and {@code #{…}} are resolved at start-up.
     */
    String concurrency() default "";

    /** The delays between the {@linkplain io.barrel.p2p.schedule.Reminder#attempts attempts} of a reminder. */
    P2pBackoff backoff() default @P2pBackoff;

    /**
     * Whether the method runs in a transaction that also records its occurrence, as {@link P2pScheduled#exactlyOnce}
     * describes. Needs {@code barrel.p2p.jdbc.enabled=true}.
     *
     * <p>A one-shot reminder that is scheduled again with the same name, time and payload is the same occurrence, even
     * after it has fired: the method is not called again. Change one of the three to have it called.
     */
    boolean exactlyOnce() default false;
}
