package io.barrel.p2p.spring.boot.listener;

import io.barrel.p2p.spring.boot.internal.method.PayloadReflectiveProcessor;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Marks a {@code void} method of any bean as a listener to the broadcasts of a topic, including those of this node. The
 * method is called for one broadcast at a time, on a thread of the node.
 *
 * <p>Its parameters are any of {@link io.barrel.p2p.gossip.Broadcast}, {@code byte[]}, {@link java.nio.ByteBuffer},
 * {@link String} (the payload as UTF-8), {@link io.barrel.p2p.wire.NodeId} (the publisher), and at most one of another
 * type, to which the {@link PayloadConverter} converts the payload: by default from JSON, with the application's
 * {@code JsonMapper}.
 *
 * <p>A method whose only parameter is {@link io.barrel.p2p.gossip.Lagged} is called instead when another listener of
 * the same bean and topic was too slow and missed broadcasts.
 *
 * <p>If a payload cannot be converted or violates a parameter's constraints, such as {@code @Valid}, or if the listener
 * throws, this is logged and the next broadcast is delivered. Constraints are checked where the application has a
 * Jakarta validator. If a method cannot be a listener, startup fails: {@link InvalidMethodException}.
 *
 * <p>The method may have any visibility, but must not be private if the bean is a proxy. Aspects apply unless the
 * method is final or static; a static method draws no warning. A lazy bean is created by its first broadcast, and a
 * prototype for each one; request- and session-scoped beans cannot listen. Spring's {@code @Validated} in place of
 * {@code @Valid} selects validation groups. The log names the violated field and constraint, never the value.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(PayloadReflectiveProcessor.class)
public @interface P2pListener {

    /** Alias for {@link #topic}. */
    @AliasFor("topic")
    String value() default "";

    /** The exact topic, without wildcards; {@code ${…}} and {@code #{…}} are resolved at start-up. */
    @AliasFor("value")
    String topic() default "";
}
