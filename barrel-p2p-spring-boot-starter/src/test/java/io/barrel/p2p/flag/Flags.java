package io.barrel.p2p.flag;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Names that any node may raise or lower, replicated to every node. The last write wins. Any thread. */
public interface Flags {

    /**
     * Raises a flag, here at once and elsewhere soon.
     *
     * @param flag its name, 1 to 512 bytes of UTF-8
     * @return completes, on a thread of the node that may be blocked, when it is up here; fails with
     *     {@link IllegalStateException} if the name is out of bounds, this node has raised too many, or does not run
     */
    CompletionStage<Void> raise(String flag);

    /** As {@link #raise}, the other way round. */
    CompletionStage<Void> lower(String flag);

    /** Whether a flag is up, as far as this node knows; none is while it does not run. */
    default boolean isRaised(String flag) {
        return raised().contains(flag);
    }

    /** The names of those that are up, in order. */
    List<String> raised();
}
