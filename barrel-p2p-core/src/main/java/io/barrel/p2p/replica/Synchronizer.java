package io.barrel.p2p.replica;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.ReplicaMessage.Receipt;
import io.barrel.p2p.wire.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node's copy of a durable replica can be relied on (docs/protocol.md, Synchronization). A copy is
 * <em>complete</em> from its first synchronization on, and reports that to its peers. A complete copy is
 * <em>behind</em> after a pause or a time without neighbours, until it has synced again. On the loop.
 */
final class Synchronizer implements SyncListener {

    /** How often a copy that is not synchronized syncs with its neighbours, and checks its timeouts. */
    private static final long POLL_MILLIS = 250;

    /** How often a synchronized copy with entries and neighbours shows that the loop runs. */
    private static final long HEARTBEAT_MILLIS = 1_000;

    /** With no heartbeat for this long, on either clock, other nodes may have marked this one dead. */
    private static final long PAUSE_MILLIS = 3_000;

    /** Nodes that start together find each other in this time. */
    private static final long CALM_MILLIS = 1_000;

    /** Contacts are tried again after this time, if that has led to neither a neighbour nor a result. */
    private static final long CONTACTS_MILLIS = 4_000;

    /**
     * How long an unsynchronized copy waits for a response before it retries: a request is lost when its link is
     * replaced, as after a pause. It doubles each time, so that a slow peer can still respond.
     */
    private static final long FIRST_PATIENCE_MILLIS = 1_000;

    private final DurableStore store;
    private final History history;
    private final Lineages lineages;
    private final AntiEntropy antiEntropy;
    private final SyncPorts ports;
    private final RandomGenerator random;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private final Neighbours neighbours = new Neighbours();
    private final SyncView view;

    private boolean started;
    private boolean left;
    private boolean complete;
    private boolean behind;

    /** Whether it is behind because of a pause: then it proves nothing that it finds its peers dead. */
    private boolean paused;

    /** Whether the monotonic clock has shown that pause: then peers must not synchronize from this copy. */
    private boolean stalled;

    /** Whether it has refused entries for lack of capacity, and has had none since. */
    private boolean full;

    /** Whether its contacts refuse this node before its first synchronization: then no timeout applies. */
    private boolean refused;

    private boolean contactsTried;
    private long overflows;

    /** The largest entry count that a synchronized peer has reported since this copy was last complete. */
    private int offered;

    /** Counts the events after which sync sessions that are in progress prove nothing. */
    private long epoch;

    private long now;
    private long wall;
    private long progressAt;
    private long neighbourAt;
    private long tryContactsAt;
    private long contactsTriedAt;
    private long wokenAt;
    private long patience = FIRST_PATIENCE_MILLIS;

    /** The period of the timer; 0 if it is not set. */
    private long period;

    Synchronizer(
            DurableStore store,
            AntiEntropy antiEntropy,
            SyncPorts ports,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.store = store;
        this.history = store.history();
        this.lineages = new Lineages(store, ports, effects::emit);
        this.antiEntropy = antiEntropy;
        this.ports = ports;
        this.random = random;
        this.effects = effects;
        this.view = new SyncView(ports.memory());
    }

    SyncView view() {
        return view;
    }

    boolean isSynchronized() {
        return complete && !behind && !lineages.isStale();
    }

    /** Advances the time before an input is handled, and detects pauses. */
    void at(long when) {
        long wallNow = ports.wallMillis().getAsLong();
        boolean beating = period != 0 && period <= HEARTBEAT_MILLIS;
        boolean stoodStill = when - now >= PAUSE_MILLIS;
        boolean missed = stoodStill || wallNow - wall >= PAUSE_MILLIS;
        now = when;
        wall = wallNow;
        if (beating && missed) {
            paused = complete;
            stalled |= stoodStill;
            wokenAt = now;
            fallBehind();
        }
    }

    /** This copy may lack what others have, if there are any. */
    void fallBehind() {
        behind = complete && !left && (!neighbours.isEmpty() || ports.hasPeers().getAsBoolean());
        paused &= behind;
        stalled &= paused;
        startOver();
    }

    private void startOver() {
        epoch++;
        progressAt = now;
        patience = FIRST_PATIENCE_MILLIS;
        neighbours.doubt();
    }

