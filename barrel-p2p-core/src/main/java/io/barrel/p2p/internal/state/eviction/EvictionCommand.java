package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.internal.protocol.replica.StateCommand;
import java.util.List;

/** Commands of the application to {@link EvictionReplica}. */
public sealed interface EvictionCommand extends StateCommand {

    @Override
    default String stateName() {
        return EvictionReplica.NAME;
    }

    /**
     * This node has evicted something, and the others must do so too.
     *
     * @param isMandatory true if it makes up for evictions that were not taken; there is one such command at a time
     */
    record Evict(List<Eviction> evictions, boolean isMandatory) implements EvictionCommand {}

    /** A node that has left has evicted something. Its scope is not known, so all nodes must do so too. */
    record Forward(Eviction eviction) implements EvictionCommand {}

    /** This node has caches from now on. */
    record Watch() implements EvictionCommand {

        @Override
        public boolean isMandatory() {
            return true;
        }
    }
}
