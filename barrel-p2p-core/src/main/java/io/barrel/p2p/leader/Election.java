package io.barrel.p2p.leader;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;

/** An election, according to one node. Immutable. */
public final class Election {

    private final String name;
    private final Optional<Leader> leader;
    private final List<NodeId> candidates;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public Election(String name, Optional<Leader> leader, List<NodeId> candidates) {
        this.name = name;
        this.leader = leader;
        this.candidates = List.copyOf(candidates);
    }

    /** Its name. */
    public String name() {
        return name;
    }

    /** The leader; empty if nobody leads. */
    public Optional<Leader> leader() {
        return leader;
    }

    /** All nodes that take part, ordered by name, including the leader and those that may not lead at the moment. */
    public List<NodeId> candidates() {
        return candidates;
    }
}
