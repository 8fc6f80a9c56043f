package io.barrel.p2p.spring.boot.internal.lifecycle;

import static io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness.isSearching;

import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason.Kind;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that the readiness of a running node depends on, at one moment. {@link #reasons} is a pure function of it.
 *
 * @param needsData whether the application uses maps, reminders or jobs; it may be false once they are synchronized
 * @param awaited what the start of the node waits for; null if nothing
 * @param obstacle why a node with {@code ready-dns-name} still waits for its peers; null if it does not
 * @param mayBeAlone whether the wait for peers has ended, with or without one
 * @param isNewcomer whether the node has not been ready yet, and needs peers
 * @param whenStarted the node as it was when the application first accepted traffic; null before that
 */
record ReadinessSnapshot(
        NodeInfo info,
        JoinStatus join,
        boolean isRefused,
        int neighbours,
        SyncStatus sync,
        boolean needsData,
        @Nullable Throwable storeFailure,
        boolean storeWasDamaged,
        @Nullable StartWait awaited,
        @Nullable String obstacle,
        boolean mayBeAlone,
        boolean isNewcomer,
        @Nullable NodeInfo whenStarted) {

    /** Why the node cannot serve with these settings, in the order of the kinds; empty if it can. */
    List<UnreadyReason> reasons(int minimumPeers, boolean servesIsolated) {
        Map<Kind, String> found = new EnumMap<>(Kind.class);
        if (storeFailure != null) {
            found.put(Kind.STORE_FAILING, String.valueOf(storeFailure.getMessage()));
        }
        // A refusal stalls the rollout of a new node. It must not also take the existing node out of service.
        if (whenStarted == null || !isRefused || join == JoinStatus.DISPLACED) {
            checkStart(found);
        }
        checkPeers(minimumPeers, servesIsolated, found);
        return found.entrySet().stream()
                .map(reason -> new UnreadyReason(reason.getKey(), reason.getValue()))
                .toList();
    }

    private void checkStart(Map<Kind, String> found) {
        if (join.isBlocked() || (isRefused && isSearching(info) && !mayBeAlone && join != JoinStatus.UNVERIFIED)) {
            found.put(Kind.REFUSED, refusal(join, info));
        }
        // A lone node has nobody to wait for.
        if (storeWasDamaged
                && info.state() != NodeState.ALONE
                && info.departedPeers() == 0
                && (info.state() == NodeState.JOINED ? info.catchingUp() : !mayBeAlone)) {
            found.put(
                    Kind.STORE_DAMAGED,
                    "The store was damaged, and no peer has sent the lost entries yet. If no peer is left, restart the node with barrel.p2p.force-start=true to go on without them.");
        }
        // A newcomer may have given up waiting before it found its cluster.
        boolean hasData = isNewcomer ? sync.state() == SyncState.SYNCHRONIZED : sync.hasBeenSynchronized();
        if (!hasData && needsData) {
            long expected = sync.expectedEntries();
            String progress = expected == 0 ? "" : " Entries so far: " + sync.entries() + " of " + expected + ".";
            found.put(
                    sync.state() == SyncState.FULL ? Kind.HEAP_FULL : Kind.NOT_SYNCHRONIZED,
                    sync.problem()
                            .orElse("Waiting for the cluster's maps, reminders and jobs."
                                    + (awaited == null || awaited.reason() == StartWait.Reason.SEARCHING
                                            ? progress
                                            : " " + awaited)));
        }
        // A node that has served without a cluster stays in service when its first peer arrives.
        boolean hasServed = whenStarted != null
                && !whenStarted.catchingUp()
                && whenStarted.startedAt().equals(info.startedAt());
        if (info.catchingUp() && !hasServed) {
            found.put(Kind.CATCHING_UP, "Waiting for the cluster's members and services.");
        }
    }

    static String refusal(JoinStatus join, NodeInfo info) {
        if (join == JoinStatus.DISPLACED) {
            return "A later start of this node has taken its place. The wait ends when that process stops.";
        }
        if (join == JoinStatus.FOREIGN_DATA) {
            return "The stored data belongs to another cookie. The problem foreign_data says how to go on.";
        }
        String cause = join == JoinStatus.AWAITING_DATABASE
                ? "This node or its seed nodes cannot use the database. If this node can use the store, it serves from the tables within a minute: "
                : "Authentication with the seed nodes fails, and serving without them would cause a split-brain: ";
        return cause + info.attempts().reasons() + ". Correct that cause, or stop those nodes.";
    }

    private void checkPeers(int minimumPeers, boolean servesIsolated, Map<Kind, String> found) {
        int peers = neighbours + info.departedPeers();
        // Otherwise the rollout that introduces the library would wait for a second node, which waits for the rollout.
        boolean isFirst = mayBeAlone || (minimumPeers == 1 && info.attempts().first());
        if (info.state() == NodeState.LEFT) {
            found.put(Kind.LEFT, "The node has left its cluster. Join again, or restart the application.");
        } else if (info.state() == NodeState.ISOLATED && !servesIsolated) {
            found.put(
                    Kind.ISOLATED,
                    "All neighbours fell silent, and barrel.p2p.health.isolated is down. The node is ready again when a peer returns or a new one joins.");
        } else if (obstacle != null && !mayBeAlone) {
            found.put(Kind.TOO_FEW_PEERS, obstacle);
        } else if (info.state() == NodeState.ISOLATED) {
            if (isNewcomer && !mayBeAlone) {
                found.put(
                        Kind.ISOLATED,
                        "All neighbours fell silent before the node was ready. Restart it if they are gone for good.");
            }
        } else if (!isFirst && (peers < minimumPeers || (minimumPeers > 0 && isSearching(info)))) {
            String seeds = String.join(", ", info.attempts().reasons().keySet());
            found.put(
                    Kind.TOO_FEW_PEERS,
                    "The node has " + Problem.count(peers, "neighbour") + ", and barrel.p2p.health.minimum-peers is "
                            + minimumPeers + "." + (seeds.isEmpty() ? "" : " It waits for " + seeds + "."));
        }
    }
}
