package io.barrel.p2p.internal.client;

import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What {@link MessagingClient} needs from a running node. Any thread. */
public interface MessagingPort {

    /**
     * Sends a message; see {@link Messaging}. The payload is copied before this returns, unless the message is refused.
     *
     * @return for a message without a reply, completes with null, and does not cancel it
     */
    CompletableFuture<ByteBuffer> submit(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis);

    /** The current counts. */
    MessagingStatus status();
}
