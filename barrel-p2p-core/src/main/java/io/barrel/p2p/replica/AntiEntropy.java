package io.barrel.p2p.replica;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.ReplicaMessage.Compare;
import io.barrel.p2p.replica.ReplicaMessage.Differences;
import io.barrel.p2p.replica.ReplicaMessage.Entries;
import io.barrel.p2p.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.replica.ReplicaMessage.Push;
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
final class AntiEntropy {

    /** A session ends if the peer does not respond to a request for this long. */
    static final long ANSWER_MILLIS = 30_000;

    /** A session that takes longer than this ends with the next response, so that others can begin. */
    static final long SESSION_MILLIS = 300_000;

    /** After this long without a response, an explicit sync with another peer preempts the session. */
    static final long PATIENCE_MILLIS = 500;

    /** Changes are propagated after one to two times this long, together with those that follow meanwhile. */
    static final long SPREAD_MILLIS = 500;

    /**
     * Max new neighbours that wait for the current session to end. Others are synced with when they are chosen at
     * random.
     */
    private static final int MAX_WAITING = 64;

    private final long periodMillis;
    private final Store store;
    private SyncListener listener = SyncListener.NONE;
    private final RandomGenerator random;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private final List<NodeId> neighbours = new ArrayList<>();
    private final Set<NodeId> waiting = new LinkedHashSet<>();
    private @Nullable SyncSession current;
    /** The nodes that sent changes that are not propagated yet. */
    private final Set<NodeId> tellers = new LinkedHashSet<>();

    private long heardAt;
    private long started;
    private long completed;
    private long timedOut;
    private long sent;
    private long received;
    private long unexpected;

    AntiEntropy(
            ReplicaConfig config,
            Store store,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.periodMillis = config.antiEntropyPeriod().toMillis();
        this.store = store;
        this.random = random;
        this.effects = effects;
    }

    void listen(SyncListener newListener) {
        listener = newListener;
    }

    void neighborUp(NodeId peer, long now) {
        if (!neighbours.contains(peer)) {
            neighbours.add(peer);
            if (neighbours.size() == 1) {
                schedulePeriod();
            }
        }
        startOrWait(peer, now);
    }

    /**
     * Syncs with a peer that need not be a neighbour. A session whose peer does not respond does not delay this one.
     */
    void consult(NodeId peer, long now) {
        if (current != null && now - heardAt >= PATIENCE_MILLIS) {
            timedOut++;
            current = null;
        }
        startOrWait(peer, now);
    }

    /** Ends the session if its peer has not responded for that long, and returns whether it did. */
    boolean abandonIfSilent(long millis, long now) {
        boolean silent = current != null && now - heardAt >= millis;
        if (silent) {
            timedOut++;
            end(now);
        }
        return silent;
    }

    /** Syncs with a peer at once, preempting any other session, and has it store the result. */
    void handOver(NodeId peer, long now) {
        started++;
        start(peer, false, true, now);
    }

    /** Syncs with a peer now, or when the current session has ended. */
    void startOrWait(NodeId peer, long now) {
        if (current == null) {
            start(peer, now);
        } else if (!current.peer().equals(peer) && waiting.size() < MAX_WAITING) {
            waiting.add(peer);
        }
    }

    void neighborDown(NodeId peer, long now) {
        waiting.remove(peer);
        if (neighbours.remove(peer) && neighbours.isEmpty()) {
            effects.cancel(new ReplicaTimer.AntiEntropy());
        }
        if (current != null && current.peer().equals(peer)) {
            end(now);
        }
    }

    void periodElapsed(long now) {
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
        CopyState state = listener.stateOf(peer);
        started++;
        start(peer, state != null && listener.needsArchive(state), false, now);
    }

    private void start(NodeId peer, boolean withArchive, boolean handsOver, long now) {
        Comparison comparison = new Comparison(differing(withArchive), peer, random.nextLong());
        if (handsOver && withArchive) {
            comparison.flushAtEnd();
        }
        SyncSession session = new SyncSession(comparison, withArchive, handsOver, now);
        current = session;
        listener.began(session);
        heardAt = now;
        scheduleTimeout(ANSWER_MILLIS);
        proceed(session, null, now);
    }

    private Differing differing(boolean withArchive) {
        return new Differing(store.tree, store.policy, withArchive);
    }

    private void scheduleTimeout(long delayMillis) {
        effects.schedule(new ReplicaTimer.SessionTimeout(), delayMillis);
    }

    private void proceed(SyncSession session, @Nullable CopyState told, long now) {
        if (now - session.startedAt >= SESSION_MILLIS) {
            timedOut++;
            end(now);
            return;
        }
        ReplicaMessage next = session.comparison.next(entry -> {
            boolean inDoubt = listener.isInDoubt(entry);
            if (inDoubt) {
                session.inDoubt.add(entry);
            }
            return inDoubt || isUnwanted(entry, told);
        });
        if (next != null) {
            send(session.peer(), next, session.withArchive);
            return;
        }
        if (!session.comparison.isExhausted()) {
            completed++;
            listener.completed(session);
        }
        end(now);
    }

