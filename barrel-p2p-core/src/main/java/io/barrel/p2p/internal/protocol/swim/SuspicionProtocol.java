package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The suspicion mechanism of SWIM, from the accusation to the declaration of death: what this node broadcasts about
 * other members, what it receives about them, and what it shows meanwhile. An isolated node, which has no neighbour or
 * has left, broadcasts nothing, and presumes members dead only locally.
 */
final class SuspicionProtocol {

    private final RosterContext context;
    private final MemberStore store;
    private final MemberViewUpdater members;
    private final SuspicionTable suspicions;
    private final BooleanSupplier isolated;

    /**
     * Creates the protocol without suspicions.
     *
     * @param isolated whether broadcasts reach no other node: this node has no neighbour, or has left
     * @param maxRttNanos the round-trip time of the slowest neighbour
     */
    SuspicionProtocol(
            RosterContext context,
            MemberStore store,
            MemberViewUpdater members,
            BooleanSupplier isolated,
            LongSupplier maxRttNanos,
            RepairBackoff backoff) {
        this.context = context;
        this.store = store;
        this.members = members;
        this.isolated = isolated;
        this.suspicions = new SuspicionTable(context, maxRttNanos, backoff, this::declareDead, this::withdraw);
    }

    /** This process was paused, so refutations and vouches may be waiting to be read. */
    void extend(long millis) {
        suspicions.extend(millis);
    }

    /** This node cannot reach a member; {@code portClosed} if its host says that its port is closed. */
    void accuse(NodeId node, SuspicionReason reason, boolean portClosed, long now) {
        MemberEntry held = store.member(node);
        if (held == null || held.status() == MemberStatus.DEAD || held.status() == MemberStatus.LEFT) {
            // The member is known to be gone, so no local override applies to it.
            members.clearOverride(node, store.entryOf(node));
            return;
        }
        MemberEntry accusation = held.with(MemberStatus.SUSPECT, context.wallMillis(), context.self(), reason)
                .withPortClosed(portClosed);
        if (isolated.getAsBoolean()) {
            suspectLocally(accusation);
        } else if (suspicions.accuse(accusation, held, now)) {
            members.onAccusedAgain(accusation);
            store.putAndBroadcast(accusation, now);
        }
    }

    /**
     * Another node says that it cannot reach a member, or that the member is dead. An accusation is no evidence of
     * life, so it does not make a member present that is unknown or gone.
     */
    void onReceived(MemberEntry received, long now) {
        MemberEntry held = store.member(received.node());
        boolean absent = held == null || !held.status().isPresent();
        if (received.status() == MemberStatus.DEAD && (absent || suspicions.isOldEnoughToConfirm(received, now))) {
            store.putLocal(received, now);
            return;
        }
        // A death without a suspicion before it counts as an accusation.
        MemberEntry accusation =
                received.with(MemberStatus.SUSPECT, received.since(), received.accuser(), received.reason());
        if (held != null && !absent && !held.supersedes(accusation)) {
            if (suspicions.accuse(accusation, held, now)) {
                members.onAccusedAgain(accusation);
            }
            store.putLocal(accusation, now);
        }
    }

    void onReceived(NodeId voucher, RosterBroadcast.Vouch vouch, long now) {
        suspicions.vouch(voucher, vouch, now);
    }

    /** A link to a member is up: if this node accused it, it withdraws the accusation. */
    void onLinked(NodeId peer, long incarnation, long now) {
        RosterBroadcast.Vouch withdrawal = suspicions.onAlive(peer, incarnation, now);
        if (withdrawal != null) {
            vouch(withdrawal, now);
        }
    }

    /** Time to vouch for a suspect, if that is still necessary. */
    void onVouchTimer(RosterTimer.Vouch timer, long now) {
        RosterBroadcast.Vouch vouch = suspicions.dueVouch(timer, now);
        if (vouch != null) {
            vouch(vouch, now);
        }
    }

    private void vouch(RosterBroadcast.Vouch vouch, long now) {
        context.broadcast(vouch);
        suspicions.vouch(context.self(), vouch, now);
    }

