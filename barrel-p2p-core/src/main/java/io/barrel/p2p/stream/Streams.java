package io.barrel.p2p.stream;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Streams of bytes to and from any member, for content that is too large for {@linkplain
 * io.barrel.p2p.messaging.Messaging messages} or that has no end. They use the link that messages use, and do not delay
 * messages. Thread-safe; no method blocks.
 */
public interface Streams {

    /** The longest tag, in bytes of UTF-8. */
    int MAX_TAG = 100;

    /**
     * Accepts the streams that other nodes open with a tag, until the subscription is closed. Streams that are open by
     * then continue.
     *
     * @param tag 1 to {@link #MAX_TAG} bytes of UTF-8
     * @throws IllegalArgumentException if the tag is out of bounds
     * @throws IllegalStateException if the tag has a handler already
     */
    Subscription accept(String tag, StreamHandler handler);

    /**
     * Opens a stream.
     *
     * @param to a member, which may be this node
     * @param tag 1 to {@link #MAX_TAG} bytes of UTF-8
     * @return completes when a handler of the other node has the stream; fails with {@link StreamException}. If it is
     *     cancelled, the stream is reset
     * @throws IllegalArgumentException if the tag is out of bounds
     */
    CompletionStage<PeerStream> open(NodeId to, String tag, StreamOptions options);

    /**
     * The open streams of this node, the newest first, whichever end opened them.
     *
     * @return completes with an empty list while the node is stopped; fails with {@link IllegalStateException} if it
     *     stops meanwhile, or if 64 callers are already waiting
     */
    CompletionStage<List<StreamStatus>> all();

    /** As {@link #open(NodeId, String, StreamOptions)} with the defaults. */
    default CompletionStage<PeerStream> open(NodeId to, String tag) {
        return open(to, tag, StreamOptions.DEFAULT);
    }
}
