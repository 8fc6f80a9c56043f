package io.barrel.p2p.spring.boot.internal.lifecycle;

import java.util.concurrent.CompletionStage;

/** Work exclusive to this node, drained before it leaves, as another node then takes over. Such beans are detected. */
public interface Drainable {

    /** The node has started, for the first time or again after {@link #finish}. Does nothing by default. */
    default void begin() {}

    /**
     * Lets work in progress finish and starts no new work, until the node starts again.
     *
     * @return completes when nothing is in progress; at once if nothing is
     */
    CompletionStage<Void> finish();
}
