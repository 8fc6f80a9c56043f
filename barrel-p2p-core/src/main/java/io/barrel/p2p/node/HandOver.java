package io.barrel.p2p.node;

import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.node.NodeOutput.HandedOver.Outcome;
import io.barrel.p2p.replica.ReplicaMessage.Receipt;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.replica.SyncOutput;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a stopping node does not hold the only copy of its durable states (docs/protocol.md, Hand-over). It
 * syncs them with one member after the other, until one that stays has stored the result. The candidates are the
 * members that it knew when it left the overlay, which may have been long before. After them it tries its contacts.
 */
final class HandOver {

    /** How many members are asked at most. */
    private static final int MOST = 128;

    /** How many of them are dialled at once. */
    private static final int DIALS = 16;

    /** How many contacts are asked at most. */
    private static final int MOST_SEARCHES = 16;

    private static final long TICK_MILLIS = 250;

    /** After this timeout the next member is tried. It doubles each time, so that a slow one eventually has time. */
    private static final long FIRST_PATIENCE_MILLIS = 1_000;

    /** How long contacts may take to answer. The last node of a cluster waits this long if it has silent ones. */
    private static final long CONTACTS_MILLIS = 2_000;

    private final NodeId self;
    private final ReplicatedParts parts;
    private final NodeLinks links;
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;

    /** The members that may take the entries, in the order in which they are asked. */
    private final Map<NodeId, Peer> candidates = new LinkedHashMap<>();

    private final Set<NodeId> dialled = new HashSet<>();

    /** Those that were reached and have not taken the entries. */
    private final Map<NodeId, Peer> declined = new LinkedHashMap<>();

    /** The receipts of the current target, by the name of the state. */
    private final Map<String, Receipt> receipts = new HashMap<>();

    private @Nullable NodeId asked;

    /** A member that has the entries, but cannot confirm that it stays. */
    private @Nullable NodeId unconfirmed;

    /** The outcome if no member takes the entries. */
    private Outcome failure = Outcome.NOBODY_STAYS;

    private boolean underWay;
    private long deadline;
    private long heardAt;
    private long patience;

    /** When the search for a contact ends; 0 if none is under way. */
    private long searchUntil;

    private int searches;

    HandOver(
            NodeId self,
            ReplicatedParts parts,
            NodeLinks links,
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects) {
        this.self = self;
        this.parts = parts;
        this.links = links;
        this.effects = effects;
    }

    /** Collects the candidates: the node is about to leave the overlay, and to clear its views. */
    void remember(List<Peer> neighbours, Roster roster) {
        candidates.clear();
        neighbours.forEach(peer -> candidates.put(peer.node(), peer));
        addCandidates(roster, MemberStatus::isPresent);
        // A network partition may have healed a moment ago.
        addCandidates(roster, status -> status == MemberStatus.DEAD);
        failure = roster.count(MemberStatus.DEAD) > 0 ? Outcome.UNREACHABLE : Outcome.NOBODY_STAYS;
    }

    private void addCandidates(Roster roster, Predicate<MemberStatus> which) {
        for (Member member : roster.members()) {
            if (which.test(member.status()) && !member.node().equals(self) && candidates.size() < MOST) {
                candidates.putIfAbsent(member.node(), new Peer(member.node(), member.address()));
            }
        }
    }

    void begin(long timeoutMillis, long now) {
        parts.refuseWrites();
        underWay = true;
        deadline = now + timeoutMillis;
        patience = FIRST_PATIENCE_MILLIS;
        if (candidates.isEmpty()
                && !parts.durable().stream().allMatch(part -> part.sync().hasBeenSynchronized())) {
            // It has not found out whether there are other members.
            failure = Outcome.UNREACHABLE;
        }
        if (parts.durable().stream().allMatch(part -> part.sync().entries() == 0)) {
            end(Outcome.EMPTY, null);
        } else {
            effects.schedule(new NodeTimer.HandOver(), Math.min(TICK_MILLIS, timeoutMillis));
            proceed(now);
        }
    }

    /** A link is up. */
    void linked(NodeId peer, long now) {
        if (dialled.remove(peer)) {
            proceed(now);
        }
    }

