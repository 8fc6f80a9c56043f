package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Follows the copies that have missed a removal whose tombstone may be gone. A node that was down or paused must not
 * bring the entry back, unless its return is one of those that an {@link Exemption} names.
 */
final class OutdatedCopies {

    /** Within this time after a pause, a node has read what waited for it. */
    private static final long UNREAD_MILLIS = 1_000;

    private final SimCluster cluster;
    private final AcknowledgedHistory record;
    private final List<DeployedNode> nodes;
    private final List<Missed> missed = new ArrayList<>();
    private long returned;

    /**
     * A node may still have an older value of a key.
     *
     * @param early whether the tombstone may be dropped for lack of room
     */
    private record Missed(DeployedNode node, RecordedChange end, EntryName key, boolean early) {

        void exempt(Exemption reason) {
            Objects.requireNonNull(end.outlived).putIfAbsent(key, early ? Exemption.DROPPED_EARLY : reason);
        }
    }

    OutdatedCopies(SimCluster cluster, AcknowledgedHistory record, List<DeployedNode> nodes) {
        this.cluster = cluster;
        this.record = record;
        this.nodes = nodes;
    }

    /** How many removed entries nodes had when they returned from a downtime or pause. */
    long returned() {
        return returned;
    }

    /**
     * The tombstones of these changes may be dropped from now on.
     *
     * @param stable whether nodes that reach each other have had the time to compare themselves
     */
    void mayDrop(Predicate<RecordedChange> which, boolean stable, boolean early) {
        review();
        for (Missed one : missed) {
            if (one.node.serves() && !(stable && nodes.stream().anyMatch(one.node::reaches))) {
                one.exempt(Exemption.RAN_APART);
            }
        }
        for (RecordedChange end : record.changes()) {
            if (end.outlived == null && which.test(end)) {
                end.outlived = new HashMap<>();
                for (DeployedNode node : nodes) {
                    boolean together = stable
                            && node.serves()
                            && nodes.stream().anyMatch(peer -> node.reaches(peer) && peer.disk.had(end));
                    if (!together && !node.disk.had(end)) {
                        keysOf(end).forEach(key -> add(new Missed(node, end, key, early)));
                    }
                }
            }
        }
    }

    private List<EntryName> keysOf(RecordedChange end) {
        return end.key.name().isEmpty()
                ? record.keys().stream()
                        .filter(key -> key.space().equals(end.key.space()))
                        .toList()
                : List.of(end.key);
    }

    private void add(Missed one) {
        DeployedNode node = one.node;
        if (!node.isPaused() && !node.disk.knows(one.key) && !record.wasRequested(node.disk, one.key)) {
            return;
        }
        if (node.serves() || node.awaySince >= one.end.retainedFrom()) {
            one.exempt(Exemption.RAN_APART);
        } else if (record.history(one.key).stream()
                .anyMatch(write ->
                        write.origin == node.disk && write.value != null && write.tick > node.confirmedUntil)) {
            one.exempt(Exemption.UNCONFIRMED_WRITE);
        }
        missed.add(one);
    }

    /** A node has started or resumed. */
    void returns(DeployedNode node) {
        if (!node.wasLongDown) {
            missed.stream().filter(one -> one.node == node).forEach(one -> one.exempt(Exemption.SHORT_DOWNTIME));
        }
        returned +=
                missed.stream().filter(one -> one.node == node && isHeld(one)).count();
    }

    /** Nodes may reach others than before. */
    void review() {
        missed.removeIf(one -> runs(one.node) && cluster.now() - one.node.resumedAt >= UNREAD_MILLIS && !isHeld(one));
        for (Missed one : missed) {
            for (DeployedNode peer : nodes) {
                if (one.node.serves() && one.node.reaches(peer)) {
                    long lineage = one.node.disk.lineage(one.key);
                    if (!isInformed(peer, one.end)) {
                        one.exempt(Exemption.UNINFORMED_PEER);
                    } else if (lineage == 0 || peer.disk.lineage(one.key) != lineage) {
                        one.exempt(Exemption.OTHER_LINEAGE);
                    }
                }
            }
        }
    }

    private boolean runs(DeployedNode node) {
        return node.serves() && cluster.isUp(node.index);
    }

    private boolean isHeld(Missed one) {
        String value = one.node.application().read(one.key);
        return value != null && one.end.supersedes(record.withValue(value));
    }

    /** Whether a node has had the tombstone, or has inherited the horizon of nodes that had it. */
    static boolean isInformed(DeployedNode node, RecordedChange end) {
        return node.disk.had(end) || node.inherited.contains(end);
    }
}
