package io.barrel.p2p.roster;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;

/**
 * The suspicion mechanism of SWIM, from the accusation to the declaration of death: what this node broadcasts about
 * other members, what it receives about them, and what it shows meanwhile. An isolated node, which has no neighbour or
 * has left, broadcasts nothing, and presumes members dead only locally.
 */
final class Trials {

    private final RosterContext context;
    private final MemberStore store;
    private final Members members;
    private final Suspicions suspicions;
    private final BooleanSupplier cutOff;

    /**
     * Creates it without suspicions.
     *
     * @param cutOff whether broadcasts reach no other node: this node has no neighbour, or has left
     */
    Trials(RosterContext context, MemberStore store, Members members, BooleanSupplier cutOff) {
        this.context = context;
        this.store = store;
        this.members = members;
        this.cutOff = cutOff;
        this.suspicions = new Suspicions(context, this::decide, this::withdraw);
    }

    /** This process was paused, so refutations and vouches may be waiting to be read. */
    void extend(long millis) {
        suspicions.extend(millis);
    }

    /** This node cannot reach a member. */
    void accuse(NodeId node, SuspicionReason reason, long now) {
        MemberEntry held = store.member(node);
        if (held == null || held.status() == MemberStatus.DEAD || held.status() == MemberStatus.LEFT) {
            // Known to be gone: nothing else is to be presumed of it.
            members.believeReplica(node, store.held(node));
            return;
        }
        MemberEntry accusation = held.with(MemberStatus.SUSPECT, context.wallMillis(), context.self(), reason);
        if (cutOff.getAsBoolean()) {
            presume(accusation);
        } else if (suspicions.accuse(accusation, held, now)) {
            members.accusedAgain(accusation);
            store.write(accusation, now);
        }
    }

    /** Another node says that it cannot reach a member, or that the member is dead. */
    void hear(MemberEntry said, long now) {
        if (said.status() == MemberStatus.DEAD && suspicions.isRipe(said, now)) {
            store.conclude(said, now);
            return;
        }
        // A death without a suspicion before it counts as an accusation.
        MemberEntry accusation = said.with(MemberStatus.SUSPECT, said.since(), said.accuser(), said.reason());
        MemberEntry held = store.member(said.node());
        if (held == null || !held.answers(accusation)) {
            if (suspicions.accuse(accusation, held, now)) {
                members.accusedAgain(accusation);
            }
            store.conclude(accusation, now);
        }
    }

    void hear(NodeId voucher, RosterBroadcast.Vouch vouch, long now) {
        suspicions.vouch(voucher, vouch, now);
    }

    /** A link to a member is up: if this node accused it, it withdraws the accusation. */
    void linked(NodeId peer, long incarnation, long now) {
        RosterBroadcast.Vouch withdrawal = suspicions.alive(peer, incarnation);
        if (withdrawal != null) {
            vouch(withdrawal, now);
        }
    }

    /** Time to vouch for a suspect, if that is still necessary. */
    void objectionDue(RosterTimer.Vouch timer, long now) {
        RosterBroadcast.Vouch vouch = suspicions.dueVouch(timer);
        if (vouch != null) {
            vouch(vouch, now);
        }
    }

    private void vouch(RosterBroadcast.Vouch vouch, long now) {
        context.broadcast(vouch);
        suspicions.vouch(context.self(), vouch, now);
    }

    /** A suspicion has timed out, or the local suspicion of an isolated node. */
    void expire(NodeId node, long now) {
        MemberEntry belief = members.belief(node);
        // If this node has a neighbour, it does not decide alone about a member that it presumed dead: a probe is
        // under way.
        if (!suspicions.expire(node, now)
                && cutOff.getAsBoolean()
                && belief != null
                && belief.status() == MemberStatus.SUSPECT) {
            members.believe(dead(belief, belief.requireAccuser()));
        }
    }

    private void decide(MemberEntry suspect, boolean tell, long now) {
        if (cutOff.getAsBoolean()) {
            suspicions.end(suspect.node(), Suspicion.Outcome.OVERTAKEN);
            members.believe(dead(suspect, suspect.requireAccuser()));
        } else if (tell) {
            store.write(dead(suspect, context.self()), now);
        } else {
            // Takes time and accuser from the entry that all nodes have, so that all that decide for themselves get
            // equal entries.
            MemberEntry held = store.member(suspect.node());
            MemberEntry heard = held != null && held.status() == MemberStatus.SUSPECT ? held : suspect;
            store.conclude(heard.with(MemberStatus.DEAD, heard.since(), heard.accuser(), heard.reason()), now);
        }
    }

    private MemberEntry dead(MemberEntry suspect, NodeId accuser) {
        return suspect.with(MemberStatus.DEAD, context.wallMillis(), accuser, suspect.requireReason());
    }

    /** All accusations were wrong. The replica changes when the suspect refutes the suspicion itself. */
    private void withdraw(OpenSuspicion suspicion) {
        members.believe(suspicion.suspect().with(MemberStatus.ALIVE, context.wallMillis(), null, null));
    }

    /**
     * The last neighbour is lost. It is more likely that this node is isolated than that all others died, so it
     * retracts its latest accusations, which reached no one.
     */
    void recall(long since, long now) {
        for (OpenSuspicion suspicion : suspicions.ownSince(since)) {
            MemberEntry before = suspicion.before();
            if (before != null) {
                suspicions.end(before.node(), Suspicion.Outcome.OVERTAKEN);
                store.restore(before, now);
                presume(suspicion.suspect());
            }
        }
    }

    private void presume(MemberEntry suspect) {
        members.believe(suspect);
        context.schedule(
                new RosterTimer.Suspicion(suspect.node()),
                context.config().suspicionTimeout().toMillis());
    }

    /** A member that was presumed dead was reached. */
    void reached(NodeId node, long now) {
        MemberEntry belief = members.belief(node);
        if (belief != null && belief.status() != MemberStatus.ALIVE) {
            members.believeReplica(node, store.held(node));
            MemberEntry held = store.member(node);
            if (held != null) {
                // While it was presumed dead, suspicions of other nodes were ignored.
                follow(held, now);
            }
        }
    }

    /** Begins or ends the suspicion of a member when its entry in the replica changes. */
    void follow(MemberEntry member, long now) {
        OpenSuspicion open = suspicions.of(member.node());
        switch (member.status()) {
            case SUSPECT -> {
                boolean known = open != null && open.isOf(member.incarnation(), member.refutation());
                MemberEntry belief = members.belief(member.node());
                if (!known && (belief == null || members.isOutlivedBy(member))) {
                    suspicions.learn(member, now);
                }
            }
            case DEAD -> suspicions.end(member.node(), Suspicion.Outcome.CONFIRMED);
            case ALIVE -> {
                boolean refuted = open != null && open.suspect().incarnation() == member.incarnation();
                suspicions.end(member.node(), refuted ? Suspicion.Outcome.REFUTED : Suspicion.Outcome.OVERTAKEN);
            }
            case LEFT -> suspicions.end(member.node(), Suspicion.Outcome.OVERTAKEN);
        }
    }
}
