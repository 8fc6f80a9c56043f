package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.problem.Measurements;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.spring.boot.internal.method.ReplyReader;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Observes requests as {@code barrel.p2p.request}, messages without a reply as {@code barrel.p2p.send}, broadcasts as
 * {@code barrel.p2p.publish}, and their handlers and listeners as {@code barrel.p2p.handle} and
 * {@code barrel.p2p.listen}. The trace is sent in the context of each message and broadcast. Callbacks on the stages
 * that are returned here run in that trace.
 */
final class MessageObservations {

    private static final String PREFIX = "barrel.p2p.";

    private final ObservationRegistry registry;
    private final Problems problems;
    private final Measurements requests = new Measurements(PREFIX + "request");
    private final Measurements sends = new Measurements(PREFIX + "send");
    private final Measurements broadcasts = new Measurements(PREFIX + "publish");
    private final Measurements handlers = new Measurements(PREFIX + "handle");
    private final Measurements listeners = new Measurements(PREFIX + "listen");

    /** Creates observations in the given registry. */
    MessageObservations(ObservationRegistry registry, Problems problems) {
        this.registry = registry;
        this.problems = problems;
    }

    /**
     * Observes a request until its reply.
     *
     * @param address what is called, as the observation names it
     * @param callee the node or service that is called
     * @param context the pairs that the application sends with the payload
     * @param send sends the request, with the trace in its context
     * @return completes as the stage that {@code send} returned. Cancelling it cancels that stage
     */
    public CompletionStage<ByteBuffer> request(
            String address,
            String callee,
            Map<String, String> context,
            Function<Map<String, String>, CompletionStage<ByteBuffer>> send) {
        return observe(Kind.CLIENT, context, sender -> toAddress(requests, sender, address, callee), send);
    }

    /** As {@link #request}, for a message without a reply: until it has arrived. */
    public CompletionStage<Void> send(
            String address,
            String callee,
            Map<String, String> context,
            Function<Map<String, String>, CompletionStage<Void>> send) {
        return observe(Kind.PRODUCER, context, sender -> toAddress(sends, sender, address, callee), send);
    }

    private GuardedObservation toAddress(Measurements verb, SenderContext<?> sender, String address, String callee) {
        sender.setRemoteServiceName(callee);
        sender.addHighCardinalityKeyValue(KeyValue.of("node", callee));
        return start(verb, sender, "address", address);
    }

    /** Observes a broadcast until it is being sent to the neighbours. */
    public CompletionStage<Void> publish(
            String topic, Map<String, String> context, Function<Map<String, String>, CompletionStage<Void>> publish) {
        return observe(Kind.PRODUCER, context, sender -> start(broadcasts, sender, "topic", topic), publish);
    }

    private GuardedObservation start(Measurements verb, Observation.Context context, String kind, String destination) {
        context.setContextualName(verb.name().substring(PREFIX.length()) + " " + destination);
        context.addHighCardinalityKeyValue(KeyValue.of(kind, destination));
        return new GuardedObservation(verb, registry, context);
    }

    private <T> CompletionStage<T> observe(
            Kind kind,
            Map<String, String> context,
            Function<SenderContext<?>, GuardedObservation> start,
            Function<Map<String, String>, CompletionStage<T>> send) {
        Map<String, String> carrier = new HashMap<>(context);
        SenderContext<Map<String, String>> sender = new SenderContext<>(this::addIfItFits, kind);
        sender.setCarrier(carrier);
        GuardedObservation observation = start.apply(sender);
        try {
            return endOnCompletion(observation, send.apply(carrier));
        } catch (Throwable e) {
            end(observation, e);
            throw e;
        }
    }

