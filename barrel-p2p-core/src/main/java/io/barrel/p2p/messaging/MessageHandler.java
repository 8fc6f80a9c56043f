package io.barrel.p2p.messaging;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Handles messages to an address. Called on an executor of the node, and may block. Messages from one sender are
 * handled one at a time, unless the handler is {@linkplain #unordered unordered}; messages from different senders are
 * handled concurrently.
 */
@FunctionalInterface
public interface MessageHandler {

    /**
     * Handles a message. The next one of the same sender follows when this method has returned, whether or not the
     * reply is complete.
     *
     * @return the reply, at most {@link Messaging#MAX_PAYLOAD} bytes, which may complete later and must not be changed
     *     then; ignored if the sender wants none. If it fails, the sender gets a {@link MessagingFailure#REMOTE_ERROR},
     *     and this node logs that at debug level only
     * @throws Exception logged as a warning; the sender gets a {@link MessagingFailure#REMOTE_ERROR} with its message
     */
    CompletionStage<ByteBuffer> onMessage(Message message) throws Exception;

    /**
     * Whether it gets the messages of one sender one at a time. If not, it gets them concurrently and in any order, as
     * far as {@link MessagingConfig#handlerThreads()} allow. Always the same for a handler.
     */
    default boolean isOrdered() {
        return true;
    }

    /** A handler that replies at once. */
    static MessageHandler replying(Function<Message, ByteBuffer> handler) {
        return message -> CompletableFuture.completedFuture(handler.apply(message));
    }

    /** A handler that does not reply. */
    static MessageHandler consuming(Consumer<Message> handler) {
        return message -> {
            handler.accept(message);
            return CompletableFuture.completedFuture(ByteBuffer.allocate(0));
        };
    }

    /** The same handler for messages whose order does not matter: see {@link #isOrdered}. */
    static MessageHandler unordered(MessageHandler handler) {
        return new MessageHandler() {
            @Override
            public CompletionStage<ByteBuffer> onMessage(Message message) throws Exception {
                return handler.onMessage(message);
            }

            @Override
            public boolean isOrdered() {
                return false;
            }
        };
    }
}