    private boolean isUnwanted(ReplicaEntry entry, @Nullable CopyState peer) {
        return store.isCleared(entry) || (peer != null && peer.full() && !listener.freesRoom(entry));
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
    void timeoutElapsed(long now) {
        if (current != null && !abandonIfSilent(ANSWER_MILLIS, now)) {
            scheduleTimeout(heardAt + ANSWER_MILLIS - now);
        }
    }

    void receive(NodeId from, ReplicaMessage message, @Nullable CopyState told, long now) {
        listener.heard(from, told);
        boolean withArchive = told != null && told.withArchive();
        if (message instanceof Compare compare) {
            send(from, new Answers(differing(withArchive)).to(compare), withArchive);
        } else if (message instanceof Fetch fetch) {
            Predicate<ReplicaEntry> withheld = entry -> listener.isInDoubt(entry) || isUnwanted(entry, told);
            send(from, new Answers(differing(withArchive)).to(fetch, withheld), withArchive);
        } else if (message instanceof Push push) {
            merge(from, push.entries());
            send(from, new ReplicaMessage.Pushed(push.session()), withArchive);
            if (neighbours.contains(from) && !removalsOf(push.entries(), told).isEmpty()) {
                // Only the initiator of a session can send them.
                startOrWait(from, now);
            }
        } else if (message instanceof ReplicaMessage.Flush flush && told != null) {
            listener.flushRequested(from, flush.session(), told);
        } else if (message instanceof Differences
                || message instanceof Entries
                || message instanceof ReplicaMessage.Pushed
                || message instanceof ReplicaMessage.Flush
                || message instanceof ReplicaMessage.Flushed
                || message instanceof ReplicaMessage.Declined) {
            if (current != null && current.comparison.isAnswer(from, message)) {
                take(current, message, told, now);
            } else {
                unexpected++;
            }
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    private void take(SyncSession session, ReplicaMessage answer, @Nullable CopyState told, long now) {
        heardAt = now;
        if (!session.answered) {
            session.answered = true;
            session.peerState = told;
            if (!session.withArchive && told != null && (session.handsOver || listener.needsArchive(told))) {
                // Only now it is known that the peer has an archive.
                start(session.peer(), true, session.handsOver, now);
                return;
            }
        }
        Comparison comparison = session.comparison;
        int nonsense = 0;
        if (answer instanceof Differences differences) {
            nonsense = comparison.take(differences);
        } else if (answer instanceof Entries entries) {
            List<ReplicaEntry> asked =
                    entries.entries().stream().filter(comparison::isAskedFor).toList();
            unexpected += entries.entries().size() - asked.size();
            merge(comparison.peer(), asked);
            comparison.push(removalsOf(asked, told));
            nonsense = comparison.take(entries);
        } else if (answer instanceof ReplicaMessage.Flushed flushed) {
            session.receipt = flushed.receipt();
        } else if (answer instanceof ReplicaMessage.Pushed) {
            // It only says that the next request may be sent.
        } else {
            throw new UnhandledCaseException(answer);
        }
        unexpected += Math.abs(nonsense);
        if (current != session) {
            return; // The application was notified of a change, and that ended the session.
        }
        if (nonsense < 0) {
            end(now);
        } else {
            proceed(session, told, now);
        }
    }

    /** The archived removals that end entries of a peer. */
    private List<ReplicaEntry> removalsOf(List<ReplicaEntry> theirs, @Nullable CopyState peer) {
        return theirs.stream()
                .flatMap(entry -> store.removalsOf(entry, peer == null).stream())
                .toList();
    }

    private void merge(NodeId from, List<ReplicaEntry> entries) {
        received += entries.size();
        if (!store.merge(from, entries)) {
            return;
        }
        listener.progressed();
        // Neighbours can only learn of it by anti-entropy, and the next session with them may be far off.
        tellers.add(from);
        if (tellers.size() == 1) {
            effects.schedule(new ReplicaTimer.Spread(), SPREAD_MILLIS + random.nextLong(SPREAD_MILLIS));
        }
    }

    /**
     * Propagates changes: syncs with every neighbour one after the other, except with one that was their only source.
     */
    void spread(long now) {
        waiting.addAll(neighbours);
        if (tellers.size() == 1) {
            waiting.removeAll(tellers);
        }
        tellers.clear();
        if (current == null) {
            startWaiting(now);
        }
    }

    private void send(NodeId to, ReplicaMessage message, boolean withArchive) {
        sent += message.carried();
        effects.send(to, new ReplicaEnvelope(message, listener.state(withArchive)));
    }

    long started() {
        return started;
    }

    long completed() {
        return completed;
    }

    long timedOut() {
        return timedOut;
    }

    long sent() {
        return sent;
    }

    long received() {
        return received;
    }

    long unexpected() {
        return unexpected;
    }
}
