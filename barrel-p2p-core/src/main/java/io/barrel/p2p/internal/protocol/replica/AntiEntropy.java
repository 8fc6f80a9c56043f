package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Compare;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Differences;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Entries;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Push;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Schedules anti-entropy: decides with which peer this node syncs, and when. It initiates one sync session at a time,
 * with new neighbours before random ones. Also responds to the requests of other nodes.
 */
final class AntiEntropy implements CatchUp {

    /** A session ends if the peer does not respond to a request for this long. */
    static final long RESPONSE_TIMEOUT_MILLIS = 30_000;

    /** A session that takes longer than this ends with the next response, so that others can begin. */
    static final long MAX_SESSION_MILLIS = 300_000;

    /** After this long without a response, an explicit sync with another peer preempts the session. */
    static final long PREEMPT_AFTER_MILLIS = 500;

    /** Changes are propagated after one to two times this long, together with those that follow meanwhile. */
    static final long PROPAGATE_DELAY_MILLIS = 500;

    /**
     * Max new neighbours that wait for the current session to end. Others are synced with when they are chosen at
     * random.
     */
    private static final int MAX_WAITING = 64;

    private final long periodMillis;
    private final EntryTable table;
    private SyncListener listener = SyncListener.NONE;
    private final RandomGenerator random;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private final List<NodeId> neighbours = new ArrayList<>();
    private final Set<NodeId> waiting = new LinkedHashSet<>();
    private @Nullable SyncRound current;
    /** The nodes that sent changes that are not propagated yet. */
    private final Set<NodeId> changeSources = new LinkedHashSet<>();

    /** The peers with which a new session is required. */
    private Set<NodeId> required = new LinkedHashSet<>();

    /** The session that was in progress at the last {@link #require}, and so does not count as a new one. */
    private @Nullable SyncRound outdated;

    private long progressAt = Long.MIN_VALUE;
    private long lastResponseAt;
    private long completed;

    AntiEntropy(
            ReplicaConfig config,
            EntryTable table,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.periodMillis = config.antiEntropyPeriod().toMillis();
        this.table = table;
        this.random = random;
        this.effects = effects;
    }

    void setListener(SyncListener newListener) {
        listener = newListener;
    }

    void onNeighbourUp(NodeId peer, long now) {
        if (!neighbours.contains(peer)) {
            neighbours.add(peer);
            if (neighbours.size() == 1) {
                schedulePeriod();
            }
        }
        startOrEnqueue(peer, now);
    }

    /**
     * Syncs with a peer that need not be a neighbour. A session whose peer does not respond does not delay this one.
     */
    void syncWith(NodeId peer, long now) {
        if (current != null && now - lastResponseAt >= PREEMPT_AFTER_MILLIS) {
            current = null;
        }
        startOrEnqueue(peer, now);
    }

    @Override
    public void require(Set<NodeId> peers) {
        required = new LinkedHashSet<>(peers);
        outdated = current;
    }

    @Override
    public boolean poll(long now) {
        if (!required.isEmpty() && (current == null || !(current.handsOver || isRequired(current)))) {
            start(required.iterator().next(), now);
        }
        return required.isEmpty();
    }

    private boolean isRequired(SyncRound round) {
        return round != outdated && required.contains(round.peer());
    }

    @Override
    public long progressAt() {
        return progressAt;
    }

    /** Ends the session if its peer has not responded for that long, and returns whether it did. */
    boolean abandonIfSilent(long millis, long now) {
        boolean silent = current != null && now - lastResponseAt >= millis;
        if (silent) {
            end(now);
        }
        return silent;
    }

    /** Syncs with a peer at once, preempting any other session, and has it store the result. */
    void handOver(NodeId peer, long now) {
        start(peer, false, true, now);
    }

    /** Syncs with a peer now, or when the current session has ended. */
    void startOrEnqueue(NodeId peer, long now) {
        if (current == null) {
            start(peer, now);
        } else if (!current.peer().equals(peer) && waiting.size() < MAX_WAITING) {
            waiting.add(peer);
        }
    }

    void onNeighbourDown(NodeId peer, long now) {
        waiting.remove(peer);
        if (neighbours.remove(peer) && neighbours.isEmpty()) {
            effects.cancel(new ReplicaTimer.AntiEntropy());
        }
        if (current != null && current.peer().equals(peer)) {
            end(now);
        }
    }

    void onPeriod(long now) {
        if (neighbours.isEmpty()) {
            return;
        }
        schedulePeriod();
        if (current == null) {
            start(neighbours.get(random.nextInt(neighbours.size())), now);
        }
    }

    private void schedulePeriod() {
        long delay = periodMillis * 3 / 4 + random.nextLong(periodMillis / 2 + 1);
        effects.schedule(new ReplicaTimer.AntiEntropy(), delay);
    }

