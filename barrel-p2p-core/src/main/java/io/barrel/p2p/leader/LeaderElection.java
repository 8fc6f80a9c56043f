package io.barrel.p2p.leader;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Elects one node for work that only one node should do. Thread-safe. */
public interface LeaderElection {

    /** The maximum length of the name of an election, in bytes of UTF-8. */
    int MAX_NAME = 160;

    /** Takes part in an election with the default options. See {@link #campaign(String, CandidacyOptions)}. */
    default Candidacy campaign(String election) {
        return campaign(election, CandidacyOptions.DEFAULT);
    }

    /**
     * Takes part in an election. May be called before the node starts. If this node already takes part in that
     * election, the new candidacy shares the leadership of the first one, and its options must be equal.
     *
     * @param election a name, 1 to {@value #MAX_NAME} bytes without control characters
     * @throws IllegalArgumentException if the name is not valid, or the node already takes part with other options
     * @throws io.barrel.p2p.error.InvalidConfigurationException if the guarantee is
     *     {@link Guarantee#EXCLUSIVE} and the node has no {@link LeaseArbiter}
     */
    Candidacy campaign(String election, CandidacyOptions options);

    /**
     * The leader, according to this node; during a network partition, the other side may have another one. Empty while
     * there is no leader, and while this node is stopped.
     */
    Optional<Leader> leader(String election);

    /**
     * Whether this node is the leader, as far as it knows; it may have just lost the leadership. To be sure during the
     * work, call {@link Leadership#requireHeld} and use the fencing token.
     */
    boolean isLeader(String election);

    /** All elections that this node knows, ordered by name. */
    List<Election> elections();

    /**
     * Gives up the leadership if this node leads. Does the same as {@link Candidacy#resign}, without a reference to the
     * candidacy.
     *
     * @param abstain how long this node is not a candidate, 0 to a day
     * @return completes when other nodes have been notified
     * @throws IllegalStateException if this node does not take part
     */
    CompletionStage<Void> resign(String election, Duration abstain);
}
