package io.barrel.p2p.leader;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An election, according to one node. Immutable. */
public final class Election {

    private final String name;
    private final Optional<Leader> leader;
    private final List<NodeId> candidates;
    private final Duration vacancy;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public Election(String name, Optional<Leader> leader, List<NodeId> candidates, Duration vacancy) {
        this.name = name;
        this.leader = leader;
        this.candidates = List.copyOf(candidates);
        this.vacancy = vacancy;
    }

    /** Its name. */
    public String name() {
        return name;
    }

    /** The leader; empty if there is none. */
    public Optional<Leader> leader() {
        return leader;
    }

    /**
     * How long there has been no leader; zero if there is one. The time in which this node waited for its cluster after
     * a start does not count.
     */
    public Duration vacancy() {
        return vacancy;
    }

    /** All nodes that take part, ordered by name, including the leader and those that may not lead at the moment. */
    public List<NodeId> candidates() {
        return candidates;
    }
}
