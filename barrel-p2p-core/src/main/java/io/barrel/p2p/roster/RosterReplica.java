package io.barrel.p2p.roster;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaMessage;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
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
 * reach it write (docs/protocol.md, Roster). There are no heartbeats: a neighbour notices a lost link, and another node a
 * failed probe. They broadcast that they suspect the member. The member refutes it by increasing its refutation, and any
 * node that received something from it a moment ago vouches for it.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects must not
 * call {@link #handle}. {@link #view} is for any thread.
 */
public final class RosterReplica {

    /** Links whose incarnation is remembered: many times as many as an active view has. */
    private static final int MAX_LIVES = 256;

    private final RosterContext context;
    private final Effects<ReplicaMessage, RosterTimer, RosterOutput> effects;
    private final MemberStore store;
    private final Members members;
    private final Trials trials;
    private final Probing probing;
    private final Survey survey;
    private final PauseGuard guard;
    private final OwnMembership own;
    private final Set<NodeId> neighbors = new HashSet<>();
    private final Map<NodeId, Long> lives = new LinkedHashMap<>();
    private final long forgivenessMillis;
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
            RandomGenerator random,
            Effects<ReplicaMessage, RosterTimer, RosterOutput> effects) {
        this.context = new RosterContext(
                self.node(), config, keepAliveMillis, links, wallMillis, random, new RosterView(), effects);
        this.effects = effects;
        this.store = new MemberStore(context, replica, this::onChanged);
        this.members = new Members(self.node(), context.view(), effects::emit);
        this.own = new OwnMembership(self, context, store, () -> !neighbors.isEmpty());
        this.trials = new Trials(context, store, members, own::isCutOff);
        this.probing = new Probing(context, this::present);
        this.survey = new Survey(context, members, probing);
        this.guard = new PauseGuard(2 * idleMillis);
        this.forgivenessMillis = 2 * idleMillis;
    }

    /** The roster for applications. Any thread. */
    public Roster view() {
        return context.view();
    }

    /** The liveness of a member; null if it is unknown. */
    public @Nullable Standing standing(NodeId node) {
        return context.view().standing(node);
    }

    /** Equal on nodes whose replicas hold the same. */
    public long digest() {
        return store.digest();
    }

    /** Whether a sync session with another node was completed. */
    public boolean hasCompared() {
        return store.hasCompared();
    }

    /** Adds members without events, as if they had been known for long. Before the start; see {@link #entries}. */
    public void install(Map<NodeId, ReplicaEntry> entries) {
        store.install(entries.values());
        entries.forEach(members::install);
    }

    /** Entries of members that are alive, which many rosters may share. */
    public static Map<NodeId, ReplicaEntry> entries(Collection<RosterSelf> alive, long sinceMillis) {
        Map<NodeId, ReplicaEntry> entries = new LinkedHashMap<>();
        alive.forEach(self -> entries.put(self.node(), RosterCodec.encode(OwnEntry.alive(self, sinceMillis))));
        return entries;
    }

    /**
     * Handles an event.
     *
     * @param input the event
     * @param when the time, in milliseconds of a clock that never goes back
     */
    public void handle(RosterInput input, long when) {
        now = when;
        if (own.isJoined()) {
            long pause = guard.pause(now);
            if (pause > 0) {
                trials.extend(pause);
            }
        }
        if (input instanceof RosterInput.Delivered delivered) {
            onDelivered(delivered.origin(), delivered.broadcast());
        } else if (input instanceof RosterInput.Received received) {
            store.handle(new ReplicaInput.Received(received.from(), received.message()), now);
        } else if (input instanceof RosterInput.TimerFired fired) {
            onTimer(fired.timer());
        } else if (input instanceof RosterInput.NeighborUp up) {
            onNeighborUp(up.peer());
        } else if (input instanceof RosterInput.NeighborDown down) {
            onNeighborDown(down.peer(), down.reason());
        } else if (input instanceof RosterInput.Linked linked) {
            onLinked(linked.peer(), linked.incarnation());
        } else if (input instanceof RosterInput.ProbeEnded ended) {
            onProbeEnded(ended.peer(), ended.reached());
        } else if (input instanceof RosterInput.Moved moved) {
            own.moved(moved.address(), now);
        } else if (input instanceof RosterInput.KnownLater known) {
            own.knownBy(known.incarnation(), now);
        } else if (input instanceof RosterInput.SetBack setBack) {
            onSetBack(setBack.incarnation());
        } else if (input instanceof RosterInput.Start) {
            start();
        } else if (input instanceof RosterInput.Leave) {
            leave();
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void start() {
        if (own.isJoined()) {
            return;
        }
        own.join(now);
        guard.start(now);
        context.schedule(new RosterTimer.Tick(), PauseGuard.TICK);
        scheduleProbe();
        if (!neighbors.isEmpty()) {
            // Probes from before the node left ended without a result.
            probePresumedGone();
        }
    }

    private void onSetBack(long incarnation) {
        store.renewStamps(now).forEach(node -> members.show(node, store.held(node)));
        own.setBack(incarnation, now);
    }

    private void leave() {
        if (!own.isJoined()) {
            return;
        }
        probing.stop();
        survey.stop();
        own.leave(now);
        context.cancel(new RosterTimer.Tick());
        context.cancel(new RosterTimer.Probe());
    }

    private void scheduleProbe() {
        long period = context.config().probePeriod().toMillis();
        long jitter = context.random().nextLong(-period / 4, period / 4 + 1);
        context.schedule(new RosterTimer.Probe(), period + jitter);
    }

    private void onTimer(RosterTimer timer) {
        if (timer instanceof RosterTimer.OfReplica of) {
            store.handle(new ReplicaInput.TimerFired(of.timer()), now);
        } else if (timer instanceof RosterTimer.Suspicion of) {
            trials.expire(of.node(), now);
        } else if (!own.isJoined()) {
            // The other timers are for a node that is in the cluster.
        } else if (timer instanceof RosterTimer.Vouch of) {
            trials.objectionDue(of, now);
        } else if (timer instanceof RosterTimer.Tick) {
            guard.ticked(now);
            context.schedule(timer, PauseGuard.TICK);
        } else if (timer instanceof RosterTimer.Survey) {
            survey.elapsed(now);
        } else if (timer instanceof RosterTimer.Probe) {
            probing.random(members.anyAlive(context.random(), context.links()::isLinked));
            scheduleProbe();
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    private void onNeighborUp(NodeId peer) {
        boolean wasCutOff = neighbors.isEmpty();
        neighbors.add(peer);
        store.handle(new ReplicaInput.NeighborUp(peer), now);
        own.announce(now);
        if (wasCutOff) {
            probePresumedGone();
        }
    }

    /** Probes the members presumed dead while this node was isolated, before they are accused or shown alive again. */
    private void probePresumedGone() {
        members.presumedGone().forEach(node -> probing.doubt(node, SuspicionReason.LINK_LOST));
    }

    private void onNeighborDown(NodeId peer, DownReason reason) {
        neighbors.remove(peer);
        store.handle(new ReplicaInput.NeighborDown(peer), now);
        if (!own.isJoined()) {
            return;
        }
        if (reason == DownReason.NODEDOWN && !context.links().isLinked(peer) && !isOfFormerLife(peer)) {
            if (guard.isHeldOff(now)) {
                probing.doubt(peer, SuspicionReason.LINK_LOST);
            } else {
                trials.accuse(peer, SuspicionReason.LINK_LOST, now);
            }
        }
        if (reason == DownReason.NODEDOWN || reason == DownReason.GRACEFUL) {
            survey.neighborLost(now);
        }
        if (neighbors.isEmpty()) {
            own.lostLastNeighbor();
            trials.recall(now - forgivenessMillis, now);
        }
    }

    /** Whether the lost link was to an earlier incarnation of the peer. */
    private boolean isOfFormerLife(NodeId peer) {
        Long linked = lives.remove(peer);
        MemberEntry held = member(peer);
        return linked != null && held != null && store.isFormer(linked, held.incarnation());
    }

    private void onLinked(NodeId peer, long incarnation) {
        lives.remove(peer);
        lives.put(peer, incarnation);
        if (lives.size() > MAX_LIVES) {
            lives.remove(lives.keySet().iterator().next());
        }
        if (own.isJoined()) {
            trials.linked(peer, incarnation, now);
        }
    }

    private void onProbeEnded(NodeId node, boolean reached) {
        Probing.Probe probe = probing.ended(node);
        boolean surveyed = survey.ended(node, reached);
        MemberEntry member = member(node);
        if (probe == null || !own.isJoined() || member == null || member.incarnation() != probe.incarnation()) {
            return;
        }
        if (reached || context.links().isLinked(node)) {
            trials.reached(node, now);
            if (surveyed) {
                store.handle(new ReplicaInput.Consult(node), now);
                effects.emit(new RosterOutput.Met(new Peer(node, member.address())));
            }
        } else if (guard.isHeldOff(now)) {
            // The dial may have failed because this process was paused.
            probing.doubt(node, probe.reason());
        } else {
            trials.accuse(node, probe.reason(), now);
        }
    }

    private void onDelivered(NodeId origin, RosterBroadcast broadcast) {
        if (broadcast instanceof RosterBroadcast.Delta delta) {
            delta.entries().forEach(entry -> onDelta(origin, entry));
        } else if (broadcast instanceof RosterBroadcast.Vouch vouch) {
            // A member does not vouch for itself.
            if (!origin.equals(vouch.node())) {
                trials.hear(origin, vouch, now);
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
            own.heard(member, now);
        } else if (member.accuser() != null) {
            trials.hear(store.isOld(member) ? member.saidAt(context.wallMillis()) : member, now);
        } else {
            store.merge(origin, entry, now);
        }
    }

    private void onChanged(ReplicaOutput.Changed changed) {
        ReplicaEntry after = changed.after();
        ReplicaEntry before = changed.before();
        if (after == null) {
            if (before != null) {
                members.show(MemberStore.nodeOf(before.key()), null);
            }
            return;
        }
        MemberEntry member = RosterCodec.decode(after);
        NodeId node = member.node();
        if (node.equals(context.self())) {
            members.show(node, after);
            own.heard(member, now);
            return;
        }
        trials.follow(member, now);
        if (members.isOutlivedBy(member)) {
            members.believeReplica(node, after);
        }
        members.show(node, after);
    }

    /** Some random members that are shown as alive; fewer than asked for if there are no more, or if very many are gone. */
    public List<Peer> anyAlive(int most, Predicate<NodeId> excluded) {
        return members.anyAlive(context.random(), most, excluded);
    }

    /** Whether a member is shown as alive. */
    public boolean isAlive(NodeId node) {
        return members.shown(node) == MemberStatus.ALIVE;
    }

    /** The entry of a member in the replica; null if there is none. */
    @Nullable
    MemberEntry member(NodeId node) {
        return store.member(node);
    }

    /** A member that has not left. */
    private @Nullable MemberEntry present(NodeId node) {
        return members.shown(node) == MemberStatus.LEFT ? null : member(node);
    }
}
