package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rule for the first readiness: a new node waits for its peers as long as another instance serves. If none does, it
 * waits a bounded time, which is shorter for a node with data. Times are monotonic milliseconds. Immutable; no I/O.
 *
 * @param listing the latest answers of DNS
 * @param listedAt when those answers came
 * @param idleMillis for how long all answers have shown that no other instance serves
 */
record Bootstrap(BootstrapConfig config, Listing listing, long listedAt, long idleMillis) {

    /** How long a node with data waits: long enough for a cached DNS answer to expire. */
    private static final long SHORT_WAIT_MILLIS = JoinCoordinator.DNS_CACHE_MILLIS;

    /** Of the time between two DNS answers, at most this much counts as idle: the node may have been paused. */
    private static final long MAX_GAP_MILLIS = 10_000;

    /**
     * The answers of DNS.
     *
     * @param listsSelf whether the DNS name of the peers lists this node; if not, DNS may be failing, and an empty
     *     answer for the ready instances proves nothing
     * @param unreached the addresses under the DNS name of the peers that belong to no live member
     * @param serving the addresses of the other instances under the DNS name of the ready ones
     */
    record Listing(boolean listsSelf, Set<String> unreached, Set<String> serving) {

        /** Compares resolved addresses. One that only the ready name lists is no instance, but a wildcard record. */
        static Listing of(Set<String> self, Set<String> members, Set<String> peers, Set<String> ready) {
            Set<String> others = new HashSet<>(peers);
            boolean listsSelf = others.removeAll(self);
            Set<String> serving = new HashSet<>(ready);
            serving.removeIf(address -> self.contains(address) || (listsSelf && !peers.contains(address)));
            others.removeAll(members);
            return new Listing(listsSelf, others, serving);
        }

        boolean isIdle() {
            return listsSelf && serving.isEmpty();
        }
    }

    /**
     * What the node knows of itself.
     *
     * @param hasServed whether a node has been ready with its data directory
     * @param hasServedCopy whether this node has synchronized with a member that has been ready
     * @param hasStoredCopy whether this node has loaded a database with which its cluster had been reconciled, and no
     *     other instance has served since
     * @param hasNeighboursCopies whether this node has synchronized with each of its neighbours
     * @param hasPeer whether this node has a neighbour, or its last neighbour has left gracefully
     * @param listedAlone as {@link JoinCoordinator#wasListedAlone}
     * @param refused whether a seed node refuses this node
     */
    record Node(
            boolean hasServed,
            boolean hasServedCopy,
            boolean hasStoredCopy,
            boolean hasNeighboursCopies,
            boolean hasPeer,
            boolean listedAlone,
            boolean refused) {

        boolean hasData() {
            return hasServed || hasServedCopy || hasStoredCopy;
        }
    }

    /** The state before the first DNS answer. */
    static Bootstrap of(BootstrapConfig config) {
        return new Bootstrap(config, new Listing(false, Set.of(), Set.of()), 0, 0);
    }

    Bootstrap after(Listing next, long now) {
        long idle = listing.isIdle() && next.isIdle() ? idleMillis + Math.min(now - listedAt, MAX_GAP_MILLIS) : 0;
        return new Bootstrap(config, next, now, idle);
    }

    /** Whether the node may be ready at once, because no instance can have data that it lacks. */
    boolean needsNoWait(Node node) {
        boolean hasJoinedAll =
                node.hasPeer() && listing.listsSelf() && listing.unreached().isEmpty();
        if (node.hasPeer() && node.hasServedCopy()) {
            return true;
        } else if (listing.isIdle()) {
            return hasJoinedAll || node.listedAlone() || (node.hasStoredCopy() && !node.refused());
        }
        // An instance without a readiness probe is listed as ready while it waits itself.
        return hasJoinedAll && node.hasNeighboursCopies();
    }

    /** Whether the node has none of the cluster's data, while an instance serves that it cannot reach. */
    boolean isOvertaken(Node node) {
        return !node.hasData() && listing.listsSelf() && !Collections.disjoint(listing.serving(), listing.unreached());
    }

    /**
     * Whether a node that has served before may serve again although its peers refuse it. No peer is ready, and this
     * node may have the only copy of the data.
     */
    boolean outlastsRefusals(Node node) {
        return node.hasServed() && idleMillis >= waitMillis(node);
    }

    /** Why the node is not ready, and what ends that; empty if it needs no further peer. */
    Optional<String> obstacle(Node node) {
        if (needsNoWait(node) || outlastsRefusals(node)) {
            return Optional.empty();
        } else if (!listing.serving().isEmpty()) {
            return Optional.of(
                    "Instances at " + text(listing.serving()) + " serve, and this node has not got their data. It"
                            + " waits for as long as " + config.readyName()
                            + " lists them. Let it join them (UDP, cookie), or undo"
                            + " the rollout.");
        } else if (!listing.listsSelf()) {
            return Optional.of(
                    "DNS does not list this node among its peers, so it cannot tell whether another instance"
                            + " serves. Repair DNS, or correct barrel.p2p.discovery.dns.names or barrel.p2p.advertise-address.");
        } else if (node.refused() && !node.hasServed()) {
            return Optional.of(
                    "No instance serves, but one that may have the data refuses this node. Give both the same"
                            + " cookie, or undo the rollout.");
        }
        long remaining = waitMillis(node) - idleMillis;
        return remaining <= 0
                ? Optional.empty()
                : Optional.of("No other instance serves. This node starts the cluster within "
                        + HumanDuration.of(remaining) + ", unless one becomes ready. " + loss());
    }

    /**
     * How long the node waits while no instance serves. A peer without data does not shorten the wait. Otherwise two
     * new nodes that reach only each other would overtake an old one that restarts, or whose backoff has not ended.
     */
    private long waitMillis(Node node) {
        long timeout = config.timeout().toMillis();
        boolean isShort = node.hasServed() || node.hasServedCopy();
        return isShort ? Math.min(SHORT_WAIT_MILLIS, timeout) : timeout;
    }

    /** Describes the data that may be lost if the node becomes ready without waiting longer. */
    String loss() {
        Set<String> unreached = listing.unreached();
        return unreached.isEmpty()
                ? "DNS lists no instance that it cannot reach."
                : "It cannot reach the instances at " + text(unreached)
                        + ", which may have crashed. Without volumes or a"
                        + " database, the maps, reminders and jobs that only they have are lost when they are replaced.";
    }

    private static String text(Set<String> addresses) {
        return LogSafeText.of(String.join(", ", new TreeSet<>(addresses)));
    }
}