    void neighbourUp(NodeId peer) {
        boolean first = neighbours.isEmpty();
        neighbours.add(peer);
        left = false;
        refused = false;
        neighbourAt = now;
        tryContactsAt = now;
        if (first) {
            contactsTried = false;
            fallBehind();
        }
    }

    void neighbourDown(NodeId peer) {
        lineages.gone(peer);
        if (neighbours.remove(peer) && neighbours.isEmpty()) {
            fallBehind();
        }
    }

    void handle(SyncInput input) {
        if (input instanceof SyncInput.Started) {
            if (!started) {
                started = true;
                progressAt = now;
                history.started();
            }
        } else if (input instanceof SyncInput.ContactsTried tried) {
            contactsTried(tried.result());
        } else if (input instanceof SyncInput.Left) {
            left = true;
            history.save();
        } else if (input instanceof SyncInput.HandOver handOver) {
            antiEntropy.handOver(handOver.peer(), now);
        } else if (input instanceof SyncInput.DiskAnswered disk) {
            Receipt receipt = left ? Receipt.LEAVING : disk.stored() && !full ? Receipt.STORED : Receipt.REFUSED;
            effects.send(
                    disk.request().peer(),
                    new ReplicaEnvelope(
                            new ReplicaMessage.Flushed(disk.request().session(), receipt), state(true)));
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void contactsTried(ContactsResult result) {
        if (result == ContactsResult.OUTNUMBERED && !complete && !full && !left) {
            refused = true;
            contactsTried = false;
            return;
        }
        contactsTriedAt = contactsTried ? contactsTriedAt : now;
        contactsTried = true;
        boolean waitsAlone = !complete && !full && !left && !hasNeighbours();
        refused = waitsAlone && result == ContactsResult.REFUSED;
        if (waitsAlone && (result == ContactsResult.ALONE || result == ContactsResult.NO_CONTACT)) {
            becomeSynchronized();
        }
    }

    private boolean hasNeighbours() {
        return !neighbours.isEmpty() || ports.hasNeighbours().getAsBoolean();
    }

    /** The timer has fired. */
    void tick() {
        period = 0;
        history.running();
        if (full && store.isWithinLimit()) {
            full = false;
            startOver();
        }
        if (isSynchronized() || full || left) {
            return;
        }
        if (refused) {
            progressAt = now;
        }
        if (complete && neighbours.isEmpty() && !paused && !ports.hasPeers().getAsBoolean()) {
            becomeSynchronized();
        } else if (!refused && !neighbours.isAnySynchronized() && now - progressAt >= ports.arrivalTimeoutMillis()) {
            SyncNotice timedOut = new SyncNotice.TimedOut(now - progressAt, store.counted(), offered);
            becomeSynchronized();
            effects.emit(new SyncOutput.Report(timedOut));
        } else {
            if (antiEntropy.abandonIfSilent(patience, now)) {
                patience *= 2;
            }
            neighbours.names().forEach(neighbour -> antiEntropy.startOrWait(neighbour, now));
            if (!complete && !contactsTried && hasAskedAll() && now >= tryContactsAt) {
                tryContactsAt = now + CONTACTS_MILLIS;
                effects.emit(new SyncOutput.TryContacts());
            }
        }
    }

    /** Whether no node that this one reaches over its neighbours has anything more for it. */
    private boolean hasAskedAll() {
        return hasNeighbours() && neighbours.areExhausted() && now - neighbourAt >= CALM_MILLIS;
    }

    private void becomeSynchronized() {
        complete = true;
        refused = false;
        behind = false;
        paused = false;
        stalled = false;
        offered = 0;
        history.found(random);
    }

    /** Updates the phase after an input, and publishes the view. */
    void settle() {
        noteOverflow();
        // A contact that is known as a member is not dialled, and may just have joined a neighbour.
        boolean searched = contactsTried && neighbours.areComparedSince(contactsTriedAt);
        if ((stalled || (!complete && started && !full && searched)) && !left && hasAskedAll()) {
            becomeSynchronized();
        } else if (behind && !paused && !neighbours.isEmpty() && neighbours.isNoneSynchronized()) {
            // They have just started, and copy from this node.
            behind = false;
        }
        arm();
        publish();
    }

    private void noteOverflow() {
        if (store.overflows() != overflows) {
            overflows = store.overflows();
            full = true;
            complete = false;
            behind = false;
            paused = false;
            stalled = false;
            epoch++;
        }
    }

    private void arm() {
        long next;
        if (!started) {
            next = 0;
        } else if (!isSynchronized() && !left) {
            next = full ? HEARTBEAT_MILLIS : POLL_MILLIS;
        } else if (!neighbours.isEmpty() && store.counted() > 0) {
            next = HEARTBEAT_MILLIS;
        } else {
            next = history.isOnDisk() ? History.RECORD_MILLIS : 0;
        }
        if (next != 0 && (period == 0 || next < period)) {
            period = next;
            effects.schedule(new ReplicaTimer.Synchronize(), next);
        }
    }

    private void publish() {
        boolean isSynchronized = isSynchronized();
        view.entries = store.tree.size();
        view.expectedEntries = isSynchronized ? 0 : Math.max(offered, neighbours.mostEntries());
        view.tombstones = store.tombstones();
        view.horizon = history.horizon();
        view.setAside = lineages.setAside();
        SyncView.Phase waiting = neighbours.isEmpty() ? SyncView.Phase.WAITING : SyncView.Phase.SYNCHRONIZING;
        SyncView.Phase phase = isSynchronized ? SyncView.Phase.SYNCHRONIZED : full ? SyncView.Phase.FULL : waiting;
        if (phase != view.phase) {
            if (isSynchronized) {
                view.hasBeenSynchronized = true;
            }
            view.phase = phase;
            effects.emit(new SyncOutput.Report(new SyncNotice.Changed()));
        }
    }

    @Override
    public CopyState state(boolean withArchive) {
        noteOverflow();
        int distance = complete && !stalled && !lineages.isStale() ? 0 : full ? CopyState.FAR : neighbours.distance();
        if (stalled && now - wokenAt < PAUSE_MILLIS) {
            // Its former neighbours may be about to link again.
            distance = 1;
        }
        return new CopyState(
                history.lineage(),
                history.lineageSince(),
                history.horizon(),
                distance,
                full,
                store.tree.size(),
                withArchive);
    }

    @Override
    public void heard(NodeId peer, @Nullable CopyState state) {
        neighbours.heard(peer, state);
        if (state != null && neighbours.stateOf(peer) != null) {
            lineages.met(peer, state);
            if (!complete && state.isSynchronized()) {
                offered = Math.max(offered, state.entries());
            }
        }
    }

    @Override
    public void progressed() {
        progressAt = now;
    }

    @Override
    public @Nullable CopyState stateOf(NodeId peer) {
        return neighbours.stateOf(peer);
    }

    /** Copies with different horizons have different archives, which routine comparisons would find again and again. */
    @Override
    public boolean needsArchive(CopyState peer) {
        return !full && !peer.full() && (!isSynchronized() || peer.horizon() == history.horizon());
    }

    @Override
    public boolean isInDoubt(ReplicaEntry entry) {
        return lineages.isInDoubt(entry);
    }

    @Override
    public boolean freesRoom(ReplicaEntry entry) {
        return store.rules().isRemoval(entry);
    }

    @Override
    public void began(SyncSession session) {
        session.epoch = epoch;
        session.startedWall = wall;
    }

    @Override
    public void completed(SyncSession session) {
        noteOverflow();
        CopyState peer = session.peerState;
        if (session.epoch == epoch && !full && lineages.completed(session)) {
            if (peer == null || session.withArchive || peer.full()) {
                neighbours.compared(session.peer(), peer == null ? 0 : peer.distance(), session.startedAt);
            }
            if (peer == null) {
                becomeSynchronized();
            } else if (peer.isSynchronized() && (session.withArchive || isSynchronized())) {
                history.inherit(peer);
                becomeSynchronized();
            }
        }
        if (session.handsOver) {
            history.save();
            effects.emit(new SyncOutput.HandedOver(session.peer(), session.receipt));
        }
    }

    @Override
    public void flushRequested(NodeId peer, long session, CopyState state) {
        noteOverflow();
        if (!complete
                && !full
                && !lineages.isStale()
                && state.isSynchronized()
                && !history.isStaleBeside(state)
                && !neighbours.isAnySynchronized()) {
            // The sync session that the peer initiated is as good as one of this node.
            history.compared();
            history.inherit(state);
            becomeSynchronized();
        }
        effects.emit(new SyncOutput.AwaitDisk(peer, session));
    }
}
