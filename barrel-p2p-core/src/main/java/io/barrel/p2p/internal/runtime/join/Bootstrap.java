package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rule for the first readiness: a new node waits for its peers as long as another instance serves. If none does, it
 * waits a bounded time, which is shorter for a node with data. Times are monotonic milliseconds. Immutable; no I/O.
 *
 * @param listing the latest answers of DNS
 * @param listedAt when they came
 * @param idleMillis for how long all answers have shown that no other instance serves
 */
record Bootstrap(BootstrapConfig config, Listing listing, long listedAt, long idleMillis) {

    /** The wait of a node with data outlasts a cached answer. */
    private static final long SHORT_WAIT_MILLIS = JoinCoordinator.DNS_CACHE_MILLIS;

    /** No more than this counts of the time between two answers, because the node may have been paused. */
    private static final long MAX_GAP_MILLIS = 10_000;

    /**
     * The answers of DNS.
     *
     * @param listsSelf whether the peers' name has this node; without that, the other name proves nothing
     * @param peers the other addresses of the peers' name
     * @param serving the other addresses of the name of the ready instances
     */
    record Listing(boolean listsSelf, Set<String> peers, Set<String> serving) {

        boolean isIdle() {
            return listsSelf && serving.isEmpty();
        }
    }

    /**
     * What the node knows of itself.
     *
     * @param hasServed whether a node has been ready with its data directory
     * @param hasServedCopy whether it has synchronized with a member that has been ready
     * @param hasPeer whether it has a neighbour, or its last one has left in order
     * @param members the addresses of the live members
     * @param listedAlone as {@link JoinCoordinator#wasListedAlone}
     * @param refused whether a seed node refuses it
     */
    record Node(
            boolean hasServed,
            boolean hasServedCopy,
            boolean hasPeer,
            Set<String> members,
            boolean listedAlone,
            boolean refused) {}

    /** Before the first answer. */
    static Bootstrap of(BootstrapConfig config) {
        return new Bootstrap(config, new Listing(false, Set.of(), Set.of()), 0, 0);
    }

    Bootstrap after(Listing next, long now) {
        long idle = listing.isIdle() && next.isIdle() ? idleMillis + Math.min(now - listedAt, MAX_GAP_MILLIS) : 0;
        return new Bootstrap(config, next, now, idle);
    }

    /** Whether the node has the data of a member that has been ready, or all that DNS lists are its members. */
    boolean needsNoWait(Node node) {
        return (node.hasPeer() && node.hasServedCopy())
                || (listing.isIdle()
                        && (node.listedAlone()
                                || (node.hasPeer() && unreached(node).isEmpty())));
    }

    /** Whether it serves again although peers refuse it: they are not ready, and it may have the only copy. */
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
                            + " cookie, or delete that instance to give up its data.");
        }
        long remaining = waitMillis(node) - idleMillis;
        return remaining <= 0
                ? Optional.empty()
                : Optional.of("No other instance serves. This node starts the cluster within "
                        + HumanDuration.of(remaining) + ", unless one becomes ready. " + loss(node));
    }

    /**
     * A peer without data does not shorten the wait. Otherwise two new nodes that reach only each other would overtake
     * an old one that restarts, or whose backoff has not ended.
     */
    private long waitMillis(Node node) {
        long timeout = config.timeout().toMillis();
        boolean isShort = node.hasServed() || node.hasServedCopy();
        return isShort ? Math.min(SHORT_WAIT_MILLIS, timeout) : timeout;
    }

    /** What is given up if the node goes on. */
    String loss(Node node) {
        Set<String> unreached = unreached(node);
        return unreached.isEmpty()
                ? "DNS lists no instance that it cannot reach."
                : "It cannot reach the instances at " + text(unreached)
                        + ", which may have crashed. Without volumes or a"
                        + " database, the maps, reminders and jobs that only they have are lost when they are replaced.";
    }

    private Set<String> unreached(Node node) {
        Set<String> unreached = new TreeSet<>(listing.peers());
        unreached.removeAll(node.members());
        return unreached;
    }

    private static String text(Set<String> addresses) {
        return LogSafeText.of(String.join(", ", new TreeSet<>(addresses)));
    }
}