    private void start(NodeId peer, long now) {
        ReplicaSummary summary = listener.summaryOf(peer);
        start(peer, summary != null && listener.needsArchive(summary), false, now);
    }

    private void start(NodeId peer, boolean withArchive, boolean handsOver, long now) {
        SyncSession session = new SyncSession(diff(withArchive), peer, random.nextLong());
        if (handsOver && withArchive) {
            session.flushAtEnd();
        }
        SyncRound round = new SyncRound(session, withArchive, handsOver, now);
        current = round;
        listener.onSyncStarted(round);
        lastResponseAt = now;
        scheduleTimeout(RESPONSE_TIMEOUT_MILLIS);
        proceed(round, null, now);
    }

    private EntryDiff diff(boolean withArchive) {
        return new EntryDiff(table.tree, table.policy, withArchive);
    }

    private void scheduleTimeout(long delayMillis) {
        effects.schedule(new ReplicaTimer.SessionTimeout(), delayMillis);
    }

    private void proceed(SyncRound round, @Nullable ReplicaSummary peerSummary, long now) {
        if (now - round.startedAt >= MAX_SESSION_MILLIS) {
            end(now);
            return;
        }
        ReplicaMessage next = round.session.next(entry -> {
            boolean inDoubt = listener.isInDoubt(entry, peerSummary);
            if (inDoubt) {
                round.inDoubt.add(entry);
            }
            return inDoubt || isUnwanted(entry, peerSummary);
        });
        if (next != null) {
            send(round.peer(), next, round.withArchive);
            if (next instanceof Push push && !round.withArchive) {
                push.entries().forEach(table::onPushedWithoutArchive);
            }
            return;
        }
        if (!round.session.isExhausted()) {
            completed++;
            if (isRequired(round)) {
                required.remove(round.peer());
            }
            listener.onSyncCompleted(round);
        }
        end(now);
    }

    private boolean isUnwanted(ReplicaEntry entry, @Nullable ReplicaSummary peer) {
        return table.isCleared(entry)
                || table.policy.isWithheld(entry)
                || (peer != null && peer.full() && !listener.freesCapacity(entry));
    }

    /** Ends the sync session and begins the next one that waits. */
    private void end(long now) {
        current = null;
        effects.cancel(new ReplicaTimer.SessionTimeout());
        startWaiting(now);
    }

    private void startWaiting(long now) {
        if (!waiting.isEmpty()) {
            NodeId next = waiting.iterator().next();
            waiting.remove(next);
            start(next, now);
        }
    }

    /** The timer is not reset for every response. When it fires, this checks the age of the last response. */
    void onTimeout(long now) {
        if (current != null && !abandonIfSilent(RESPONSE_TIMEOUT_MILLIS, now)) {
            scheduleTimeout(lastResponseAt + RESPONSE_TIMEOUT_MILLIS - now);
        }
    }

