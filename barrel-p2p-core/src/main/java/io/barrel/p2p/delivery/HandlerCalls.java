package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Handling;
import io.barrel.p2p.messaging.Delivery;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Invokes message handlers, and converts their results and exceptions into responses. Any thread. */
final class HandlerCalls {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger(Inboxes.class);

    private final Handlers handlers;
    private final Consumer<ExchangeInput> post;

    /**
     * Calls these handlers.
     *
     * @param post receives responses that complete after the handler has returned, from any thread
     */
    HandlerCalls(Handlers handlers, Consumer<ExchangeInput> post) {
        this.handlers = handlers;
        this.post = post;
    }

    /**
     * Passes a message to its handler.
     *
     * @param message that of the delivery, or the next one if that is a batch
     * @return the response if it is ready when the handler returns; null if not, or if none is wanted
     */
    @Nullable
    ExchangeInput call(Delivery delivery, Message message) {
        MessageHandler handler = handlers.find(message);
        if (handler == null) {
            return new ExchangeInput.Failed(
                    delivery, MessagingFailure.NO_HANDLER, "that node has no handler for this address any more");
        }
        Delivery before = Handling.current();
        Handling.set(delivery);
        try {
            CompletionStage<ByteBuffer> result = handler.onMessage(message);
            if (!message.wantsReply()) {
                return null;
            }
            Reply reply = new Reply(delivery);
            result.whenComplete(reply);
            return reply.orLater();
        } catch (Throwable e) {
            // Any failure is caught, because the messages after this one must not wait forever.
            return failed(delivery, e, Level.WARN);
        } finally {
            // In a simulation, time passes while a handler runs.
            Handling.set(before);
        }
    }

    /** Receives the result of the handler's stage. */
    private final class Reply implements BiConsumer<@Nullable ByteBuffer, @Nullable Throwable> {

        private final Delivery delivery;
        private @Nullable ExchangeInput answer;
        private boolean late;

        Reply(Delivery delivery) {
            this.delivery = delivery;
        }

        @Override
        public void accept(@Nullable ByteBuffer payload, @Nullable Throwable failure) {
            ExchangeInput made = answer(delivery, payload, failure);
            synchronized (this) {
                if (!late) {
                    answer = made;
                    return;
                }
            }
            post.accept(made);
        }

        /** The response; null if it completes later and is posted then. */
        synchronized @Nullable ExchangeInput orLater() {
            late = true;
            return answer;
        }
    }

    private static ExchangeInput answer(Delivery delivery, @Nullable ByteBuffer payload, @Nullable Throwable failure) {
        if (failure != null) {
            return failed(delivery, failure, Level.DEBUG);
        }
        if (payload == null || payload.remaining() > Messaging.MAX_PAYLOAD) {
            String reply = payload == null ? "null" : payload.remaining() + " bytes";
            return new ExchangeInput.Failed(
                    delivery, MessagingFailure.REMOTE_ERROR, "its handler replied with " + reply);
        }
        return new ExchangeInput.Replied(delivery, payload.asReadOnlyBuffer());
    }

    /** Logs that a message could not be handled, and creates the response for the caller. */
    static ExchangeInput failed(Delivery delivery, Throwable thrown, Level level) {
        Message message = delivery.message();
        HandlerFailure failure = HandlerFailure.of(thrown);
        log.atLevel(level)
                .setCause(failure.thrown())
                .addKeyValue("address", message.address())
                .addKeyValue("peer", message.from())
                .log("The handler of {} failed", message.address());
        return new ExchangeInput.Failed(
                delivery,
                MessagingFailure.REMOTE_ERROR,
                "its handler failed: " + failure.text(),
                failure.error(),
                failure.payload());
    }
}
