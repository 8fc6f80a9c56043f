package io.barrel.p2p.spring.boot.internal.lifecycle;

import java.util.concurrent.CompletionStage;

/** Work that only this node does. It ends before the node leaves its cluster, for then another node begins it. Beans of this type are found. */
public interface Drainable {

    /** The node has started, for the first time or again after {@link #finish}. Does nothing by default. */
    default void begin() {}

    /**
     * Lets what is under way end and begins nothing new, until the node starts again.
     *
     * @return completes when nothing is under way; at once if nothing is
     */
    CompletionStage<Void> finish();
}
