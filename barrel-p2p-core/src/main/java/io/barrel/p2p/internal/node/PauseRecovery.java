package io.barrel.p2p.internal.node;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.internal.base.clock.HealthState;
import io.barrel.p2p.internal.base.clock.LocalHealth;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.node.RecoveryPings.Acknowledgement;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.replica.CatchUp;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Moves a node that has paused through the {@link HealthState}s (docs/contributing/protocol.md, Local health). It pings
 * the neighbours, and if the node may have been replaced or is behind, it catches up on members, claims and schedules.
 * On the loop.
 */
final class PauseRecovery {

    /** The heartbeat of a degraded node. It shows the throttling by a CPU limit, whose usual period is 100 ms. */
    private static final long HEARTBEAT_MILLIS = 25;

    /** Shorter gaps are throttling. One of this length degrades a node if it follows the loss of a link at once. */
    private static final long SHORT_PAUSE_MILLIS = 200;

    private final MachineContext context;
    private final LocalHealth health;
    private final PauseDetector.Watch pauses;
    private final HyParView overlay;
    private final RosterReplica roster;
    private final ReplicatedStates states;
    private final List<CatchUp> replicas;
    private final BooleanSupplier isMissingBroadcasts;
    private final LongConsumer ping;
    private final long timeoutMillis;
    private final RecoveryPings pings = new RecoveryPings();

    /** The neighbours from which this node catches up; empty until they are chosen. */
    private Set<NodeId> sources = Set.of();

    /** Whether broadcasts may have been lost with a link since the pause, or were only announced. */
    private boolean behind;

    private long lastInputAt;
    private long resumedAt;
    private long caughtUpAt = Long.MIN_VALUE;
    private long linkLostAt = Long.MIN_VALUE;

    /** For how long the node has run without progress. */
    private long waitedMillis;

    /** {@code ping} sends each neighbour a request with that session id. */
    PauseRecovery(
            MachineContext context,
            PauseDetector pauses,
            HyParView overlay,
            RosterReplica roster,
            ReplicatedStates states,
            BooleanSupplier isMissingBroadcasts,
            LongConsumer ping) {
        this.context = context;
        this.health = pauses.health();
        this.pauses = pauses.watch(2 * HEARTBEAT_MILLIS);
        this.overlay = overlay;
        this.roster = roster;
        this.states = states;
        this.isMissingBroadcasts = isMissingBroadcasts;
        this.ping = ping;
        NodeSettings settings = context.settings;
        this.replicas = settings.withRoster()
                ? List.of(
                        roster.catchUp(),
                        states.state(ClaimReplica.NAME, ClaimReplica.class).catchUp(),
                        states.state(ScheduleReplica.NAME, ScheduleReplica.class)
                                .catchUp())
                : List.of();
        ClaimConfig claim = settings.options(ClaimConfig.class, ClaimConfig.DEFAULT);
        this.timeoutMillis = claim.arrivalTimeout().toMillis();
    }

    /** Peers need at least this long to mark a silent node dead. */
    private long detectionMillis() {
        return context.settings.idleMillis() + roster.suspicionMillis(states.peerCount());
    }

    /** Accounts for the time since the last input, before any state sees the next one. */
    void beforeInput() {
        long now = context.now;
        PauseDetector.Pause pause = pauses.poll();
        long paused = pause == null ? 0 : pause.millis();
        // How much of a gap the node ran is unknown. Counting one heartbeat lets even the slowest node time out.
        long ran = pause == null ? now - lastInputAt : HEARTBEAT_MILLIS;
        pings.onNeighbourCount(overlay.activeCount());
        if (health.hasTimedOut() && overlay.activeCount() > 0) {
            health.recover();
        }
        long minMillis = hasJustLostLink(lastInputAt) ? SHORT_PAUSE_MILLIS : PauseDetector.PAUSE_MILLIS;
        if (paused >= minMillis && states.peerCount() > 0 && !health.hasTimedOut()) {
            onResumed(paused, now);
        }
        if (health.isDegraded()) {
            boolean progress =
                    !sources.isEmpty() && replicas.stream().anyMatch(replica -> replica.progressAt() >= lastInputAt);
            waitedMillis = progress ? 0 : waitedMillis + ran;
            // Throttling only delays a reconnect, so it counts half.
            if (health.advance(paused < SHORT_PAUSE_MILLIS ? paused / 2 : paused, ran, now)) {
                // What the node has caught up on so far may be outdated again.
                sources = Set.of();
            }
            review(now);
        }
        lastInputAt = now;
    }

    private void onResumed(long paused, long now) {
        if (!health.isDegraded() || paused >= PauseDetector.FAILOVER_MILLIS) {
            pings.discardBefore(now);
        }
        if (!health.isDegraded()) {
            long silentSince = hasJustLostLink(lastInputAt) ? linkLostAt - context.settings.idleMillis() : now - paused;
            health.degrade(silentSince + detectionMillis());
            waitedMillis = 0;
            scheduleHeartbeat();
        }
        resumedAt = now;
        pings.makeDue(now);
    }

