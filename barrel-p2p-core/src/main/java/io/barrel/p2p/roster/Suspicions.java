package io.barrel.p2p.roster;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The open suspicions: their accusers, their timeouts, and the vouches against them. */
final class Suspicions {

    /** An accuser that is not the first waits up to this long before it decides, so that not all broadcast the same. */
    static final int DECISION_JITTER = 1_000;

    /** How many accusers of one suspicion are remembered: with three it is decided as fast as with any number. */
    static final int MAX_ACCUSERS = 16;

    private final RosterContext context;
    private final SuspicionTimeouts timeouts;
    private final Vouching vouching;
    /** Bounded by the number of members. None is removed early, because it would then never be decided. */
    private final Map<NodeId, OpenSuspicion> open = new LinkedHashMap<>();

    /** Called when a suspect is decided to be dead; {@code tell} says whether this node must broadcast it. */
    interface Verdict {
        void dead(MemberEntry suspect, boolean tell, long now);
    }

    private final Verdict verdict;
    private final Consumer<OpenSuspicion> withdrawn;

    Suspicions(RosterContext context, Verdict verdict, Consumer<OpenSuspicion> withdrawn) {
        this.context = context;
        this.timeouts = new SuspicionTimeouts(context.config());
        this.vouching = new Vouching(context);
        this.verdict = verdict;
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
        boolean room = suspicion.accusers().size() < MAX_ACCUSERS || accuser.equals(context.self());
        if (!room || !suspicion.accuse(accuser, now)) {
            return false;
        }
        vouching.consider(suspicion, accuser);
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
        Suspicion story = new Suspicion(
                accusation.node(),
                accusation.incarnation(),
                accusation.requireAccuser(),
                accusation.requireReason(),
                context.instant(),
                Suspicion.Outcome.OPEN,
                null);
        OpenSuspicion begun = new OpenSuspicion(accusation, before, story, now);
        open.put(accusation.node(), begun);
        context.view().suspected(story);
        return begun;
    }

    private void schedule(OpenSuspicion suspicion, long now) {
        long delay = Math.max(0, deadline(suspicion) - now);
        context.schedule(new RosterTimer.Suspicion(suspicion.suspect().node()), delay);
    }

    /**
     * An accuser decides when the suspicion has lasted long enough, and at least the shortest time after the last accuser
     * that made it shorter. A node that is not an accuser waits twice as long, and decides for itself only if the accusers have
     * failed, too.
     */
    private long deadline(OpenSuspicion suspicion) {
        long timeout = timeouts.of(suspicion.accusers().size());
        return suspicion.accusers().contains(context.self())
                ? suspicion.deadline(timeout, timeouts.shortest())
                : suspicion.deadline(2 * timeout, 2 * timeouts.shortest());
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
        } else if (accuser && !suspicion.isFirstAccuser(context.self()) && suspicion.waitsForOthers()) {
            context.schedule(
                    new RosterTimer.Suspicion(node), 1 + context.random().nextInt(DECISION_JITTER));
        } else {
            verdict.dead(suspicion.suspect(), accuser, now);
        }
        return true;
    }

    /** A node vouches for a suspect. */
    void vouch(NodeId voucher, RosterBroadcast.Vouch vouch, long now) {
        OpenSuspicion suspicion = open.get(vouch.node());
        boolean accused = suspicion != null
                && suspicion.isOf(vouch.incarnation(), vouch.refutation())
                && suspicion.accusers().contains(vouch.accuser());
        if (suspicion == null || !accused || !vouching.accepts(suspicion, voucher)) {
            return;
        }
        suspicion.vouch(vouch.accuser());
        vouching.cancel(vouch.node(), vouch.accuser());
        if (suspicion.hasAccusers()) {
            schedule(suspicion, now);
        } else {
            end(vouch.node(), Suspicion.Outcome.REFUTED);
            withdrawn.accept(suspicion);
        }
    }

    /** Time to vouch for a suspect. Returns null if that is not necessary any more. */
    RosterBroadcast.@Nullable Vouch dueVouch(RosterTimer.Vouch timer) {
        vouching.elapsed(timer);
        OpenSuspicion suspicion = open.get(timer.node());
        return suspicion == null ? null : vouching.due(suspicion, timer.accuser());
    }

    /**
     * A member has proved that it is alive. This node will vouch for it if others accuse it. If this node accuses it
     * itself, returns the vouch that withdraws its accusation.
     */
    RosterBroadcast.@Nullable Vouch alive(NodeId node, long incarnation) {
        OpenSuspicion suspicion = open.get(node);
        if (suspicion == null || suspicion.suspect().incarnation() != incarnation) {
            return null;
        }
        vouching.hurry(suspicion);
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
        suspicion.accusers().forEach(accuser -> vouching.cancel(node, accuser));
        Suspicion before = suspicion.record();
        context.view().ended(before, before.ended(outcome, context.instant()));
    }

    @Nullable
    OpenSuspicion of(NodeId node) {
        return open.get(node);
    }

    /**
     * Whether to accept another node's declaration of a death: the member must have been suspected for long enough,
     * with some tolerance for clocks.
     */
    boolean isRipe(MemberEntry dead, long now) {
        OpenSuspicion suspicion = open.get(dead.node());
        return suspicion != null
                && suspicion.isOf(dead.incarnation(), dead.refutation())
                && now - suspicion.since() >= timeouts.shortest() / 2;
    }

    /** Suspicions that only this node has raised, since a point in time. */
    List<OpenSuspicion> ownSince(long moment) {
        List<OpenSuspicion> own = new ArrayList<>();
        for (OpenSuspicion suspicion : open.values()) {
            boolean alone =
                    suspicion.accusers().size() == 1 && suspicion.accusers().contains(context.self());
            if (alone && suspicion.since() >= moment) {
                own.add(suspicion);
            }
        }
        return own;
    }

    void extend(long millis) {
        open.values().forEach(suspicion -> suspicion.extend(millis));
    }
}
