package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.node.HandOverResult.Outcome;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a stopping node does not hold the only copy of its durable states (docs/contributing/protocol.md,
 * Hand-over). It syncs them with one member after the other, until one that stays has stored the result. The candidates
 * are the members that it knew when it left the overlay, which may have been long before. After them it tries its
 * contacts.
 */
final class HandOverProtocol {

    /** How many members are asked at most. */
    private static final int MAX_CANDIDATES = 128;

    /** How many candidates are dialled at once. */
    private static final int MAX_CONCURRENT_DIALS = 16;

    /** For how many milliseconds a dial counts towards {@link #MAX_CONCURRENT_DIALS}. */
    private static final long DIAL_MILLIS = 3_000;

    /** How many contacts are asked at most. */
    private static final int MAX_SEARCHES = 16;

    private static final long TICK_MILLIS = 250;

    /**
     * How long a member may stay silent before the next one is tried. The timeout doubles each time, so that a slow
     * member eventually has enough time.
     */
    private static final long INITIAL_TIMEOUT_MILLIS = 1_000;

    /** How long contacts may take to answer. The last node of a cluster waits this long if its contacts are silent. */
    private static final long CONTACT_TIMEOUT_MILLIS = 2_000;

    private final NodeId self;
    private final ReplicatedStates states;
    private final NodeLinks links;
    private final NodeEffects effects;

    /** The members that may take the entries, in the order in which they are asked. */
    private final Map<NodeId, Peer> candidates = new LinkedHashMap<>();

    /** The candidates that are being dialled, and since when. */
    private final Map<NodeId, Long> dialled = new HashMap<>();

    /** The candidates that have answered a dial, and have not been silent since. */
    private final Set<NodeId> reached = new HashSet<>();

    /** The members that were reached and have not taken the entries. */
    private final Map<NodeId, Peer> declined = new LinkedHashMap<>();

    /** The receipts of the current target, by the name of the state. */
    private final Map<String, SyncOutput.HandedOver> receipts = new HashMap<>();

    /** How many entries of each map and topic the last member that stays has refused. */
    private final Map<String, Integer> lacking = new TreeMap<>();

    private @Nullable NodeId target;

    /** The outcome if no member takes the entries. */
    private Outcome failure = Outcome.NOBODY_STAYS;

    private boolean active;
    private long deadline;
    private long lastResponseAt;
    private long responseTimeout;

    /** When the search for a contact ends; 0 if none is in progress. */
    private long searchUntil;

    private int searches;

    HandOverProtocol(NodeId self, ReplicatedStates states, NodeLinks links, NodeEffects effects) {
        this.self = self;
        this.states = states;
        this.links = links;
        this.effects = effects;
    }

    /** Collects the candidates: the node is about to leave the overlay, and to clear its views. */
    void collectCandidates(List<Peer> neighbours, Roster roster) {
        candidates.clear();
        neighbours.forEach(peer -> candidates.put(peer.node(), peer));
        addCandidates(roster, MemberStatus::isPresent);
        // A network partition may have healed a moment ago.
        addCandidates(roster, status -> status == MemberStatus.DEAD);
        failure = roster.count(MemberStatus.DEAD) > 0 ? Outcome.UNREACHABLE : Outcome.NOBODY_STAYS;
    }

    private void addCandidates(Roster roster, Predicate<MemberStatus> which) {
        for (Member member : roster.members()) {
            if (which.test(member.status()) && !member.node().equals(self) && candidates.size() < MAX_CANDIDATES) {
                candidates.putIfAbsent(member.node(), new Peer(member.node(), member.address()));
            }
        }
    }

    void begin(long timeoutMillis, long now) {
        states.refuseWrites();
        active = true;
        deadline = now + timeoutMillis;
        responseTimeout = INITIAL_TIMEOUT_MILLIS;
        if (candidates.isEmpty() && states.isStarting()) {
            // This node is still starting, so it has not found out whether there are other members.
            failure = Outcome.UNREACHABLE;
        }
        if (states.durable().stream().allMatch(state -> state.sync().entries() == 0)) {
            end(Outcome.EMPTY, null);
        } else {
            effects.schedule(new NodeTimer.HandOver(), Math.min(TICK_MILLIS, timeoutMillis));
            proceed(now);
        }
    }

    /** Goes on with the hand-over if the new link is to a candidate that was dialled. */
    void onLinked(NodeId peer, long now) {
        if (dialled.remove(peer) != null) {
            reached.add(peer);
            proceed(now);
        }
    }

    /** Goes on without a link that has ended; {@code stopped} if the peer has closed it because the peer stops. */
    void onUnlinked(NodeId peer, boolean stopped, long now) {
        if (stopped) {
            candidates.remove(peer);
        }
        if (peer.equals(target)) {
            target = null;
        }
        proceed(now);
    }

