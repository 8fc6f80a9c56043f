package io.barrel.p2p.test;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.test.RecordedChange.EntryName;
import io.barrel.p2p.test.Violation.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

    /** An hour, less what a node may have run after it last recorded that. */
    private static final long LONG_DOWNTIME_MILLIS = 3_500_000;

    /** Long enough for a peer to confirm a write. */
    private static final long CONFIRM_MILLIS = 10_000;

    private final SimCluster cluster;
    private final AcknowledgedHistory record;
    private final List<DeployedNode> nodes;
    private final List<Violation> violations = new ArrayList<>();
    private final OutdatedCopies outdated;
    private long disturbedAt;
    private long healedAt = -Deployment.SWEEP_MILLIS;
    private int fired;
    private long jumpedAt = -Deployment.SWEEP_MILLIS;
    private boolean earlyDropReported;
    private @Nullable String crowded;

    /** No node may have a later horizon, unless the retention allows it. */
    private long earlyHorizon;

    /** The list of nodes is that of the deployment, which changes it. */
    DeploymentChecker(SimCluster cluster, AcknowledgedHistory record, List<DeployedNode> nodes) {
        this.cluster = cluster;
        this.record = record;
        this.nodes = nodes;
        this.outdated = new OutdatedCopies(cluster, record, nodes);
    }

    /** What has been found so far; the caller may add to it. */
    List<Violation> violations() {
        return violations;
    }

    private List<DeployedNode> peers(DeployedNode node) {
        return nodes.stream().filter(node::reaches).toList();
    }

    private long wall() {
        return cluster.protocols().trueMillis();
    }

    /** Peers may be out of reach from now on: a node that starts or wakes need not get what they have. */
    void disturbed() {
        forgetDowntimes();
        confirmWrites();
        disturbedAt = cluster.now();
        for (DeployedNode node : nodes) {
            node.expected = Set.of();
            node.over = Set.of();
            node.inheriting = node.inheriting == null ? null : Set.of();
        }
    }

    private void confirmWrites() {
        long until = cluster.now() - CONFIRM_MILLIS;
        for (DeployedNode node : nodes) {
            if (until >= Math.max(disturbedAt, Math.max(jumpedAt, healedAt) + Deployment.SWEEP_MILLIS)
                    && node.serves()
                    && !peers(node).isEmpty()) {
                node.confirmedUntil = until;
            }
        }
    }

    /** Nodes may reach others than before. */
    void regrouped() {
        for (DeployedNode node : nodes) {
            node.hasOutdatedSource |=
                    !node.wasReady && peers(node).stream().anyMatch(peer -> peer.wasLongDown || peer.hasOutdatedSource);
        }
        outdated.review();
    }

    /** A node runs again. */
    void returned(DeployedNode node) {
        node.wasLongDown |= node.downSince != 0 && wall() - node.awaySince > LONG_DOWNTIME_MILLIS;
        outdated.returns(node);
        regrouped();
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
                node.wasLongDown = false;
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
        node.inheriting = node.inheriting != null || sources.isEmpty()
                ? Set.of()
                : record.changes().stream()
                        .filter(end -> end.outlived != null
                                && peers.stream().allMatch(peer -> OutdatedCopies.isInformed(peer, end)))
                        .collect(Collectors.toSet());
        node.over = sources.isEmpty() ? Set.of() : overFor(sources);
        returned(node);
    }

    /** A node reports for the first time since its start that it is synchronized. */
    void ready(DeployedNode node) {
        node.wasReady = true;
        if (node.inherited.isEmpty()) {
            node.inherited = Objects.requireNonNull(node.inheriting);
        }
        check(node, node.expected::contains, 0).stream()
                .limit(1)
                .forEach(found -> violations.add(new Violation(Kind.SYNCHRONIZED_EARLY, found.toString())));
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

    /** A node is about to stop running, or has just stopped. */
    void away(DeployedNode node) {
        node.awaySince = node.isPaused() ? node.awaySince : wall();
        recordDowntime(node);
    }

    /** A node cannot tell a step of its clock from a suspension. */
    void clockSteps(DeployedNode node, long millis) {
        node.wasLongDown |= Math.abs(millis) > LONG_DOWNTIME_MILLIS;
        recordDowntime(node);
    }

    private void recordDowntime(DeployedNode node) {
        long since = wall() + Math.min(0, node.believedAhead);
        node.downSince = node.downSince == 0 ? since : Math.min(since, node.downSince);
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
            node.over = overFor(peers);
        }
    }

    /** The removals and firings that have ended a reminder on all these nodes. */
    private Set<RecordedChange> overFor(List<DeployedNode> peers) {
        return record.changes().stream()
                .filter(end -> end.key.isReminder() && end.value == null && end.acknowledged)
                .filter(end -> peers.stream()
                        .allMatch(peer -> OutdatedCopies.isInformed(peer, end)
                                && peer.application().read(end.key) == null))
                .collect(Collectors.toSet());
    }

    /** A node has decided at that virtual time to fire a reminder. */
    void fired(DeployedNode node, RecordedChange reminder, long at) {
        fired++;
        String what = node + " fired " + reminder + " at " + at;
        long early = reminder.dueAt - wall();
        if (early > Math.max(0, node.believedAhead) - Math.min(0, reminder.believedAhead)
                && reminder.dueAt > reminder.believedTime) {
            violations.add(new Violation(Kind.FIRED_EARLY, what + ", " + early + " ms early"));
        } else if (early > 0) {
            record.exempt(Exemption.DUE_BY_CLOCK, reminder);
        }
        for (RecordedChange end : record.history(reminder.key)) {
            boolean known = node.over.contains(end)
                    || (end.value == null && node.disk.hadEndBefore(end, wall() - (cluster.now() - at)));
            if (at >= node.resumedAt && known && end.supersedes(reminder) && !record.exemptReturn(reminder, end)) {
                violations.add(new Violation(Kind.FIRED_AGAIN, what + " after " + end));
            }
        }
    }

    /** All wall clocks are about to be set forward by that much. */
    void jumps(long millis) {
        forgetDowntimes();
        confirmWrites();
        jumpedAt = cluster.now();
        reaches(wall() + millis);
    }

    private void reaches(long time) {
        long soon = time + BETWEEN_JUMPS_MILLIS;
        outdated.mayDrop(
                end -> Math.min(end.endsAt, end.calledAt) <= soon && end.retainedFrom() <= soon - RETENTION_MILLIS,
                isStable(),
                false);
    }

    /** A node may have acted on a clock that is so far ahead, until now. */
    void believed(long ahead) {
        record.changes().forEach(change -> change.believedTime = Math.max(change.believedTime, wall() + ahead));
        if (ahead > BETWEEN_JUMPS_MILLIS) {
            earlyHorizon = Math.max(earlyHorizon, wall() + Math.min(0, ahead - RETENTION_MILLIS));
            reaches(wall() + ahead);
        }
    }

    /** A node reports that it has dropped tombstones for lack of room. */
    void earlyDropReported() {
        earlyDropReported = true;
        dropEarly();
    }

    /** A map has just got more tombstones than their own part of the heap takes. */
    void purged() {
        earlyHorizon = wall();
    }

    /** The tombstones of that map, and of no other, may go early from now on, but not silently. */
    void mayDropEarly(String map) {
        crowded = map;
        dropEarly();
    }

    private void dropEarly() {
        if (earlyDropReported) {
            outdated.mayDrop(end -> end.value == null && end.key.space().equals(crowded), isStable(), true);
        }
    }

    /** Only a downtime of over an hour that began before the latest possible horizon allows this, or a copy of one. */
    void setAside(DeployedNode node, List<ReplicaEntry> entries) {
        long horizon = Math.max(earlyHorizon, wall() - RETENTION_MILLIS);
        boolean wasDown = (node.wasLongDown && node.downSince < horizon) || node.hasOutdatedSource;
        for (ReplicaEntry entry : entries) {
            EntryName key = DiskHistory.key(entry.key().toStringUtf8());
            record.exempt(Exemption.SET_ASIDE, key);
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
        return record
                .check(node.application()::read, binding, wall() + Math.max(0, node.believedAhead), expiredBefore)
                .stream()
                .map(found -> new Violation(found.kind(), node + " " + found.detail()))
                .toList();
    }

    DeploymentCounts counts() {
        List<RecordedChange> acknowledged = record.changes().stream()
                .filter(change -> change.acknowledged && change.finishes == null)
                .toList();
        acknowledged.stream()
                .filter(change -> !record.isBinding(change))
                .forEach(change -> record.exempt(Exemption.LAST_COPY_GONE, change));
        return new DeploymentCounts(
                acknowledged.size(), fired, outdated.returned(), cluster.handled(), record.exemptions());
    }
}
