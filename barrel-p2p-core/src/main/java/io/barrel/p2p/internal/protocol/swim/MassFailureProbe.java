package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Probes other members when this node loses several neighbours at once, or its last one (docs/contributing/protocol.md,
 * section 8.4). Others may have failed too, unnoticed by any neighbour, and this node may have missed which nodes left.
 * In a small cluster it probes all members at once. In a large one, until some respond, and two more for each that does
 * not.
 */
final class MassFailureProbe {

    /** Probing begins when this many neighbours are lost within {@link #LOSS_WINDOW_MILLIS}. */
    static final int LOSS_THRESHOLD = 2;

    static final long LOSS_WINDOW_MILLIS = 2_000;

    /** With up to so many members alive, all are probed. */
    static final int PROBE_ALL_LIMIT = 32;

    /** How many members must respond. */
    static final int REQUIRED_RESPONSES = 3;

    /** How many members are dialled in the first wave; each later wave is twice as large. */
    static final int FIRST_WAVE = 4;

    /** Time between two waves, in milliseconds. */
    static final long WAVE_MILLIS = 200;

    /** Max members that are probed after one mass failure. */
    static final int MAX_PROBES = 64;

    /** The min time between the beginnings of two series of probes, in milliseconds. */
    static final long MIN_INTERVAL_MILLIS = 1_000;

    private final RosterContext context;
    private final MemberViewUpdater members;
    private final Prober prober;
    private final Predicate<NodeId> isNeighbour;
    private final RepairBackoff backoff;
    private final Deque<Long> losses = new ArrayDeque<>();
    private final Set<NodeId> dialled = new HashSet<>();
    private final Set<NodeId> pending = new HashSet<>();
    private long startedAt = -MIN_INTERVAL_MILLIS;
    private long waveAt = Long.MIN_VALUE;
    private boolean due;
    private boolean small;
    private boolean backedOff;
    private int waveSize;
    private int responses;

    MassFailureProbe(
            RosterContext context,
            MemberViewUpdater members,
            Prober prober,
            Predicate<NodeId> isNeighbour,
            RepairBackoff backoff) {
        this.context = context;
        this.members = members;
        this.prober = prober;
        this.isNeighbour = isNeighbour;
        this.backoff = backoff;
    }

    /** A neighbour left or failed. */
    void onNeighbourLost(boolean last, long now) {
        losses.add(now);
        losses.removeIf(lostAt -> now - lostAt > LOSS_WINDOW_MILLIS);
        if ((last || losses.size() >= LOSS_THRESHOLD) && !due) {
            due = true;
            schedule(Math.max(0, startedAt + MIN_INTERVAL_MILLIS - now));
        }
    }

    private void schedule(long delayMillis) {
        context.schedule(new RosterTimer.ProbeWave(), delayMillis);
    }

    void onTimer(long now) {
        if (due) {
            begin(now);
        }
        if (responses >= REQUIRED_RESPONSES && !(small && backedOff)) {
            return;
        }
        long pause = backoff.probeWaveMillis(startedAt, now);
        backedOff = pause > 0;
        if (now < waveAt + pause) {
            schedule(WAVE_MILLIS);
            return;
        }
        waveAt = now;
        if (backedOff) {
            dial(RepairBackoff.WAVE_SIZE);
        } else {
            dial(waveSize);
            waveSize *= 2;
        }
        if (!pending.isEmpty()) {
            schedule(WAVE_MILLIS);
        }
    }

    private void begin(long now) {
        due = false;
        startedAt = now;
        losses.clear();
        dialled.clear();
        pending.clear();
        small = context.view().count(MemberStatus.ALIVE) <= PROBE_ALL_LIMIT;
        waveSize = small ? PROBE_ALL_LIMIT : FIRST_WAVE;
        responses = 0;
    }

    private void dial(int max) {
        Predicate<NodeId> excluded = node -> dialled.contains(node)
                || (small ? isNeighbour.test(node) : context.links().isLinked(node));
        for (Peer peer : members.randomAlive(context.random(), Math.min(max, MAX_PROBES - dialled.size()), excluded)) {
            dialled.add(peer.node());
            // A probe that is in flight already counts too: otherwise a wave of only such members would end the series.
            prober.dial(peer.node(), SuspicionReason.PROBE_FAILED, true);
            pending.add(peer.node());
        }
    }

    /** A probe ended. Returns whether it is part of this series, and not just one more response in a small cluster. */
    boolean onProbeEnded(NodeId node, boolean reached) {
        if (!pending.remove(node)) {
            return false;
        }
        if (reached) {
            responses++;
        } else {
            dial(2);
        }
        return !small || responses <= FIRST_WAVE;
    }

    void stop() {
        due = false;
        losses.clear();
        pending.clear();
        context.cancel(new RosterTimer.ProbeWave());
    }
}
