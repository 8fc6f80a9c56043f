package io.barrel.p2p.internal.client.stream;

import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What {@link StreamsClient} needs from a running node. Any thread. */
public interface StreamPort {

    /** The address to which a node sends a message to open a stream, or an empty one to be linked again. */
    String ADDRESS = Messaging.RESERVED_PREFIX + "streams";

    /**
     * Sends and receives for a stream from now on.
     *
     * @return fails with {@link StreamFailure#OVERLOADED} if the node has too many, or {@link StreamFailure#STOPPED}
     */
    CompletableFuture<StreamChannel> begin(StreamParameters parameters);

    /** The open streams, the newest first. */
    CompletableFuture<List<StreamStatus>> streams();
}
