package io.barrel.p2p.messaging;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Messages to one member, whether or not it is a neighbour. A link to it is opened when it is needed. Thread-safe; no
 * method blocks.
 *
 * <p>The messages of one node to one address of another are handled in the order in which they were sent, one at a
 * time, and at most once. They survive the loss of a link, but not the termination of either process. A slow handler
 * delays only its own callers. Every future completes, at the latest when its timeout expires. A
 * {@link MessagingException} says which node, which address and what to do; after {@link MessagingFailure#UNREACHABLE}
 * or {@link MessagingFailure#TIMEOUT} the message may or may not have been handled.
 */
public interface Messaging {

    /** The longest address, in bytes of UTF-8. */
    int MAX_ADDRESS = 255;

    /** The largest payload, in bytes. */
    int MAX_PAYLOAD = 1 << 20;

    /** The longest timeout of a message. */
    Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    /** Addresses that begin with this prefix are reserved for the cluster itself. */
    String RESERVED_PREFIX = "barrel_p2p:";

    /**
     * Sends a one-way message.
     *
     * @param to a member, which may be this node
     * @param address 1 to {@link #MAX_ADDRESS} bytes of UTF-8
     * @param payload position to limit, copied before this returns
     * @return completes when the other node has the message and will pass it to the handler of that address; fails with
     *     {@link MessagingException}
     * @throws IllegalArgumentException if the address is out of bounds
     */
    CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload);

    /**
     * As {@link #send(NodeId, String, ByteBuffer)}, with a context for the handler.
     *
     * @param context what the handler gets in addition to the payload, such as the trace; a few short pairs
     * @throws IllegalArgumentException also if the context is out of bounds
     */
    CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload, Map<String, String> context);

    /**
     * Sends a message and returns the reply asynchronously. If the future is cancelled
     * ({@code toCompletableFuture().cancel(true)}), the other node is notified, and does not handle the message if it
     * has not started.
     *
     * @param to a member, which may be this node
     * @param address 1 to {@link #MAX_ADDRESS} bytes of UTF-8
     * @param payload position to limit, copied before this returns
     * @param context what the handler gets in addition to the payload, such as the trace; a few short pairs
     * @param timeout how long to wait for the reply, 1 ms to {@link #MAX_TIMEOUT}
     * @return completes with the reply, or fails with {@link MessagingException}
     * @throws IllegalArgumentException if the address, the context or the timeout is out of bounds
     */
    CompletionStage<ByteBuffer> request(
            NodeId to, String address, ByteBuffer payload, Map<String, String> context, Duration timeout);

    /** As {@link #request(NodeId, String, ByteBuffer, Map, Duration)} without context. */
    default CompletionStage<ByteBuffer> request(NodeId to, String address, ByteBuffer payload, Duration timeout) {
        return request(to, address, payload, Map.of(), timeout);
    }

    /**
     * Handles the messages to an address of this node, until the subscription is closed.
     *
     * @throws IllegalArgumentException if the address is out of bounds or reserved
     * @throws IllegalStateException if the address has a handler already
     */
    Subscription handle(String address, MessageHandler handler);

    /** Counts of messages and handlers. */
    MessagingStatus status();
}