    /**
     * A suspicion has timed out, or the local suspicion of an isolated node. Unless that decides it, a timer runs
     * again.
     *
     * @param probing whether a probe of the member is queued or in progress
     */
    void expire(NodeId node, boolean probing, long now) {
        MemberEntry override = members.overrideOf(node);
        if (suspicions.expire(node, now) || override == null || override.status() != MemberStatus.SUSPECT) {
            return;
        }
        if (isolated.getAsBoolean()) {
            members.setOverride(dead(override, override.requireAccuser()));
        } else if (probing) {
            context.schedule(
                    new RosterTimer.Suspicion(node),
                    context.config().suspicionTimeout().toMillis());
        } else {
            // No probe has reached this incarnation, and a node with a neighbour does not decide alone.
            accuse(node, override.requireReason(), false, now);
        }
    }

    private void declareDead(MemberEntry suspect, boolean broadcast, long now) {
        if (isolated.getAsBoolean()) {
            suspicions.end(suspect.node(), Suspicion.Outcome.OVERTAKEN);
            members.setOverride(dead(suspect, suspect.requireAccuser()));
        } else if (broadcast) {
            store.putAndBroadcast(dead(suspect, context.self()), now);
        } else {
            // Takes time and accuser from the entry that all nodes have, so that all that decide for themselves get
            // equal entries.
            MemberEntry held = store.member(suspect.node());
            MemberEntry shared = held != null && held.status() == MemberStatus.SUSPECT ? held : suspect;
            store.putLocal(
                    shared.with(MemberStatus.DEAD, shared.since(), shared.accuser(), shared.reason())
                            .withPortClosed(suspect.portClosed()),
                    now);
        }
    }

    private MemberEntry dead(MemberEntry suspect, NodeId accuser) {
        return suspect.with(MemberStatus.DEAD, context.wallMillis(), accuser, suspect.requireReason());
    }

    /** All accusations were wrong. The replica changes when the suspect refutes the suspicion itself. */
    private void withdraw(OpenSuspicion suspicion) {
        members.setOverride(suspicion.suspect().with(MemberStatus.ALIVE, context.wallMillis(), null, null));
    }

    /**
     * The last neighbour is lost. It is more likely that this node is isolated than that all others died, so it
     * retracts its latest accusations, which reached no one.
     */
    void retractRecent(long since, long now) {
        for (OpenSuspicion suspicion : suspicions.raisedLocallySince(since)) {
            MemberEntry before = suspicion.before();
            if (before != null) {
                suspicions.end(before.node(), Suspicion.Outcome.OVERTAKEN);
                store.restore(before, now);
                suspectLocally(suspicion.suspect());
            }
        }
    }

    private void suspectLocally(MemberEntry suspect) {
        if (context.view().isDead(suspect.node())) {
            // The member was presumed dead in an earlier isolation, and has not answered since.
            return;
        }
        members.setOverride(suspect);
        // If this node is the only one alive, there is no other that could confirm a closed port, or still hear the
        // member.
        boolean ended = suspect.portClosed() && context.view().count(MemberStatus.ALIVE) <= 1;
        context.schedule(
                new RosterTimer.Suspicion(suspect.node()),
                ended
                        ? suspicions.closedPortMillis()
                        : context.config().suspicionTimeout().toMillis());
    }

    /** A member that was presumed dead was reached. */
    void onReached(NodeId node, long now) {
        MemberEntry override = members.overrideOf(node);
        if (override != null && override.status() != MemberStatus.ALIVE) {
            members.clearOverride(node, store.entryOf(node));
            // The member's entry may have been withheld from the neighbours.
            store.syncSoon();
            MemberEntry held = store.member(node);
            if (held != null) {
                // While the member was presumed dead, the suspicions that other nodes raised were ignored.
                onEntryChanged(held, now);
            }
        }
    }

    /** Begins or ends the suspicion of a member when its entry in the replica changes. */
    void onEntryChanged(MemberEntry member, long now) {
        OpenSuspicion open = suspicions.of(member.node());
        switch (member.status()) {
            case SUSPECT -> {
                boolean known = open != null && open.isOf(member.incarnation(), member.refutation());
                MemberEntry override = members.overrideOf(member.node());
                if (!known && (override == null || members.isOverrideStale(member))) {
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
