package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A backend that lists all running nodes, such as a table. Each node announces itself there before it reads, so a
 * look-up that finds no other node proves that there is none. Announcements expire unless they are renewed.
 *
 * <p>Any thread may call the methods that are declared here. Only {@link #refresh} blocks.
 */
public interface NodeRegistry extends DiscoveryBackend {

    /** How often a node announces itself. */
    Duration RENEWAL = Duration.ofMinutes(2);

    /** The row of a running node is younger than this. */
    Duration FRESH = RENEWAL.plusSeconds(15);

    /** After this time without a renewal, a row is that of a dead node. */
    Duration EXPIRY = RENEWAL.multipliedBy(5);

    /** Why a write fails on a node that is refused. */
    String REFUSED = "The cluster refuses this node, so it writes nothing to the tables. Its log says why; another"
            + " application needs its own barrel.p2p.cluster-name.";

    /**
     * The registration of a node. Renewals are timed by the clock of the registry.
     *
     * @param startedAt as {@link NodeRegistration#startedAt}
     */
    record Row(NodeId node, PeerAddress address, long startedAt, long renewedAt, long ageMillis) {

        public boolean isExpired() {
            return ageMillis >= EXPIRY.toMillis();
        }
    }

    /** What is done before the rows are read. */
    enum Update {
        /** The row of this node is written if it is missing. */
        NONE,
        RENEW,
        /** Also deletes the expired rows. */
        RENEW_AND_PRUNE,
        /** The row of this node is deleted, and stays so until another update. */
        SUSPEND
    }

    /** Why a node that runs is no member. */
    enum Cause {
        UNREACHABLE,
        COPIED_DATABASE,
        UNVERIFIED,
        OTHER_COOKIE
    }

    /** A node that runs and is no member. */
    record Finding(Peer peer, Cause cause) {}

    /** Where the nodes are listed, for the log, such as {@code the table p2p_node}. */
    String location();

    /** The rows of the other nodes as they were last read, also expired ones. */
    Map<NodeId, Row> rows();

    /** What this node tells a peer in a handshake. */
    NodeRegistration registration(NodeId peer);

    /**
     * Reads the rows again. Writes nothing while the node is withdrawn.
     *
     * @return whether they show a renewal that this call has made, which a replica that lags does not
     */
    boolean refresh(Update update) throws IOException;

    /** Whether the tables had a cookie of this node on record when it started. */
    boolean hasOwnCookie();

    /** Shows these findings to the operator, in place of the former ones. */
    void report(List<Finding> findings);

    /** Passes on a changed join status, which all components that write to the same database must follow. */
    void setStatus(JoinStatus status);
}
