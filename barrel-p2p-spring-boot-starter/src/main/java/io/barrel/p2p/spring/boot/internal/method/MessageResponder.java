package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/** Calls methods to reply to messages. A failed call is logged, and the reply fails with the same exception. */
public final class MessageResponder {

    /** The empty reply. */
    public static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final Logger logger;

    /** Creates a responder that logs failures to the given logger. */
    public MessageResponder(Logger logger) {
        this.logger = logger;
    }

    /**
     * Calls a method for a message.
     *
     * @param called the object that the method is called for: the message, or what was read from it
     * @param reply writes the method's result as the reply
     * @return completes with the reply, or fails; never null. This method does not throw
     */
    public <M> CompletionStage<ByteBuffer> respond(Message message, BeanMethod<M> method, M called, ReplyWriter reply) {
        return ApplicationCode.call(() -> answer(message, method.name(), method.call(called), reply), failure -> {
            if (failure instanceof PayloadException refusal) {
                return refuse(message, method.name(), refusal);
            }
            Throwable thrown = BeanMethod.thrown(failure);
            failed(message, method.name(), thrown);
            return CompletableFuture.failedStage(thrown);
        });
    }

    private CompletionStage<ByteBuffer> answer(
            Message message, String method, @Nullable Object returned, ReplyWriter reply) {
        Answer answer = new Answer(message, method, reply, new CompletableFuture<>(), MDC.getCopyOfContextMap());
        if (returned instanceof CompletionStage<?> stage) {
            // Not whenComplete, which prints the failure for the stage that it returns.
            stage.handle((value, failure) -> complete(answer, value, failure));
        } else {
            complete(answer, returned, null);
        }
        return answer.result();
    }

    /** Completes the reply in any case, or the sender would wait until its timeout. Returns whether it is a success. */
    private boolean complete(Answer answer, @Nullable Object value, @Nullable Throwable failure) {
        return ApplicationCode.run(
                () -> {
                    if (failure != null) {
                        throw Futures.cause(failure);
                    }
                    answer.result()
                            .complete(
                                    answer.message().wantsReply()
                                            ? answer.reply().of(value)
                                            : EMPTY);
                },
                reason -> {
                    logLater(answer, reason);
                    answer.result().completeExceptionally(reason);
                });
    }

    /**
     * Replies to a message that cannot be read.
     *
     * @param handlerName name of the method or bean that cannot accept it
     */
    public CompletionStage<ByteBuffer> refuse(Message message, String handlerName, PayloadException failure) {
        // The node reports a one-way message, with a rate limit.
        logger.atLevel(message.wantsReply() ? Level.WARN : Level.DEBUG)
                .addKeyValue("address", message.address())
                .addKeyValue("peer", message.from())
                .log(
                        "Refused a message to {} from {} that {} cannot accept: {}",
                        message.address(),
                        message.from(),
                        handlerName,
                        failure.getMessage());
        logger.debug("Why it cannot be accepted", failure);
        return CompletableFuture.failedStage(failure);
    }

    /** Logs with the MDC of the method's call, such as its trace, because this may be another thread. */
    private void logLater(Answer answer, Throwable failure) {
        Map<String, String> ofThread = MDC.getCopyOfContextMap();
        setContext(answer.context());
        try {
            failed(answer.message(), answer.method(), failure);
        } finally {
            setContext(ofThread);
        }
    }

    private static void setContext(@Nullable Map<String, String> context) {
        if (context == null) {
            MDC.clear();
        } else {
            MDC.setContextMap(context);
        }
    }

    private void failed(Message message, String method, Throwable failure) {
        logger.atError()
                .addKeyValue("address", message.address())
                .addKeyValue("peer", message.from())
                .setCause(failure)
                .log("{} failed for a message to {}", method, message.address());
    }

    private record Answer(
            Message message,
            String method,
            ReplyWriter reply,
            CompletableFuture<ByteBuffer> result,
            @Nullable Map<String, String> context) {}
}
