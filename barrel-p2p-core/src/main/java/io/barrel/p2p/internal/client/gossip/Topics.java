package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.Gossip;
import java.nio.charset.StandardCharsets;

/** Checks of topics. */
public final class Topics {

    private Topics() {}

    /**
     * Checks a topic of an application.
     *
     * @throws IllegalArgumentException if it is empty, longer than {@link Gossip#MAX_TOPIC} bytes or reserved
     */
    public static void requireUserTopic(String topic) {
        int length = topic.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > Gossip.MAX_TOPIC) {
            throw new IllegalArgumentException(
                    "a topic has 1 to " + Gossip.MAX_TOPIC + " bytes of UTF-8, this one has " + length);
        }
        if (topic.startsWith(Gossip.RESERVED_PREFIX)) {
            throw new IllegalArgumentException("topics that begin with " + Gossip.RESERVED_PREFIX
                    + " are reserved for the cluster, choose a topic other than " + topic);
        }
    }
}