    /** Gives up a candidate that could not be dialled. */
    void onConnectFailed(NodeId peer, long now) {
        if (dialled.remove(peer) != null && candidates.remove(peer) != null) {
            failure = failure == Outcome.NOBODY_STAYS ? Outcome.UNREACHABLE : failure;
            proceed(now);
        }
    }

    /** Counts a message of anti-entropy as a sign that the current target still responds. */
    void onSyncMessage(NodeId peer, long now) {
        if (peer.equals(target)) {
            lastResponseAt = now;
        }
    }

    /** A replicated state has completed its sync with a member. */
    void onStateHandedOver(String state, SyncOutput.HandedOver result, long now) {
        NodeId peer = result.peer();
        if (!active || !peer.equals(target)) {
            return;
        }
        receipts.put(state, result);
        if (receipts.size() < states.durable().size()) {
            return;
        }
        target = null;
        decline(peer);
        switch (Collections.min(
                receipts.values().stream().map(SyncOutput.HandedOver::receipt).toList())) {
            case STORED -> onStored(peer);
            case REFUSED -> failure = Outcome.REFUSED;
            case LEAVING -> {
                // The member has stored the entries, but it stops too, and its disk may be deleted with it.
            }
        }
        proceed(now);
    }

    /** No receipt counts while the clock is wrong: if it is behind, the peer keeps older values and refuses nothing. */
    private void onStored(NodeId peer) {
        lacking.clear();
        // A key begins with the name of its map or topic, and a zero.
        receipts.values().stream()
                .flatMap(receipt -> receipt.lacking().stream())
                .forEach(key -> lacking.merge(key.toStringUtf8().split("\0", 2)[0], 1, Integer::sum));
        if (lacking.isEmpty() && !states.isClockWrong()) {
            end(Outcome.TAKEN, peer);
        } else {
            failure = Outcome.INCOMPLETE;
        }
    }

    void tick(long now) {
        if (!active) {
            return;
        }
        if (now >= deadline) {
            end(Outcome.TIMED_OUT, null);
            return;
        }
        effects.schedule(new NodeTimer.HandOver(), Math.min(TICK_MILLIS, deadline - now));
        if (searchUntil != 0 && now >= searchUntil) {
            end(failure, null);
            return;
        }
        NodeId silent = target;
        if (silent != null && now - lastResponseAt >= responseTimeout) {
            responseTimeout *= 2;
            target = null;
            reached.remove(silent);
            Peer last = candidates.remove(silent);
            if (last != null) {
                candidates.put(silent, last);
            }
            dial(now);
            proceed(now);
        } else if (silent == null && !dialled.isEmpty()) {
            dial(now);
        }
    }

    /** Asks the next member that is linked, or dials some. An older link may lead to a member that has failed. */
    private void proceed(long now) {
        if (!active || target != null) {
            return;
        }
        NodeId next = candidates.keySet().stream()
                .filter(links::isLinked)
                .min(Comparator.comparing((NodeId node) -> !reached.contains(node)))
                .orElse(null);
        if (next != null) {
            target = next;
            lastResponseAt = now;
            receipts.clear();
            states.sync(new SyncInput.HandOver(next), now);
        } else if (candidates.isEmpty() && searchUntil == 0 && searches == MAX_SEARCHES) {
            end(failure, null);
        } else if (!candidates.isEmpty()) {
            dial(now);
        } else if (searchUntil == 0) {
            searches++;
            searchUntil = now + CONTACT_TIMEOUT_MILLIS;
            effects.connectToSeed(List.copyOf(declined.values()));
        }
    }

    private void decline(NodeId peer) {
        Peer candidate = candidates.remove(peer);
        if (candidate != null) {
            declined.put(peer, candidate);
        }
    }

    /** The search for a contact has ended; null if none answered. */
    void onContactFound(@Nullable Peer contact, long now) {
        if (!active || searchUntil == 0) {
            return;
        }
        searchUntil = 0;
        if (contact == null) {
            end(failure, null);
            return;
        }
        // A member that has declined may be found again under another address.
        if (!declined.containsKey(contact.node())) {
            candidates.put(contact.node(), contact);
        }
        proceed(now);
    }

    private void dial(long now) {
        long recent = dialled.values().stream()
                .filter(since -> now - since <= DIAL_MILLIS)
                .count();
        for (Peer peer : List.copyOf(candidates.values())) {
            if (recent < MAX_CONCURRENT_DIALS
                    && !links.isLinked(peer.node())
                    && dialled.putIfAbsent(peer.node(), now) == null) {
                recent++;
                effects.connect(peer);
            }
        }
    }

    private void end(Outcome outcome, @Nullable NodeId receiver) {
        active = false;
        effects.cancel(new NodeTimer.HandOver());
        effects.storage().onHandedOver(new HandOverResult(outcome, receiver, new TreeMap<>(lacking)));
    }
}
