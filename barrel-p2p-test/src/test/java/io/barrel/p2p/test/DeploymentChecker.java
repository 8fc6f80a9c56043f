package io.barrel.p2p.test;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.test.RecordedChange.EntryName;
import io.barrel.p2p.test.Violation.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Observes the nodes of a {@link Deployment}. Derives who could reach whom, and so what each node must hold according
 * to the {@link AcknowledgedHistory}.
 */
final class DeploymentChecker {

    private static final long RETENTION_MILLIS =
            ReplicaConfig.DEFAULT.tombstoneRetention().toMillis();

    /** Retention is checked when clocks jump, so it includes the time that a run simulates until the next jump. */
    private static final long BETWEEN_JUMPS_MILLIS = 600_000;

    /** Long enough for the others to mark a node as dead. */
    private static final long LONG_PAUSE_MILLIS = 10_000;

    private final SimCluster cluster;
    private final AcknowledgedHistory record;
    private final List<DeployedNode> nodes;
    private final List<Violation> violations = new ArrayList<>();
    private final Set<EntryName> cameBack = new HashSet<>();
    private long disturbedAt;
    private long healedAt = -Deployment.SWEEP_MILLIS;
    private int fired;
    private int setAside;

    /** The list of nodes is that of the deployment, which changes it. */
    DeploymentChecker(SimCluster cluster, AcknowledgedHistory record, List<DeployedNode> nodes) {
        this.cluster = cluster;
        this.record = record;
        this.nodes = nodes;
    }

    /** What has been found so far; the caller may add to it. */
    List<Violation> violations() {
        return violations;
    }

    private List<DeployedNode> peers(DeployedNode node) {
        return nodes.stream().filter(node::reaches).toList();
    }

    private DeployedNode of(DiskHistory disk) {
        return nodes.stream()
                .filter(node -> node.index == disk.node)
                .findFirst()
                .orElseThrow();
    }

    private long wall() {
        return cluster.protocols().wallMillis(0);
    }

    /** Peers may be out of reach from now on: a node that starts or wakes need not get what they have. */
    void disturbed() {
        forgetDowntimes();
        disturbedAt = cluster.now();
        for (DeployedNode node : nodes) {
            node.expected = Set.of();
            node.over = Set.of();
        }
    }

    /** Nodes that were apart can reach each other from now on. */
    void healed() {
        healedAt = cluster.now();
    }

    private boolean isStable() {
        return cluster.now() - disturbedAt >= Deployment.SWEEP_MILLIS;
    }

    /** A downtime is on record until a comparison has completed. */
    private void forgetDowntimes() {
        for (DeployedNode node : nodes) {
            if (isStable() && node.serves() && !peers(node).isEmpty()) {
                node.downSince = 0;
            }
        }
    }

    /** Whether a node may take a peer for absent: they were apart a moment ago, and it lists no such member. */
    private boolean isStranger(DeployedNode node, DeployedNode peer, Predicate<MemberStatus> status) {
        return cluster.now() - healedAt < Deployment.SWEEP_MILLIS && !lists(node, peer, status);
    }

    private boolean lists(DeployedNode node, DeployedNode peer, Predicate<MemberStatus> status) {
        return cluster.protocols().members(node.index).stream()
                .anyMatch(member -> member.node().value().equals(peer + "@sim") && status.test(member.status()));
    }

    /** A node that has started can reach what is on its own disk, and what it gets whichever of its peers it asks. */
    void started(DeployedNode node) {
        disturbedAt = cluster.now();
        List<DeployedNode> peers = peers(node);
        // A peer that has lost its neighbours cannot know whether there are any. One that was paused knows of its
        // pause.
        List<DeployedNode> ready = peers.stream()
                .filter(peer -> peer.application().isSynchronized() || (peer.ready && !peer.woken))
                .toList();
        // Just after nodes were apart, one that is about to be synchronized may be so by itself.
        boolean mended = cluster.now() - healedAt < Deployment.SWEEP_MILLIS;
        List<DeployedNode> sources = ready.isEmpty() || mended ? peers : ready;
        node.expected = new HashSet<>();
        for (RecordedChange change : record.changes()) {
            if (change.acknowledged
                    && (node.disk.had(change)
                            || (!sources.isEmpty() && sources.stream().allMatch(peer -> peer.disk.had(change))))) {
                node.expected.add(change);
            }
        }
    }

    /** A node reports for the first time since its start that it is synchronized. */
    void ready(DeployedNode node) {
        check(node, node.expected::contains, 0).stream()
                .limit(1)
                .forEach(found -> violations.add(new Violation(Kind.SYNCHRONIZED_EARLY, found.detail())));
    }

