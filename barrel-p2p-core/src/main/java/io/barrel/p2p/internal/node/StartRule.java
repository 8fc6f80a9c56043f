package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.node.StartWait.Reason;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node may start without its cluster, unless it knows of somebody who may have newer data (docs/reference/nodes.md).
 * The components are what a node knows that has synchronized with no member in service.
 *
 * @param pods null if the node has no DNS name for the ready pods
 * @param isIdle whether those answers have shown no ready pod for longer than a cached one lasts
 * @param seeds null before the first search has ended
 * @param refusing the seed nodes that have refused it lately
 * @param hasTables whether it has read a database that has the cluster's entries
 * @param hasRecord whether members are on record, here or on a node that is present
 * @param missing those of them that are not present
 * @param isOutdated whether it has data and is not exempt, and that record is older than the tombstone retention
 * @param wasInService whether its own data directory has such a record
 * @param isEmpty whether its data directory had no record, and no data that was ever synchronized
 * @param expectsDials whether it is alone, and has had members whose names it does not know
 * @param failedDials the nodes that have dialled it in vain, and are no members
 * @param hasPeers whether another member is present
 * @param isSettled whether no recorded member and no entry has arrived for a moment
 * @param hasListened whether running members have had the time to dial it
 */
record StartRule(
        @Nullable ReadyPods pods,
        boolean isIdle,
        @Nullable SeedResults seeds,
        List<String> refusing,
        boolean hasTables,
        boolean hasRecord,
        List<NodeId> missing,
        boolean isOutdated,
        boolean wasInService,
        boolean isEmpty,
        boolean expectsDials,
        List<NodeId> failedDials,
        boolean hasPeers,
        boolean isSettled,
        boolean hasListened) {

    /** What the node must wait for, before or after the bootstrap timeout; empty if it may start. */
    Optional<StartWait> decide(boolean timedOut) {
        if (pods != null && pods.hasUnreachedReadyPod()) {
            return waitFor(Reason.READY_POD, pods.ready());
        } else if (pods != null && !pods.listsSelf()) {
            return waitFor(Reason.NOT_LISTED, List.of());
        } else if (!refusing.isEmpty() && !outlastsRefusals()) {
            return waitFor(Reason.REFUSED, refusing);
        } else if (hasTables) {
            return Optional.empty();
        } else if (pods != null
                && !isIdle
                && !timedOut
                && !(hasPeers && pods.unreached().isEmpty())) {
            return waitFor(Reason.SEARCHING, List.of());
        } else if (!missing.isEmpty() && isOutdated) {
            return waitFor(Reason.OUTDATED, missing);
        } else if (timedOut) {
            return Optional.empty();
        } else if (!missing.isEmpty()) {
            return waitFor(Reason.MEMBERS, missing);
        } else if (seeds == null) {
            return waitFor(Reason.SEARCHING, List.of());
        } else if (!seeds.hasOthers() && !failedDials.isEmpty()) {
            return waitFor(Reason.FAILED_DIALS, failedDials);
        } else if (!seeds.hasOthers() && expectsDials) {
            return waitFor(Reason.MEMBERS, List.of("(their names are not on record)"));
        }
        Collection<String> silent = pods == null ? seeds.silent() : pods.unreached();
        if (!silent.isEmpty() && !hasRecord && !(isEmpty && seeds.isFirst())) {
            return waitFor(Reason.SILENT_SEEDS, silent);
        }
        boolean listens = seeds.listsSelf() && !seeds.hasOthers() && !hasListened;
        return listens || !isSettled ? waitFor(Reason.SEARCHING, List.of()) : Optional.empty();
    }

    /** Pods that refuse this one have no newer data if none is ready, while this one may have the only copy. */
    boolean outlastsRefusals() {
        return isIdle && wasInService;
    }

    private static Optional<StartWait> waitFor(Reason reason, Collection<?> whom) {
        return Optional.of(StartWait.of(reason, whom));
    }
}
