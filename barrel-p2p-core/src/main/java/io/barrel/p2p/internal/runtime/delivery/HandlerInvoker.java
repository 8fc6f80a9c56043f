package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.runtime.loop.HandlerContext;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.RemoteErrorException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Invokes message handlers, and converts their results and exceptions into responses. The {@code -handlers} and
 * {@code -beside} threads invoke them, and the loop reports dropped messages. Any thread may complete a reply, whose
 * monitor decides who passes it on.
 */
final class HandlerInvoker {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.delivery.Inboxes");

    private static final String SERVICES = ServiceNames.address("");

    private final HandlerRegistry handlers;
    private final Consumer<ExchangeInput> post;
    private final FailureReporter failures;

    /**
     * Calls these handlers.
     *
     * @param post receives responses that complete after the handler has returned, from any thread
     */
    HandlerInvoker(HandlerRegistry handlers, Consumer<ExchangeInput> post, FailureReporter failures) {
        this.handlers = handlers;
        this.post = post;
        this.failures = failures;
    }

    /**
     * Passes a message to its handler. The caller restores the {@link HandlerContext}, once for a whole batch.
     *
     * @param message that of the delivery, or the next one if that is a batch
     * @return the response if it is ready when the handler returns; null if not, or if none is wanted
     */
    @Nullable
    ExchangeInput invoke(CallSite site, Delivery delivery, Message message) {
        MessageHandler handler = handlers.find(message);
        if (handler == null) {
            onDropped(message, MessagingFailure.NO_HANDLER);
            return new ExchangeInput.Failed(
                    delivery, MessagingFailure.NO_HANDLER, "that node has no handler for this address any more");
        }
        HandlerContext.set(delivery);
        return ApplicationCode.<@Nullable ExchangeInput>call(
                site,
                () -> respond(delivery, message, handler.onMessage(message)),
                failure -> failed(delivery, failure, Level.WARN));
    }

    /** Unlike {@code whenComplete}, {@code handle} does not print the failure of the stage, which may fail. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callbacks do not fail
    private @Nullable ExchangeInput respond(Delivery delivery, Message message, CompletionStage<ByteBuffer> result) {
        if (!message.wantsReply()) {
            if (result instanceof CompletableFuture<ByteBuffer> future
                    && future.toCompletableFuture().isCompletedExceptionally()) {
                result.handle((reply, failure) -> {
                    reportIfRefused(message, HandlerFailure.of(failure));
                    return reply;
                });
            }
            return null;
        }
        Reply reply = new Reply(delivery);
        result.handle(reply);
        return reply.responseIfReady();
    }

    /** The service that an address belongs to; empty if it belongs to none. */
    static Optional<String> service(String address) {
        return address.startsWith(SERVICES) ? Optional.of(address.substring(SERVICES.length())) : Optional.empty();
    }

    /** Whether the cluster itself sends to that address. It repairs its losses. */
    static boolean isInternal(String address) {
        return address.startsWith(Messaging.RESERVED_PREFIX) && !address.startsWith(SERVICES);
    }

    /** Reports a message that no handler gets, unless a caller waits to learn of that. */
    void onDropped(Message message, MessagingFailure failure) {
        if (failure == MessagingFailure.NO_HANDLER) {
            report(message, "this node has no handler", "Register one, or send to a node that has one.");
        } else {
            report(message, "this node is overloaded or stopping", "Send less, or give this node a larger heap.");
        }
    }

    private void reportIfRefused(Message message, HandlerFailure failure) {
        if (failure.error().equals(RemoteErrorException.PAYLOAD_REFUSED)) {
            report(message, String.valueOf(failure.thrown().getMessage()), FailureReporter.FIX_PAYLOAD);
        }
    }

    private void report(Message message, String reason, String fix) {
        if (!message.wantsReply() && !isInternal(message.address())) {
            String text = "Refused a message to " + message.address() + " from " + message.from() + ": " + reason;
            failures.dropped(Kind.HANDLER, message.address(), text, fix);
        }
    }

    /** Receives the result of the handler's stage. */
    private final class Reply implements BiFunction<@Nullable ByteBuffer, @Nullable Throwable, ExchangeInput> {

        private final Delivery delivery;
        private @Nullable ExchangeInput response;
        private boolean returned;

        Reply(Delivery delivery) {
            this.delivery = delivery;
        }

        @Override
        public ExchangeInput apply(@Nullable ByteBuffer payload, @Nullable Throwable failure) {
            ExchangeInput created = toResponse(delivery, payload, failure);
            synchronized (this) {
                if (!returned) {
                    response = created;
                    return created;
                }
            }
            post.accept(created);
            return created;
        }

        /** The response; null if it completes later and is posted then. */
        synchronized @Nullable ExchangeInput responseIfReady() {
            returned = true;
            return response;
        }
    }

    private static ExchangeInput toResponse(
            Delivery delivery, @Nullable ByteBuffer payload, @Nullable Throwable failure) {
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
