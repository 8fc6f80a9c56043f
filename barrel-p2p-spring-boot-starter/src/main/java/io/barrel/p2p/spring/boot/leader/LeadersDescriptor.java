package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.leader.Election;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The elections that a node knows.
 *
 * @param leaders a page of them, by name
 * @param total how many there are
 * @param matching how many of them match the search
 */
record LeadersDescriptor(List<Led> leaders, int total, int matching) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static LeadersDescriptor of(List<Election> elections, Paging paging) {
        Page<Led> page = paging.search(elections.stream(), Election::name, Led::of);
        return new LeadersDescriptor(page.rows(), elections.size(), page.matching());
    }

    /**
     * An election.
     *
     * @param election its name
     * @param leader the name of the leader; null if nobody leads
     * @param term the term of the leader's fence, as text because JavaScript would round the number; null if nobody
     *     leads
     * @param candidates the first {@value #LIMIT} candidates, ordered by name
     */
    public record Led(
            String election,
            @Nullable String leader,
            @Nullable String term,
            List<String> candidates) implements OperationResponseBody {

        static Led of(Election election) {
            Optional<Leader> leader = election.leader();
            return new Led(
                    election.name(),
                    leader.map(Leader::node).map(NodeId::value).orElse(null),
                    leader.map(current -> Long.toString(current.fence().term())).orElse(null),
                    election.candidates().stream()
                            .limit(LIMIT)
                            .map(NodeId::value)
                            .toList());
        }
    }
}