    /** A link has ended; {@code stopped} if the peer has closed it because it stops. */
    void unlinked(NodeId peer, boolean stopped, long now) {
        if (stopped) {
            candidates.remove(peer);
        }
        if (peer.equals(asked)) {
            asked = null;
        }
        proceed(now);
    }

    /** A dial has failed. */
    void connectFailed(NodeId peer, long now) {
        if (dialled.remove(peer) && candidates.remove(peer) != null) {
            failure = failure == Outcome.REFUSED ? failure : Outcome.UNREACHABLE;
            proceed(now);
        }
    }

    /** A message of anti-entropy has arrived. */
    void heard(NodeId peer, long now) {
        if (peer.equals(asked)) {
            heardAt = now;
        }
    }

    /** A replicated state has completed its sync with a member. */
    void answered(String part, SyncOutput.HandedOver answer, long now) {
        NodeId peer = answer.peer();
        if (!underWay || !peer.equals(asked)) {
            return;
        }
        receipts.put(part, answer.receipt());
        if (receipts.size() < parts.durable().size()) {
            return;
        }
        asked = null;
        decline(peer);
        switch (Collections.min(receipts.values())) {
            case STORED -> end(Outcome.TAKEN, peer);
            case RECEIVED -> unconfirmed = peer;
            case REFUSED -> failure = Outcome.REFUSED;
            case LEAVING -> {
                // It has the entries on its disk too, which may go with it.
            }
        }
        proceed(now);
    }

    void tick(long now) {
        if (!underWay) {
            return;
        }
        if (now >= deadline) {
            giveUp(Outcome.TIMED_OUT);
            return;
        }
        effects.schedule(new NodeTimer.HandOver(), Math.min(TICK_MILLIS, deadline - now));
        if (searchUntil != 0 && now >= searchUntil) {
            giveUp(failure);
            return;
        }
        NodeId silent = asked;
        if (silent != null && now - heardAt >= patience) {
            patience *= 2;
            asked = null;
            Peer last = candidates.remove(silent);
            if (last != null) {
                candidates.put(silent, last);
            }
            dial();
            proceed(now);
        }
    }

    /** Asks the next member that is linked, or dials some. */
    private void proceed(long now) {
        if (!underWay || asked != null) {
            return;
        }
        candidates.keySet().stream()
                .filter(peer -> links.isLinked(peer) && !links.isCapable(peer, ClaimReplica.CAPABILITY))
                .toList()
                .forEach(this::decline);
        NodeId next =
                candidates.keySet().stream().filter(links::isLinked).findFirst().orElse(null);
        if (next != null) {
            asked = next;
            heardAt = now;
            receipts.clear();
            parts.sync(new SyncInput.HandOver(next), now);
        } else if (unconfirmed != null || (candidates.isEmpty() && searchUntil == 0 && searches == MOST_SEARCHES)) {
            giveUp(failure);
        } else if (!candidates.isEmpty()) {
            dial();
        } else if (searchUntil == 0) {
            searches++;
            searchUntil = now + CONTACTS_MILLIS;
            effects.emit(new NodeOutput.FindContact(List.copyOf(declined.values())));
        }
    }

    private void decline(NodeId peer) {
        Peer reached = candidates.remove(peer);
        if (reached != null) {
            declined.put(peer, reached);
        }
    }

    /** The search for a contact has ended; null if none answered. */
    void found(@Nullable Peer contact, long now) {
        if (!underWay || searchUntil == 0) {
            return;
        }
        searchUntil = 0;
        if (contact == null) {
            giveUp(failure);
            return;
        }
        // One that has declined may be found again under another address.
        if (!declined.containsKey(contact.node())) {
            candidates.put(contact.node(), contact);
        }
        proceed(now);
    }

    private void dial() {
        for (Peer peer : List.copyOf(candidates.values())) {
            if (dialled.size() < DIALS && !links.isLinked(peer.node()) && dialled.add(peer.node())) {
                effects.connect(peer);
            }
        }
    }

    private void giveUp(Outcome outcome) {
        end(unconfirmed == null ? outcome : Outcome.TAKEN, unconfirmed);
    }

    private void end(Outcome outcome, @Nullable NodeId taker) {
        underWay = false;
        effects.cancel(new NodeTimer.HandOver());
        effects.emit(new NodeOutput.HandedOver(outcome, taker));
    }
}
