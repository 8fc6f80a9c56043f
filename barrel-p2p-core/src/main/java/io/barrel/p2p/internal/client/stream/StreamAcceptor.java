package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.protocol.stream.StreamOpenCodec;
import io.barrel.p2p.internal.protocol.stream.StreamOpenReply;
import io.barrel.p2p.internal.protocol.stream.StreamOpenRequest;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.protocol.stream.StreamState;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamHandler;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Passes the streams that other nodes open to the handlers of this one. Kept over restarts of the node.
 *
 * <p>Any thread may add a handler to its concurrent map. Requests arrive as messages, and handlers run on {@code
 * -streams}.
 */
public final class StreamAcceptor implements Capability {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.stream.StreamAcceptor");

    private final Supplier<Optional<? extends StreamPort>> running;
    private final Map<String, StreamHandler> byTag = new ConcurrentHashMap<>();
    private volatile Executor executor = task -> {
        throw new RejectedExecutionException("the node is not running");
    };

    /**
     * Creates an acceptor without handlers.
     *
     * @param running the running node; empty while none runs
     */
    public StreamAcceptor(Supplier<Optional<? extends StreamPort>> running) {
        this.running = running;
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        handlers.add(StreamPort.ADDRESS, MessageHandler.unordered(this::onOpenRequest));
    }

    /** Sets the executor that runs handlers from now on. */
    public void runOn(Executor threads) {
        executor = threads;
    }

    Subscription add(String tag, StreamHandler handler) {
        if (byTag.putIfAbsent(tag, handler) != null) {
            throw new IllegalStateException("streams " + tag + " already have a handler: close its subscription first");
        }
        return () -> byTag.remove(tag, handler);
    }

    private CompletionStage<ByteBuffer> onOpenRequest(Message message) {
        if (!message.payload().hasRemaining()) {
            // An empty request: its sender only needed a link.
            return CompletableFuture.completedFuture(ByteBuffer.allocate(0));
        }
        StreamOpenRequest opening = StreamOpenCodec.decode(message.payload());
        StreamHandler handler = byTag.get(opening.tag());
        StreamPort node = running.get().orElse(null);
        if (handler == null || node == null) {
            return refused(handler == null ? StreamFailure.NO_HANDLER : StreamFailure.STOPPED);
        }
        StreamParameters parameters = new StreamParameters(
                new StreamKey(message.from(), opening.id(), false),
                opening.tag(),
                opening.window(),
                opening.idleMillis(),
                StreamParameters.NO_LIMIT);
        return node.begin(parameters)
                .thenCompose(
                        channel -> dispatch(new DefaultPeerStream(channel, parameters, message.context()), handler))
                .exceptionallyCompose(failure -> refused(StreamFailure.REFUSED));
    }

    private static CompletableFuture<ByteBuffer> refused(StreamFailure refusal) {
        return CompletableFuture.completedFuture(StreamOpenCodec.encode(StreamOpenReply.refused(refusal)));
    }

    /** Completes with the answer when a thread has the stream. */
    private CompletionStage<ByteBuffer> dispatch(DefaultPeerStream stream, StreamHandler handler) {
        CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                reply.complete(StreamOpenCodec.encode(new StreamOpenReply(null, StreamState.INITIAL_WINDOW)));
                serve(stream, handler);
            });
        } catch (RejectedExecutionException e) {
            stream.reset(0);
            return refused(StreamFailure.REFUSED);
        }
        return reply;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    private static void serve(DefaultPeerStream stream, StreamHandler handler) {
        ApplicationCode.run(
                () -> {
                    handler.onStream(stream);
                    if (!handler.isAsynchronous()) {
                        stream.finish();
                        stream.close();
                    }
                },
                failure -> {
                    boolean ended = failure instanceof StreamException;
                    log.atLevel(ended ? Level.DEBUG : Level.WARN)
                            .setCause(failure)
                            .addKeyValue("tag", stream.tag())
                            .addKeyValue("peer", stream.node())
                            .log(
                                    ended ? "The {} ended while its handler used it" : "The handler of the {} failed",
                                    stream);
                    stream.reset(PeerStream.FAILED);
                });
    }
}
