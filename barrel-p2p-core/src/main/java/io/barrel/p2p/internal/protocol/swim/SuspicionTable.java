package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The open suspicions: their accusers, their timeouts, and the vouches against them. */
final class SuspicionTable {

    /** An accuser that is not the first waits up to this long before it decides, so that not all broadcast the same. */
    static final int DECISION_JITTER = 1_000;

    /** How many accusers of one suspicion are remembered: with three it is decided as fast as with any number. */
    static final int MAX_ACCUSERS = 16;

    /** How often a suspicion is checked that lasts longer because responses are slow. */
    private static final long BACKOFF_CHECK_MILLIS = 500;

    private final RosterContext context;
    private final SuspicionTimeouts timeouts;
    private final VouchTracker vouchTracker;
    private final LongSupplier maxRttNanos;
    private final RepairBackoff backoff;
    /** Bounded by the number of members. None is removed early, because it would then never be decided. */
    private final Map<NodeId, OpenSuspicion> open = new LinkedHashMap<>();

    /** Called when a suspect is decided to be dead; {@code broadcast} says whether this node must broadcast it. */
    interface DeathListener {
        void onDead(MemberEntry suspect, boolean broadcast, long now);
    }

    private final DeathListener deathListener;
    private final Consumer<OpenSuspicion> withdrawn;

    SuspicionTable(
            RosterContext context,
            LongSupplier maxRttNanos,
            RepairBackoff backoff,
            DeathListener deathListener,
            Consumer<OpenSuspicion> withdrawn) {
        this.context = context;
        this.timeouts = new SuspicionTimeouts(context.config());
        this.vouchTracker = new VouchTracker(context);
        this.maxRttNanos = maxRttNanos;
        this.backoff = backoff;
        this.deathListener = deathListener;
        this.withdrawn = withdrawn;
    }

    /**
     * A node accuses a member whose entry is not greater than this one. Returns whether the accusation was new.
     *
     * @param accusation the entry with the status suspect and its accuser
     * @param before the entry in the replica; null if there is none
     */
    boolean accuse(MemberEntry accusation, @Nullable MemberEntry before, long now) {
        OpenSuspicion suspicion = begin(accusation, before, now);
        NodeId accuser = accusation.requireAccuser();
        boolean hasCapacity = suspicion.accusers().size() < MAX_ACCUSERS || accuser.equals(context.self());
        if (!hasCapacity || !suspicion.accuse(accuser, accusation.portClosed(), now)) {
            return false;
        }
        vouchTracker.onAccused(suspicion, accuser, now);
        schedule(suspicion, now);
        return true;
    }

    /**
     * A suspicion came by anti-entropy. Its accuser may be gone, so this node decides late, and does not broadcast the
     * decision.
     */
    void learn(MemberEntry accusation, long now) {
        schedule(begin(accusation, null, now), now);
    }

    private OpenSuspicion begin(MemberEntry accusation, @Nullable MemberEntry before, long now) {
        OpenSuspicion suspicion = open.get(accusation.node());
        if (suspicion != null && suspicion.isOf(accusation.incarnation(), accusation.refutation())) {
            return suspicion;
        }
        end(accusation.node(), Suspicion.Outcome.OVERTAKEN);
        Suspicion historyEntry = new Suspicion(
                accusation.node(),
                accusation.incarnation(),
                accusation.requireAccuser(),
                accusation.requireReason(),
                context.instant(),
                Suspicion.Outcome.OPEN,
                null);
        OpenSuspicion opened = new OpenSuspicion(accusation, before, historyEntry, now);
        open.put(accusation.node(), opened);
        context.view().addSuspicion(historyEntry);
        return opened;
    }

    private void schedule(OpenSuspicion suspicion, long now) {
        long delay = Math.max(0, deadline(suspicion) - now);
        context.schedule(new RosterTimer.Suspicion(suspicion.suspect().node()), delay);
    }

    /**
     * An accuser decides when the suspicion has lasted long enough, and at least the shortest time after the last
     * accuser that made it shorter. A node that is not an accuser waits twice as long, and decides for itself only if
     * the accusers have failed, too.
     */
    private long deadline(OpenSuspicion suspicion) {
        long timeout = timeouts.of(suspicion.accusers().size());
        int factor = suspicion.accusers().contains(context.self()) ? 1 : 2;
        long deadline = suspicion.deadline(factor * timeout, factor * timeouts.minMillis());
        return suspicion.isPortClosed()
                ? Math.min(deadline, suspicion.portClosedSince() + factor * closedPortMillis())
                : deadline;
    }

    /** How long the suspicion of a member lasts whose port is closed. */
    long closedPortMillis() {
        return timeouts.ofClosedPort(maxRttNanos.getAsLong());
    }