    /** Adds a pair unless the context would become too large: a request must not fail because of tracing. */
    private void addIfItFits(@Nullable Map<String, String> carrier, String key, String value) {
        if (carrier == null) {
            return;
        }
        Map<String, String> larger = new HashMap<>(carrier);
        larger.put(key, value);
        try {
            Bounds.requireContext(larger);
            carrier.put(key, value);
        } catch (IllegalArgumentException e) {
            // One subject for all keys, which may come from an HTTP client.
            problems.record(ProblemCode.GUARANTEE_WEAKENED.warning(
                    "baggage",
                    "A call, message or broadcast was sent without the tracing header " + LogSafeText.of(key)
                            + ", because " + e.getMessage() + ".",
                    "Keep the baggage small, and pass large values as arguments or in the payload."));
        }
    }

    /**
     * Callbacks on the result run in the scope of the observation, which has ended. The caller's scope cannot be used:
     * it may end meanwhile on another thread, and Micrometer Tracing would then leave its trace on this one.
     */
    private static <T> CompletionStage<T> endOnCompletion(GuardedObservation observation, CompletionStage<T> sent) {
        CompletableFuture<T> result = HandoffFuture.dependentOn(sent);
        sent.whenComplete((value, failure) -> {
            end(observation, failure);
            Runnable closeScope = observation.reopenScope();
            try {
                Futures.complete(result, value, failure);
            } finally {
                closeScope.run();
            }
        });
        return result;
    }

    /** Wraps a handler so that each call is observed until it has replied. */
    public MessageHandler observed(MessageHandler handler) {
        MessageHandler observed = message -> handle(message, handler);
        return handler.isOrdered() ? observed : MessageHandler.unordered(observed);
    }

    private CompletionStage<ByteBuffer> handle(Message message, MessageHandler handler) throws Exception {
        Kind kind = message.wantsReply() ? Kind.SERVER : Kind.CONSUMER;
        GuardedObservation observation =
                start(handlers, received(kind, message.context(), message.from()), "address", message.address());
        Runnable closeScope = observation.openScope();
        CompletionStage<ByteBuffer> reply;
        try {
            reply = handler.onMessage(message);
        } catch (Throwable e) {
            closeScope.run();
            end(observation, e);
            throw e;
        }
        closeScope.run();
        // Not whenComplete, which prints the failure for the stage that it returns.
        reply.handle((value, failure) -> {
            end(observation, failure);
            return null;
        });
        return reply;
    }

    /**
     * Observes a listener while it is called.
     *
     * @param listener calls the listener and returns its failure, or null
     */
    public void listen(Broadcast broadcast, Supplier<@Nullable Throwable> listener) {
        Observation.Context receiver = received(Kind.CONSUMER, broadcast.context(), broadcast.origin());
        call(listener, start(listeners, receiver, "topic", broadcast.topic()));
    }

    /** Observes a listener that is called for lost broadcasts. This begins a new trace. */
    public void listen(Lagged lagged, Supplier<@Nullable Throwable> listener) {
        call(listener, start(listeners, new Observation.Context(), "topic", lagged.topic()));
    }

    private static void call(Supplier<@Nullable Throwable> listener, GuardedObservation observation) {
        Runnable closeScope = observation.openScope();
        Throwable failure = null;
        try {
            failure = listener.get();
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            closeScope.run();
            end(observation, failure);
        }
    }

    private static Observation.Context received(Kind kind, Map<String, String> context, NodeId from) {
        ReceiverContext<Map<String, String>> receiver = new ReceiverContext<>((carrier, key) -> carrier.get(key), kind);
        receiver.setCarrier(context);
        receiver.setRemoteServiceName(from.value());
        return receiver.addHighCardinalityKeyValue(KeyValue.of("node", from.value()));
    }

    private static void end(GuardedObservation observation, @Nullable Throwable failure) {
        observation.stop(outcome(failure), failure);
    }

    private static String outcome(@Nullable Throwable failure) {
        if (failure == null) {
            return "ok";
        }
        Throwable cause = ReplyReader.cause(failure);
        if (cause instanceof MessagingException messagingFailure) {
            return messagingFailure.failure().word();
        }
        if (cause instanceof NoSuchServiceException) {
            return "no_service";
        }
        return cause instanceof CancellationException ? "cancelled" : "error";
    }
}