    /** A node is about to leave the cluster. */
    void leaves(DeployedNode node) {
        node.strangers = nodes.stream()
                .filter(peer -> isStranger(node, peer, status -> status != MemberStatus.LEFT))
                .toList();
    }

    /** Whether a node that stops must hand its entries over. */
    boolean isBesidePeer(DeployedNode node) {
        return !node.strangers.containsAll(peers(node));
    }

    /** The process of a node has ended. */
    void ended(DeployedNode node) {
        node.downSince = node.downSince == 0 ? wall() : node.downSince;
    }

    /** A node is about to be paused. */
    void pauses(DeployedNode node) {
        node.peersAtPause = peers(node).stream()
                .filter(peer -> !isStranger(node, peer, MemberStatus::isPresent))
                .toList();
        node.aloneAtPause =
                node.peersAtPause.stream().noneMatch(peer -> peer.ready || lists(node, peer, MemberStatus::isPresent));
    }

    /** After a long pause, a node must not fire the reminders that are over for all peers that it can reach. */
    void resumes(DeployedNode node) {
        List<DeployedNode> peers = peers(node);
        healed();
        node.resumedAt = cluster.now();
        node.woken = cluster.now() - node.pausedAt >= LONG_PAUSE_MILLIS
                && peers.stream().anyMatch(node.peersAtPause::contains);
        if (node.woken && !node.aloneAtPause) {
            node.over = record.changes().stream()
                    .filter(change -> change.key.isReminder() && change.value != null && isOver(change, peers))
                    .collect(Collectors.toSet());
        }
    }

    private boolean isOver(RecordedChange reminder, List<DeployedNode> peers) {
        return record.history(reminder.key).stream()
                .filter(end -> end.madeAt >= reminder.madeAt && end.acknowledged && end.endsAt != RecordedChange.NEVER)
                .filter(end -> end.outlived == null)
                .anyMatch(end -> peers.stream()
                        .allMatch(
                                peer -> peer.disk.had(end) && peer.application().read(reminder.key) == null));
    }

    /** A node has decided at that virtual time to fire a reminder. */
    void fired(DeployedNode node, RecordedChange reminder, long at) {
        fired++;
        if (at >= node.resumedAt && node.over.contains(reminder)) {
            violations.add(new Violation(Kind.FIRED_AFTER_PAUSE, node + " fired " + reminder + " at " + at));
        }
    }

    /** All wall clocks were set forward. */
    void jumped() {
        forgetDowntimes();
        record.passRetention(
                wall() - RETENTION_MILLIS + BETWEEN_JUMPS_MILLIS,
                (one, other) -> isStable() && of(one).serves() && of(one).reaches(of(other)),
                disk -> of(disk).isPaused());
    }

    /** No horizon is later than the retention, so only a downtime that began before it allows this. */
    void setAside(DeployedNode node, List<ReplicaEntry> entries) {
        boolean wasDown = node.downSince != 0 && node.downSince < wall() - RETENTION_MILLIS;
        for (ReplicaEntry entry : entries) {
            setAside++;
            EntryName key = DiskHistory.key(entry.key().toStringUtf8());
            if (!record.setAside(node.disk, key) || !wasDown) {
                String why = wasDown ? ", which no other node ever had" : " without a long downtime";
                violations.add(new Violation(Kind.SET_ASIDE, node + " set " + key + " aside" + why));
            }
            node.expected = node.expected.stream()
                    .filter(change -> !change.key.equals(key))
                    .collect(Collectors.toSet());
        }
    }

    /** What is wrong with the nodes, which all run and have reached each other since that time of the wall clocks. */
    List<Violation> verdict(long since) {
        List<Violation> found = new ArrayList<>();
        for (DeployedNode node : nodes) {
            if (!node.application().isSynchronized()) {
                found.add(new Violation(Kind.NEVER_SYNCHRONIZED, node + " in the end"));
            }
            found.addAll(check(node, record::isBinding, since));
        }
        return found;
    }

    private List<Violation> check(DeployedNode node, Predicate<RecordedChange> binding, long expiredBefore) {
        return record.check(node.application()::read, binding, wall(), expiredBefore, cameBack).stream()
                .map(found -> new Violation(found.kind(), node + " " + found.detail()))
                .toList();
    }

    DeploymentCounts counts() {
        List<RecordedChange> acknowledged =
                record.changes().stream().filter(change -> change.acknowledged).toList();
        return new DeploymentCounts(
                acknowledged.size(),
                fired,
                acknowledged.stream()
                        .filter(change -> !record.isBinding(change))
                        .count(),
                cameBack.size(),
                setAside,
                cluster.handled());
    }
}
