package io.barrel.p2p.stream;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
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

/** Passes the streams that other nodes open to the handlers of this one. Kept over restarts of the node. Any thread. */
public final class StreamAcceptor implements Capability {

    private static final Logger log = LoggerFactory.getLogger(StreamAcceptor.class);

    private final Supplier<Optional<? extends StreamPort>> running;
    private final Map<String, StreamHandler> byTag = new ConcurrentHashMap<>();
    private volatile Executor executor = task -> {
        throw new RejectedExecutionException("the node does not run");
    };

    /**
     * Creates it without handlers.
     *
     * @param running the running node; empty while none runs
     */
    public StreamAcceptor(Supplier<Optional<? extends StreamPort>> running) {
        this.running = running;
    }

    @Override
    public void registerHandlers(Handlers handlers) {
        handlers.add(StreamPort.ADDRESS, MessageHandler.unordered(this::asked));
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

    private CompletionStage<ByteBuffer> asked(Message message) {
        if (!message.payload().hasRemaining()) {
            // That node only needed a link.
            return CompletableFuture.completedFuture(ByteBuffer.allocate(0));
        }
        Opening opening = OpeningCodec.decode(message.payload());
        StreamHandler handler = byTag.get(opening.tag());
        StreamPort node = running.get().orElse(null);
        if (handler == null || node == null) {
            return refused(handler == null ? StreamFailure.NO_HANDLER : StreamFailure.STOPPED);
        }
        StreamTerms terms = new StreamTerms(
                new StreamKey(message.from(), opening.id(), false),
                opening.tag(),
                opening.window(),
                opening.idleMillis(),
                StreamTerms.NO_LIMIT);
        return node.begin(terms)
                .thenCompose(line -> hand(new OpenedStream(line, terms, message.context()), handler))
                .exceptionallyCompose(failure -> refused(StreamFailure.REFUSED));
    }

    private static CompletableFuture<ByteBuffer> refused(StreamFailure refusal) {
        return CompletableFuture.completedFuture(OpeningCodec.encode(OpeningReply.refused(refusal)));
    }

    /** Completes with the answer when a thread has the stream. */
    private CompletionStage<ByteBuffer> hand(OpenedStream stream, StreamHandler handler) {
        CompletableFuture<ByteBuffer> answer = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                answer.complete(OpeningCodec.encode(new OpeningReply(null, StreamState.FIRST_WINDOW)));
                serve(stream, handler);
            });
        } catch (RejectedExecutionException e) {
            stream.reset(0);
            return refused(StreamFailure.REFUSED);
        }
        return answer;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    private static void serve(OpenedStream stream, StreamHandler handler) {
        try {
            handler.onStream(stream);
            if (!handler.isAsynchronous()) {
                stream.finish();
                stream.close();
            }
        } catch (StreamException e) {
            log.atDebug()
                    .setCause(e)
                    .addKeyValue("tag", stream.tag())
                    .addKeyValue("peer", stream.node())
                    .log("The {} ended while its handler used it", stream);
            stream.reset(PeerStream.FAILED);
        } catch (Throwable e) {
            // Any failure is caught, because the other application must not wait forever.
            log.atWarn()
                    .setCause(e)
                    .addKeyValue("tag", stream.tag())
                    .addKeyValue("peer", stream.node())
                    .log("The handler of the {} failed", stream);
            stream.reset(PeerStream.FAILED);
        }
    }
}