    void receive(NodeId from, ReplicaMessage message, @Nullable ReplicaSummary peerSummary, long now) {
        listener.onMessage(from, peerSummary);
        boolean withArchive = peerSummary != null && peerSummary.withArchive();
        if (message instanceof Compare compare) {
            send(from, new SyncResponder(diff(withArchive)).respond(compare), withArchive);
        } else if (message instanceof Fetch fetch) {
            Predicate<ReplicaEntry> withheld =
                    entry -> listener.isInDoubt(entry, peerSummary) || isUnwanted(entry, peerSummary);
            send(from, new SyncResponder(diff(withArchive)).respond(fetch, withheld), withArchive);
        } else if (message instanceof Push push) {
            send(
                    from,
                    new ReplicaMessage.Pushed(push.session(), merge(from, peerSummary, push.entries(), now)),
                    withArchive);
            if (neighbours.contains(from) && !removalsOf(push.entries()).isEmpty()) {
                // The peer lacks archived removals, which only the initiator of a session can send.
                startOrEnqueue(from, now);
            }
        } else if (message instanceof ReplicaMessage.Flush flush && peerSummary != null) {
            listener.onFlushRequested(from, flush.session(), peerSummary);
        } else if (message instanceof Differences
                || message instanceof Entries
                || message instanceof ReplicaMessage.Pushed
                || message instanceof ReplicaMessage.Flush
                || message instanceof ReplicaMessage.Flushed
                || message instanceof ReplicaMessage.Declined) {
            if (current != null && current.session.isResponse(from, message)) {
                onResponse(current, message, peerSummary, now);
            }
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void onResponse(SyncRound round, ReplicaMessage response, @Nullable ReplicaSummary peerSummary, long now) {
        lastResponseAt = now;
        mergeFetched(round, now); // The response may have overtaken the timer.
        if (!round.responded) {
            round.responded = true;
            round.peerSummary = peerSummary;
            if (!round.withArchive && peerSummary != null && (round.handsOver || listener.needsArchive(peerSummary))) {
                // Only the first response shows that the peer has an archive, so the session restarts to include it.
                start(round.peer(), true, round.handsOver, now);
                return;
            }
        }
        SyncSession session = round.session;
        boolean valid = true;
        if (response instanceof Differences differences) {
            valid = session.onResponse(differences);
        } else if (response instanceof Entries entries) {
            round.fetched =
                    entries.entries().stream().filter(session::wasRequested).toList();
            valid = session.onResponse(entries);
            if (valid && peerSummary != null && session.hasMoreToFetch() && !isLeftToPeer(round, peerSummary)) {
                // A durable replica may be large. The next request leaves first, so both nodes work at the same time.
                effects.schedule(new ReplicaTimer.Merge(), 0);
            } else {
                mergeFetched(round, now);
            }
        } else if (response instanceof ReplicaMessage.Flushed flushed) {
            round.receipt = flushed.receipt();
        } else if (response instanceof ReplicaMessage.Pushed pushed) {
            round.lacking.addAll(session.refusedKeys(pushed));
        } else {
            throw new UnhandledCaseException(response);
        }
        if (current != round) {
            return; // The application was notified of a change, and that ended the session.
        }
        if (!valid || isLeftToPeer(round, peerSummary)) {
            end(now);
        } else {
            proceed(round, peerSummary, now);
        }
    }

    void onMergeDue(long now) {
        if (current != null) {
            mergeFetched(current, now);
        }
    }

    /** Merges what a session has fetched, and has it push what the peer lacks for those keys. */
    private void mergeFetched(SyncRound round, long now) {
        List<ReplicaEntry> fetched = round.fetched;
        merge(round.peer(), round.peerSummary, fetched, now);
        // Cleared only after the merge, so that a session whose merge throws cannot complete.
        round.fetched = List.of();
        List<ReplicaEntry> superseded = fetched.stream()
                .filter(entry -> !table.tree.containsSame(entry))
                .toList();
        round.session.push(removalsOf(superseded));
        if (round.peerSummary != null) {
            round.session.pushNewerThan(superseded);
        }
    }

    /** Whether to end the session because the peer fetches a whole copy, which each pushing node would resend. */
    private boolean isLeftToPeer(SyncRound round, @Nullable ReplicaSummary peer) {
        return !round.handsOver && peer != null && neighbours.contains(round.peer()) && listener.isCopying(peer);
    }

    /** The archived removals that end entries of a peer. */
    private List<ReplicaEntry> removalsOf(List<ReplicaEntry> theirs) {
        return theirs.stream()
                .flatMap(entry -> table.removalsOf(entry).stream())
                .toList();
    }

    /** Returns the positions of the entries that are refused. */
    private List<Integer> merge(NodeId from, @Nullable ReplicaSummary peer, List<ReplicaEntry> entries, long now) {
        List<Integer> refused = new ArrayList<>();
        boolean changed = false;
        for (int i = 0; i < entries.size(); i++) {
            if (peer != null
                    && peer.outdatedSince() != 0
                    && table.isValid(from, entries.get(i))
                    && listener.isInDoubtAtPeer(entries.get(i), peer)) {
                refused.add(i);
                continue;
            }
            long before = table.refused();
            changed |= table.merge(from, entries.subList(i, i + 1));
            if (table.refused() != before) {
                refused.add(i);
            }
        }
        if (changed) {
            progressAt = now;
            listener.onProgress();
            propagateSoon(from);
        }
        return refused;
    }

    /** Neighbours can only learn of a change by anti-entropy, and the next session with them may be far off. */
    void propagateSoon(NodeId from) {
        changeSources.add(from);
        if (changeSources.size() == 1) {
            effects.schedule(
                    new ReplicaTimer.Propagate(), PROPAGATE_DELAY_MILLIS + random.nextLong(PROPAGATE_DELAY_MILLIS));
        }
    }

    /**
     * Propagates changes: syncs with every neighbour one after the other, except with one that was their only source.
     */
    void propagate(long now) {
        waiting.addAll(neighbours);
        if (changeSources.size() == 1) {
            waiting.removeAll(changeSources);
        }
        changeSources.clear();
        if (current == null) {
            startWaiting(now);
        }
    }

    private void send(NodeId to, ReplicaMessage message, boolean withArchive) {
        effects.send(to, new ReplicaEnvelope(message, listener.localSummary(withArchive)));
    }

    long completed() {
        return completed;
    }
}
