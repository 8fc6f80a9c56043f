package io.barrel.p2p.spring.boot.messaging;

import io.barrel.p2p.spring.boot.internal.method.PayloadReflectiveProcessor;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Marks a method of a bean as the handler of messages to an address of this node. An application has one handler for
 * each address. The method is called on a thread of the node and may block. Messages from one sender are handled one at
 * a time, unless {@link #ordered} is false; messages from different senders are handled concurrently.
 *
 * <p>Its parameters are any of {@link io.barrel.p2p.messaging.Message}, {@code byte[]}, {@link java.nio.ByteBuffer},
 * {@link String} (the payload as UTF-8), {@link io.barrel.p2p.wire.NodeId} (the sender), and at most one of another
 * type, to which the {@link PayloadConverter} converts the payload: by default from JSON, with the application's
 * {@code JsonMapper}.
 *
 * <p>The return value is the reply: {@code byte[]}, {@link java.nio.ByteBuffer} and {@link String} are sent unchanged,
 * other types as the {@link PayloadWriter} writes them, by default as JSON; {@code void} is an empty reply. If the
 * method returns a {@link java.util.concurrent.CompletionStage} of one of these, the reply is sent when it completes,
 * and the next message of the sender may be handled before that.
 *
 * <p>Constraints of parameters, such as {@code @Valid}, are checked where the application has a Jakarta validator. If a
 * payload violates them or cannot be converted, or if the method throws, this is logged, and a request fails at its
 * sender with {@link io.barrel.p2p.messaging.MessagingFailure#REMOTE_ERROR}. If a method cannot be a handler, the
 * application does not start: {@link InvalidMethodException}.
 *
 * <p>The rules of {@link io.barrel.p2p.spring.boot.listener.P2pListener} for visibility, aspects and bean scopes apply.
 * With {@code @Async}, the method must return {@code void} or a {@code CompletableFuture}. Do not modify a returned
 * array or buffer.
 *
 * <p>A handler may wait for a nested request that calls back, so a second message of the same sender can be handled
 * while the first one waits. The callback is queued instead if its sender has more than 1 MB of unhandled messages for
 * that address. Endless mutual recursion fails with the error {@code endless}.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective(PayloadReflectiveProcessor.class)
public @interface P2pHandler {

    /** Alias for {@link #address}. */
    @AliasFor("address")
    String value() default "";

    /** The address; {@code ${…}} and {@code #{…}} are resolved at start-up. */
    @AliasFor("value")
    String address() default "";

    /**
     * Whether the messages of one sender are handled one at a time, in the order in which they were sent. If false,
     * they are handled concurrently and in any order, on as many threads as
     * {@code barrel.p2p.messaging.handler-threads} allows.
     */
    boolean ordered() default true;
}
