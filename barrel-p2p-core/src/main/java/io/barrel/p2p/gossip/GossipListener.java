package io.barrel.p2p.gossip;

/**
 * Receives the broadcasts to a topic, one call at a time. It may block; at most {@link GossipConfig#listenerThreads()}
 * listeners run at once.
 */
@FunctionalInterface
public interface GossipListener {

    /** Called for each broadcast. */
    void onBroadcast(Broadcast broadcast);

    /**
     * Called when broadcasts were dropped because this listener was too slow. Does nothing by default; the node logs it
     * too.
     */
    default void onLagged(Lagged lagged) {}
}
