package io.barrel.p2p.internal.client;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.protocol.rpc.MessageChecks;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Messages of a node that may be started and stopped. Any thread. */
public final class MessagingClient implements Messaging {

    private final Supplier<Optional<? extends MessagingPort>> running;
    private final MessagingConfig config;
    private final HandlerRegistry handlers;
    private final NotRunning notRunning;
    private final FailureReporter failures;

    /**
     * Sends through the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param handlers kept over restarts of the node
     */
    public MessagingClient(
            Supplier<Optional<? extends MessagingPort>> running,
            MessagingConfig config,
            HandlerRegistry handlers,
            NotRunning notRunning,
            FailureReporter failures) {
        this.running = running;
        this.config = config;
        this.handlers = handlers;
        this.notRunning = notRunning;
        this.failures = failures;
    }

    @Override
    public CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload) {
        return send(to, address, payload, Map.of());
    }

    @Override
    @SuppressWarnings("unchecked") // its result is null
    public CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload, Map<String, String> context) {
        CompletableFuture<?> sent = submit(to, address, payload, context, false, config.sendTimeout());
        return (CompletableFuture<Void>) sent;
    }

    @Override
    public CompletionStage<ByteBuffer> request(
            NodeId to, String address, ByteBuffer payload, Map<String, String> context, Duration timeout) {
        return submit(to, address, payload, context, true, timeout);
    }

    private CompletableFuture<ByteBuffer> submit(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            Duration timeout) {
        MessageChecks.requireAddress(address);
        Bounds.requireContext(context);
        MessageChecks.requireTimeout(timeout);
        if (payload.remaining() > MAX_PAYLOAD) {
            String text = "A message to " + address + " of " + to + " has " + payload.remaining()
                    + " bytes, and at most " + MAX_PAYLOAD + " are allowed: send larger content in parts";
            return failed(new MessagingException(MessagingFailure.TOO_LARGE, to, address, text), wantsReply);
        }
        Optional<? extends MessagingPort> node = running.get();
        return node.isPresent()
                ? node.get().submit(to, address, payload, Map.copyOf(context), wantsReply, timeout.toMillis())
                : notRunning(to, address, wantsReply);
    }

    /** Fails a message because the node is not running. Logs only one-way messages: other callers check the result. */
    private CompletableFuture<ByteBuffer> notRunning(NodeId to, String address, boolean wantsReply) {
        String text = wantsReply
                ? notRunning.message("ask " + address + " of " + to)
                : notRunning.warnAndMessage("send to " + address);
        return failed(new MessagingException(MessagingFailure.STOPPED, to, address, text, false), wantsReply);
    }

    private CompletableFuture<ByteBuffer> failed(MessagingException failure, boolean wantsReply) {
        return CompletableFuture.failedFuture(
                wantsReply
                        ? failure
                        : new CompletionException(failures.callFailed(Kind.SEND, failure.address(), failure)));
    }

    @Override
    public Subscription handle(String address, MessageHandler handler) {
        MessageChecks.requireUserAddress(address);
        return handlers.add(address, handler);
    }

    @Override
    public MessagingStatus status() {
        return running.get().map(MessagingPort::status).orElse(MessagingStatus.NONE);
    }
}
