package io.barrel.p2p.gossip;

import io.barrel.p2p.event.Subscription;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Broadcasts to every node of the cluster, by topic. Thread-safe.
 *
 * <p>A broadcast is delivered at most once per subscription, on the node that published it too. Broadcasts of one node
 * to one topic arrive in the order in which they were published, unless one had to be repaired or a neighbour was added
 * or removed meanwhile; there is no other guarantee. A node that starts may get broadcasts of the last 10 seconds, also
 * those that it delivered in an earlier process.
 */
public interface Gossip {

    /** The longest topic, in bytes of UTF-8. */
    int MAX_TOPIC = 255;

    /** Topics that begin with this prefix are reserved for the cluster itself. */
    String RESERVED_PREFIX = "barrel_p2p:";

    /**
     * Broadcasts a payload.
     *
     * @param topic 1 to {@link #MAX_TOPIC} bytes of UTF-8, not beginning with {@link #RESERVED_PREFIX}
     * @param payload position to limit, copied before this returns
     * @return completes when the broadcast is being sent to the neighbours, on a thread of the node that may be
     *     blocked; fails with {@link GossipException} if the send queue is full or the node is not running
     * @throws IllegalArgumentException if the topic is out of bounds or the payload larger than
     *     {@link GossipConfig#maxBroadcast}
     */
    CompletionStage<Void> publish(String topic, ByteBuffer payload);

    /**
     * As {@link #publish(String, ByteBuffer)}, with a context for the listeners.
     *
     * @param context what listeners get in addition to the payload, such as the trace; a few short pairs
     * @throws IllegalArgumentException also if the context is out of bounds
     */
    CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context);

    /** As {@link #publish(String, ByteBuffer)}. */
    default CompletionStage<Void> publish(String topic, byte[] payload) {
        return publish(topic, ByteBuffer.wrap(payload));
    }

    /**
     * Calls a listener for every broadcast to a topic, one at a time, on an executor of the node. If the listener
     * throws, that is logged and it gets the next one. If it falls more than {@link GossipConfig#queueLength}
     * broadcasts or {@link GossipConfig#queueBytes} behind, or is furthest behind when the memory for all queues is
     * used up, it loses the newest, and {@link GossipListener#onLagged} says how many.
     *
     * @param topic as in {@link #publish}
     * @param listener called for each broadcast
     */
    Subscription subscribe(String topic, GossipListener listener);

    /** The current broadcast tree and cache. */
    GossipStatus status();
}