    /** Decides a suspicion if its time is up; false if there is none. */
    boolean expire(NodeId node, long now) {
        OpenSuspicion suspicion = open.get(node);
        if (suspicion == null) {
            return false;
        }
        boolean accuser = suspicion.accusers().contains(context.self());
        if (now < deadline(suspicion)) {
            schedule(suspicion, now);
        } else if (mayStillRefute(suspicion, accuser, now)) {
            context.schedule(new RosterTimer.Suspicion(node), BACKOFF_CHECK_MILLIS);
        } else if (accuser
                && !suspicion.isPortClosed()
                && !suspicion.isFirstAccuser(context.self())
                && suspicion.tryDefer()) {
            context.schedule(
                    new RosterTimer.Suspicion(node), 1 + context.random().nextInt(DECISION_JITTER));
        } else {
            deathListener.onDead(suspicion.suspect().withPortClosed(suspicion.isPortClosed()), accuser, now);
        }
        return true;
    }

    /** Whether the suspicion is extended because responses are slow. That of a closed port is never extended. */
    private boolean mayStillRefute(OpenSuspicion suspicion, boolean accuser, long now) {
        return !suspicion.isPortClosed() && now - suspicion.since() < (accuser ? 1 : 2) * backoff.suspicionMillis(now);
    }

    /** A node vouches for a suspect. */
    void vouch(NodeId voucher, RosterBroadcast.Vouch vouch, long now) {
        OpenSuspicion suspicion = open.get(vouch.node());
        boolean accused = suspicion != null
                && suspicion.isOf(vouch.incarnation(), vouch.refutation())
                && suspicion.accusers().contains(vouch.accuser());
        if (suspicion == null || !accused || !vouchTracker.tryCount(suspicion, voucher)) {
            return;
        }
        suspicion.vouch(vouch.accuser());
        vouchTracker.cancel(vouch.node(), vouch.accuser());
        if (suspicion.hasAccusers()) {
            schedule(suspicion, now);
        } else {
            end(vouch.node(), Suspicion.Outcome.REFUTED);
            withdrawn.accept(suspicion);
        }
    }

    /** Time to vouch for a suspect. Returns null if that is not necessary any more. */
    RosterBroadcast.@Nullable Vouch dueVouch(RosterTimer.Vouch timer, long now) {
        return vouchTracker.onTimer(timer, open.get(timer.node()), now);
    }

    /**
     * A member has proved that it is alive. This node will vouch for it if others accuse it. If this node accuses it
     * itself, returns the vouch that withdraws its accusation.
     */
    RosterBroadcast.@Nullable Vouch onAlive(NodeId node, long incarnation, long now) {
        OpenSuspicion suspicion = open.get(node);
        if (suspicion == null || suspicion.suspect().incarnation() != incarnation) {
            return null;
        }
        vouchTracker.expedite(suspicion, now);
        if (!suspicion.accusers().contains(context.self())) {
            return null;
        }
        return new RosterBroadcast.Vouch(node, incarnation, suspicion.suspect().refutation(), context.self());
    }

    /** Ends a suspicion, with either outcome. */
    void end(NodeId node, Suspicion.Outcome outcome) {
        OpenSuspicion suspicion = open.remove(node);
        if (suspicion == null) {
            return;
        }
        context.cancel(new RosterTimer.Suspicion(node));
        suspicion.accusers().forEach(accuser -> vouchTracker.cancel(node, accuser));
        Suspicion before = suspicion.historyEntry();
        context.view().replaceSuspicion(before, before.ended(outcome, context.instant()));
    }

    @Nullable
    OpenSuspicion of(NodeId node) {
        return open.get(node);
    }

    /**
     * Whether to accept another node's declaration of a death: the member must have been suspected for long enough,
     * with some tolerance for clocks.
     */
    boolean isOldEnoughToConfirm(MemberEntry dead, long now) {
        OpenSuspicion suspicion = open.get(dead.node());
        if (suspicion == null || !suspicion.isOf(dead.incarnation(), dead.refutation())) {
            return false;
        }
        return now - suspicion.since() >= timeouts.minMillis() / 2
                || (suspicion.isPortClosed() && now - suspicion.portClosedSince() >= closedPortMillis() / 2);
    }

    /** Suspicions that only this node has raised, since a point in time. */
    List<OpenSuspicion> raisedLocallySince(long time) {
        List<OpenSuspicion> local = new ArrayList<>();
        for (OpenSuspicion suspicion : open.values()) {
            boolean alone =
                    suspicion.accusers().size() == 1 && suspicion.accusers().contains(context.self());
            if (alone && suspicion.since() >= time) {
                local.add(suspicion);
            }
        }
        return local;
    }

    void extend(long millis) {
        open.values().forEach(suspicion -> suspicion.extend(millis));
    }
}