    private void review(long now) {
        if (pings.pollDue(now, roster.backoff().pingMillis(now))) {
            ping.accept(now);
            wakeStates();
        }
        if (health.state() == HealthState.OVERDUE) {
            // The seats are lost first, however soon the wait ends.
            health.onSeatsGivenUp();
            wakeStates();
        } else if (states.peerCount() == 0) {
            health.recover();
            endCatchUp();
        } else if (waitedMillis >= timeoutMillis) {
            pings.onTimedOut();
            health.timeOut();
            endCatchUp();
        } else if (!sources.isEmpty() && pollReplicas(now)) {
            health.onCaughtUp(now);
            endCatchUp();
        }
    }

    private boolean pollReplicas(long now) {
        boolean complete = true;
        for (CatchUp replica : replicas) {
            complete &= replica.poll(now);
        }
        return complete;
    }

    /** A neighbour has come or gone, or has a new link. */
    void onLinkChanged(NodeId peer) {
        if (health.isDegraded()) {
            if (!behind) {
                health.requireAcknowledgement();
            }
            behind = true;
            pings.discardAnswersOf(peer);
            sources = sources.contains(peer) ? Set.of() : sources;
            pings.makeDue(context.now);
        }
    }

    /** If a neighbour has gone silent, the cause may be pauses of this node that the usual heartbeat cannot show. */
    void onUnlinked(NodeInput.Unlinked link) {
        if (link.loss() == MembershipInput.Loss.FAILED
                && !link.portClosed()
                && overlay.isActive(link.peer())
                && states.peerCount() > 0) {
            watchForPauses();
        }
    }

    /** Without the backoff a link might be lost now. A leader must not notice its pauses later because of that. */
    void onTimeoutExtended() {
        if (states.state(ClaimReplica.NAME, ClaimReplica.class).leads()) {
            watchForPauses();
        }
    }

    private void watchForPauses() {
        linkLostAt = context.now;
        scheduleHeartbeat();
    }

    private boolean hasJustLostLink(long time) {
        return time < linkLostAt + 2 * HEARTBEAT_MILLIS;
    }

    /** Takes a message of the roster, which may answer a ping. */
    void onRosterFrame(NodeId from, ReplicaFrame frame) {
        long sentAt = frame.message().session();
        boolean isAnswer = frame.message() instanceof ReplicaMessage.Differences && sentAt <= context.now;
        if (health.isDegraded() && isAnswer && overlay.isActive(from)) {
            Acknowledgement acknowledgement = pings.onAnswer(from, sentAt, frame.degraded(), states.peerCount());
            if (acknowledgement != null) {
                onAcknowledged(acknowledgement, context.now);
            }
        }
    }

    private void onAcknowledged(Acknowledgement acknowledgement, long now) {
        // The answer of one neighbour does not bring the broadcasts that wait in the link of another.
        behind |= caughtUpAt < resumedAt && isMissingBroadcasts.getAsBoolean();
        // While the node keeps its seats, an answer counts only once the node has caught up.
        if (!behind || health.state() == HealthState.POSSIBLY_REPLACED) {
            // Degraded neighbours accuse nobody for two idle timeouts after their own pauses.
            long graceMillis = acknowledgement.byDegraded() ? 2 * context.settings.idleMillis() : 0;
            health.onAcknowledged(acknowledgement.sentAt(), detectionMillis() + graceMillis, now);
        }
        if (!behind && health.state() == HealthState.DEGRADED) {
            waitedMillis = 0;
            if (acknowledgement.sentAt() >= resumedAt) {
                health.recover();
            }
            wakeStates();
        } else if (sources.isEmpty()) {
            sources = Set.copyOf(acknowledgement.peers());
            replicas.forEach(replica -> replica.require(acknowledgement.peers()));
            pollReplicas(now);
        }
    }

    private void endCatchUp() {
        behind = false;
        caughtUpAt = context.now;
        pings.makeDue(context.now);
        sources = Set.of();
        wakeStates();
    }

    private void wakeStates() {
        states.enqueue(ClaimReplica.NAME, new StateInput.WakeUp(), context.now);
        states.enqueue(ScheduleReplica.NAME, new StateInput.WakeUp(), context.now);
    }

    /** Sets the timer that makes the loop run, so that a time without an input is a pause. */
    void scheduleHeartbeat() {
        long delay =
                health.isDegraded() || hasJustLostLink(context.now) ? HEARTBEAT_MILLIS : PauseDetector.HEARTBEAT_MILLIS;
        context.effects.schedule(new NodeTimer.Heartbeat(), delay);
    }
}
