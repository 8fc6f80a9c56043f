package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.clock.LocalHealth;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.memory.BoundedMap;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CatchUp;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The roster of one node: a replica with one entry for each member, which only the member itself and nodes that cannot
 * reach it write (docs/contributing/protocol.md, Roster). There are no heartbeats: a neighbour notices a lost link, and
 * another node a failed probe. They broadcast that they suspect the member. The member refutes it by increasing its
 * refutation, and any node that received something from it a moment ago vouches for it.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects
 * must not call it. {@link #view} is for any thread.
 */
public final class RosterReplica {

    /** Links whose incarnation is remembered: many times as many as an active view has. */
    private static final int MAX_LINK_INCARNATIONS = 256;

    private final RosterContext context;
    private final Effects<ReplicaMessage, RosterTimer, RosterOutput> effects;
    private final MemberStore store;
    private final MemberViewUpdater members;
    private final SuspicionProtocol suspicionProtocol;
    private final Prober prober;
    private final MassFailureProbe massFailureProbe;
    private final PauseDetector.Watch pauses;
    private final LocalHealth health;
    private final RepairBackoff backoff;
    private final LocalMembership local;
    private final Set<NodeId> neighbours = new HashSet<>();

    /** The neighbours, or those that this node had when it left. */
    private final Set<NodeId> rttPeers = new HashSet<>();

    private final BoundedMap<NodeId, Long> linkIncarnations = new BoundedMap<>(MAX_LINK_INCARNATIONS);
    private final long retractWindowMillis;
    private long now;

    /**
     * An empty roster, not started.
     *
     * @param self this node
     * @param config parameters of the roster
     * @param replica parameters of anti-entropy
     * @param keepAliveMillis how often an active peer that is silent gets a keep-alive
     * @param idleMillis silence after which a link to an active peer is lost
     * @param links which links are up, and when traffic arrived over them
     * @param wallMillis milliseconds since 1970; may step
     * @param pauses the pauses of the node
     * @param random the only source of randomness
     * @param effects through which it acts
     */
    public RosterReplica(
            RosterSelf self,
            RosterConfig config,
            ReplicaConfig replica,
            long keepAliveMillis,
            long idleMillis,
            RosterLinks links,
            LongSupplier wallMillis,
            PauseDetector pauses,
            RandomGenerator random,
            Effects<ReplicaMessage, RosterTimer, RosterOutput> effects) {
        this.context = new RosterContext(
                self.node(), config, keepAliveMillis, links, wallMillis, random, new RosterView(), effects);
        this.effects = effects;
        this.store = new MemberStore(context, replica, this::onChanged);
        this.members = new MemberViewUpdater(self.node(), context.view(), effects::emit);
        this.local = new LocalMembership(self, context, store, () -> !neighbours.isEmpty());
        this.backoff = new RepairBackoff(context.view()::countPresent, new RoundTrips(rttPeers, links::rttNanos));
        this.suspicionProtocol =
                new SuspicionProtocol(context, store, members, local::isIsolated, this::maxRttNanos, backoff);
        this.prober = new Prober(context, this::present);
        this.massFailureProbe = new MassFailureProbe(context, members, prober, neighbours::contains, backoff);
        this.pauses = pauses.watch(PauseDetector.PAUSE_MILLIS);
        this.health = pauses.health();
        this.retractWindowMillis = 2 * idleMillis;
    }

    /** The roster for applications. Any thread. */
    public RosterView view() {
        return context.view();
    }

    /** The liveness of a member; null if it is unknown. */
    public @Nullable MemberLiveness liveness(NodeId node) {
        return context.view().liveness(node);
    }

    /** How far repair work backs off. */
    public RepairBackoff backoff() {
        return backoff;
    }

    /** Brings this replica up to date after a pause. */
    public CatchUp catchUp() {
        return store.catchUp();
    }

    /** How long a suspicion lasts that so many nodes have raised, in milliseconds. */
    public long suspicionMillis(int accusers) {
        return new SuspicionTimeouts(context.config()).of(accusers);
    }

    /** Equal on nodes whose replicas hold the same. */
    public long digest() {
        return store.digest();
    }

    /** Whether a sync session with another node was completed. */
    public boolean hasCompletedSync() {
        return store.hasCompletedSync();
    }

    /** Adds members without events, as if they had been known for long. Before the start; see {@link #entries}. */
    public void install(Map<NodeId, ReplicaEntry> entries) {
        store.install(entries.values());
        entries.forEach(members::install);
    }

    /** Entries of members that are alive, which many rosters may share. */
    public static Map<NodeId, ReplicaEntry> entries(Collection<RosterSelf> alive, long sinceMillis) {
        Map<NodeId, ReplicaEntry> entries = new LinkedHashMap<>();
        alive.forEach(self -> entries.put(self.node(), RosterCodec.encode(LocalEntry.alive(self, sinceMillis))));
        return entries;
    }

    /** Sets the time, in milliseconds of a monotonic clock. Must be called before each input. */
    public void advanceTime(long when) {
        now = when;
        PauseDetector.Pause pause = pauses.poll();
        if (pause != null && local.isJoined()) {
            suspicionProtocol.extend(pause.monotonicMillis());
        }
    }

    /** An anti-entropy message of a peer arrived over its link. */
    public void onReceived(NodeId from, ReplicaMessage message) {
        store.handle(new ReplicaInput.Received(from, message), now);
    }

    /** This node advertises another address from now on. */
    public void onAddressChanged(PeerAddress address) {
        local.onAddressChanged(address, now);
    }

    /** Another node knows this node by that incarnation: unless its own is later, it continues with the next. */
    public void onHigherIncarnation(long incarnation) {
        local.onHigherIncarnation(incarnation, now);
    }

    /** This node starts, or joins again after it left. */
    public void start() {
        if (local.isJoined()) {
            return;
        }
        local.join(now);
        scheduleProbe();
        if (!neighbours.isEmpty()) {
            // Probes from before the node left ended without a result.
            probePresumedDead();
        }
    }

    /**
     * Whether a pause of this process is the likely reason for lost links, and not its peers. After Dadgar, Phillips
     * and Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", DSN 2018.
     */
    private boolean isHeldOff() {
        return !health.hasTimedOut() && (health.isStarved() || pauses.hasResumedWithin(retractWindowMillis, now));
    }

    /**
     * The wall clock was ahead and is right now: the entries that were written meanwhile are written again.
     *
     * @param incarnation the new one of this node, which may be lower than the former
     */
    public void onClockSetBack(long incarnation) {
        store.rewriteFutureTimestamps(now).forEach(node -> members.update(node, store.entryOf(node)));
        local.onClockSetBack(incarnation, now);
    }

    /** This node leaves on request, and announces that. */
    public void leave() {
        if (!local.isJoined()) {
            return;
        }
        prober.stop();
        massFailureProbe.stop();
        local.leave(now);
        context.cancel(new RosterTimer.Probe());
    }

    private void scheduleProbe() {
        long period = context.config().probePeriod().toMillis();
        long jitter = context.random().nextLong(-period / 4, period / 4 + 1);
        context.schedule(new RosterTimer.Probe(), period + jitter);
    }

    /** A timer fired. */
    public void onTimer(RosterTimer timer) {
        if (timer instanceof RosterTimer.OfReplica replicaTimer) {
            store.handle(new ReplicaInput.TimerFired(replicaTimer.timer()), now);
        } else if (timer instanceof RosterTimer.Suspicion && health.isStarved() && neighbours.isEmpty()) {
            // The fault is more likely with this node.
            context.schedule(timer, PauseDetector.HEARTBEAT_MILLIS);
        } else if (timer instanceof RosterTimer.Suspicion suspicion) {
            suspicionProtocol.expire(suspicion.node(), prober.isPending(suspicion.node()), now);
        } else if (!local.isJoined()) {
            // The other timers are for a node that is in the cluster.
        } else if (timer instanceof RosterTimer.Vouch vouch) {
            suspicionProtocol.onVouchTimer(vouch, now);
        } else if (timer instanceof RosterTimer.ProbeWave) {
            massFailureProbe.onTimer(now);
        } else if (timer instanceof RosterTimer.Probe) {
            prober.probeRandom(members.randomAlive(context.random(), context.links()::isLinked));
            scheduleProbe();
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    /** A peer entered the active view. */
    public void onNeighbourUp(NodeId peer) {
        boolean wasIsolated = neighbours.isEmpty();
        neighbours.add(peer);
        rttPeers.retainAll(neighbours);
        rttPeers.add(peer);
        store.handle(new ReplicaInput.NeighbourUp(peer), now);
        local.announce(now);
        if (wasIsolated) {
            probePresumedDead();
        }
    }

    /** Probes the members presumed dead while this node was isolated, before they are accused or shown alive again. */
    private void probePresumedDead() {
        members.presumedDead().forEach(node -> prober.enqueue(node, SuspicionReason.LINK_LOST));
    }

    private long maxRttNanos() {
        return neighbours.stream().mapToLong(context.links()::rttNanos).max().orElse(0);
    }

    /**
     * A peer left the active view, or its port was closed before it answered the proposal of an edge.
     *
     * @param portClosed whether its link ended because its host reports its port as closed
     */
    public void onNeighbourDown(NodeId peer, DownReason reason, boolean portClosed) {
        neighbours.remove(peer);
        store.handle(new ReplicaInput.NeighbourDown(peer), now);
        if (!local.isJoined()) {
            return;
        }
        rttPeers.remove(peer);
        if (reason == DownReason.NODEDOWN && !context.links().isLinked(peer) && !isFormerIncarnation(peer)) {
            if (isHeldOff() && !portClosed) {
                prober.enqueue(peer, SuspicionReason.LINK_LOST);
            } else {
                suspicionProtocol.accuse(peer, SuspicionReason.LINK_LOST, portClosed, now);
            }
        }
        if (reason == DownReason.NODEDOWN || reason == DownReason.GRACEFUL) {
            massFailureProbe.onNeighbourLost(neighbours.isEmpty(), now);
        }
        if (neighbours.isEmpty()) {
            local.onLastNeighbourLost();
            suspicionProtocol.retractRecent(now - retractWindowMillis, now);
        }
    }

    /** Whether the lost link was to an earlier incarnation of the peer. */
    private boolean isFormerIncarnation(NodeId peer) {
        MemberEntry held = member(peer);
        boolean former = held != null && isLinkedToFormer(held);
        linkIncarnations.remove(peer);
        return former;
    }

    private boolean isLinkedToFormer(MemberEntry member) {
        Long linked = linkIncarnations.get(member.node());
        return linked != null && store.isFormer(linked, member.incarnation());
    }

    /** An earlier incarnation counts only for a dead member, because any answer speaks against a suspicion. */
    private boolean isLinkedToOtherIncarnation(MemberEntry member) {
        Long linked = linkIncarnations.get(member.node());
        return linked != null
                && (store.isFormer(member.incarnation(), linked)
                        || (linked != member.incarnation() && context.view().isDead(member.node())));
    }

    /** A link to a peer is up, a new one or a replacement: the peer is alive with this incarnation. */
    public void onLinked(NodeId peer, long incarnation) {
        linkIncarnations.put(peer, incarnation);
        if (local.isJoined()) {
            suspicionProtocol.onLinked(peer, incarnation, now);
        }
    }

    /** A {@link RosterOutput.Probe} ended; if it reached the member, {@link #onLinked} came before. */
    public void onProbeEnded(NodeId node, boolean reached) {
        Prober.Probe probe = prober.onProbeEnded(node);
        boolean partOfWave = massFailureProbe.onProbeEnded(node, reached);
        MemberEntry member = member(node);
        if (probe == null || !local.isJoined() || member == null || member.incarnation() != probe.incarnation()) {
            return;
        }
        if (reached && !partOfWave && probe.reason() == SuspicionReason.PROBE_FAILED && isLinkedToFormer(member)) {
            // The member's clock was set back. It refutes this, unless it has left meanwhile.
            suspicionProtocol.accuse(node, probe.reason(), false, now);
        } else if (reached || context.links().isLinked(node)) {
            // A restarted member is shown alive by its new entry, not by that of its former incarnation.
            if (!isLinkedToOtherIncarnation(member)) {
                suspicionProtocol.onReached(node, now);
            }
            if (partOfWave) {
                store.handle(new ReplicaInput.SyncWith(node), now);
                effects.emit(new RosterOutput.MemberReached(new Peer(node, member.address())));
            }
        } else if (isHeldOff()) {
            // The dial may have failed because this process was paused.
            prober.enqueue(node, probe.reason());
        } else {
            suspicionProtocol.accuse(node, probe.reason(), false, now);
        }
    }

    /** A broadcast of another node to the roster's topic arrived. */
    public void onDelivered(NodeId origin, RosterBroadcast broadcast) {
        if (broadcast instanceof RosterBroadcast.Delta delta) {
            delta.entries().forEach(entry -> onDelta(origin, entry));
        } else if (broadcast instanceof RosterBroadcast.Vouch vouch) {
            // A member does not vouch for itself.
            if (!origin.equals(vouch.node())) {
                suspicionProtocol.onReceived(origin, vouch, now);
            }
        } else {
            throw new UnhandledCaseException(broadcast);
        }
    }

    private void onDelta(NodeId origin, ReplicaEntry entry) {
        Optional<Refusal> refusal = store.refusal(entry);
        if (refusal.isPresent()) {
            store.refuse(origin, entry, refusal.get());
            return;
        }
        if (store.isExpired(entry)) {
            return;
        }
        MemberEntry member = RosterCodec.decode(entry);
        NodeId author = member.accuser() == null ? member.node() : member.accuser();
        if (!author.equals(origin)) {
            effects.emit(new RosterOutput.Refused(
                    origin,
                    member.node() + " " + member.status().word() + " in the name of " + author,
                    Refusal.FORGED));
        } else if (member.node().equals(context.self())) {
            local.onEntryAboutSelf(member, now);
        } else if (member.accuser() != null) {
            suspicionProtocol.onReceived(store.isOld(member) ? member.withSince(context.wallMillis()) : member, now);
        } else {
            store.merge(origin, entry, now);
        }
    }

    private void onChanged(ReplicaOutput.Changed changed) {
        ReplicaEntry after = changed.after();
        ReplicaEntry before = changed.before();
        if (after == null) {
            if (before != null) {
                members.update(MemberStore.nodeOf(before.key()), null);
            }
            return;
        }
        MemberEntry member = RosterCodec.decode(after);
        NodeId node = member.node();
        if (node.equals(context.self())) {
            members.update(node, after);
            local.onEntryAboutSelf(member, now);
            return;
        }
        suspicionProtocol.onEntryChanged(member, now);
        if (members.isOverrideStale(member)) {
            members.clearOverride(node, after);
        }
        members.update(node, after);
    }

    /** Some random members shown as alive; fewer than asked for if there are no more, or if very many are gone. */
    public List<Peer> randomAlive(int max, Predicate<NodeId> excluded) {
        return members.randomAlive(context.random(), max, excluded);
    }

    /** Whether a member is shown as alive. */
    public boolean isAlive(NodeId node) {
        return members.visibleStatus(node) == MemberStatus.ALIVE;
    }

    /** The entry of a member in the replica; null if there is none. */
    @Nullable
    MemberEntry member(NodeId node) {
        return store.member(node);
    }

    /** A member that has not left. */
    private @Nullable MemberEntry present(NodeId node) {
        return members.visibleStatus(node) == MemberStatus.LEFT ? null : member(node);
    }
}
