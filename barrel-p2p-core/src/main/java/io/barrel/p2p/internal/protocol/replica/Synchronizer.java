package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CopyStatus.Event;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Receipt;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node's copy of a durable replica can be relied on (docs/contributing/protocol.md,
 * Synchronization). It turns inputs into the events of {@link CopyStatus}. On the loop.
 */
final class Synchronizer implements SyncListener, Reconciler.Owner {

    /** How often a copy that is not synchronized syncs with its neighbours, and checks its timeouts. */
    private static final long POLL_MILLIS = 250;

    /** How often a copy checks what is less urgent. */
    private static final long SLOW_POLL_MILLIS = 1_000;

    /** How often a copy at rest checks whether it has to record that it runs. */
    private static final long IDLE_MILLIS = ReplicaHistory.CHECKPOINT_MILLIS / 4;

    /** After a pause this long, other nodes may have marked this one dead. */
    private static final long PAUSE_MILLIS = 3_000;

    /** Within this time after a pause, a node has compared itself with its members, or suspects them. */
    private static final long AFTER_PAUSE_MILLIS = 30_000;

    /** A node that keeps writing has its writes confirmed this often. A stale copy brings unconfirmed ones back. */
    private static final long CONFIRM_MILLIS = 2_000;

    /** Nodes that start together find each other in this time. */
    private static final long SETTLE_MILLIS = 1_000;

    /** Contacts are tried again after this time, if that has led to neither a neighbour nor a result. */
    private static final long CONTACT_RETRY_MILLIS = 4_000;

    /**
     * How long an unsynchronized copy waits for a response before it retries: a request is lost when its link is
     * replaced, as after a pause. It doubles each time, so that a slow peer can still respond.
     */
    private static final long INITIAL_TIMEOUT_MILLIS = 1_000;

    private final DurableEntryTable table;
    private final ReplicaHistory history;
    private final LineageTracker lineages;
    private final AntiEntropy antiEntropy;
    private final SyncPorts ports;
    private final PauseDetector.Watch pauses;
    private final RandomGenerator random;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private final NeighbourSyncTable neighbours = new NeighbourSyncTable();
    private final long retentionMillis;
    private final long longDowntimeMillis;
    private final SyncView view;

    /** Null if the node has no shared store. */
    private final @Nullable Reconciler reconciler;

    private CopyStatus state = CopyStatus.COPYING;

    /** Whether all contacts were tried since the first neighbour came. */
    private boolean searched;

    /** Whether the last search has proved that there is no contact. */
    private boolean hasNoContact;

    /** Whether the node has left the overlay, and has had no new neighbour since. */
    private boolean left;

    /** Whether the copy is outdated only by a pause, so that the roster shows who may have run meanwhile. */
    private boolean isOutdatedByPause;

    /** The last epoch in which only the rows of the shared store were missing. */
    private long loadingEpoch;

    private long overflows;

    /** The largest entry count that a synchronized peer has reported since this copy was last complete. */
    private int offered;

    /** Counts the events after which sync sessions that are in progress prove nothing. */
    private long epoch;

    private long now;
    private long progressAt;
    private long neighbourAt;
    private long dialSeedsAt;
    private long contactsTriedAt;
    private long confirmAt = Long.MIN_VALUE;
    private long resumedAt;
    private long silentDeathsBeforePause;
    private long responseTimeout = INITIAL_TIMEOUT_MILLIS;

    /** The period of the timer; 0 if it is not set. */
    private long period;

    Synchronizer(
            DurableEntryTable table,
            AntiEntropy antiEntropy,
            ReplicaConfig config,
            SyncPorts ports,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.table = table;
        this.history = table.history();
        this.lineages = new LineageTracker(table, ports, effects::emit);
        this.antiEntropy = antiEntropy;
        this.ports = ports;
        this.pauses = ports.pauses().watch(PAUSE_MILLIS);
        this.random = random;
        this.effects = effects;
        this.retentionMillis = config.tombstoneRetention().toMillis();
        this.longDowntimeMillis = ReplicaPolicy.activeMillis(config);
        this.view = new SyncView(ports.memory());
        this.reconciler = ports.reconcileMillis() == 0
                ? null
                : new Reconciler(table, lineages, config, ports, random, effects, this);
    }

    SyncView view() {
        return view;
    }

    boolean isSynchronized() {
        return state == CopyStatus.SYNCHRONIZED && !lineages.isStale();
    }

    private void transition(Event event) {
        state = state.after(event);
    }

    private boolean isFull() {
        return state == CopyStatus.FULL;
    }

    /** Advances the time before an input is handled, and takes note of a pause. */
    void advanceTime(long when) {
        now = when;
        PauseDetector.Pause pause = pauses.poll();
        if (pause != null && history.isStarted()) {
            onPause(pause);
        }
        if (state.isAfterPause()) {
            // Peers that were paused too may still lack the tombstones.
            table.holdTombstones(POLL_MILLIS);
        }
    }

    private void onPause(PauseDetector.Pause pause) {
        boolean beyondRetention = pause.millis() >= retentionMillis;
        // A node that was cut off anyway misses nothing by a short pause, and may have entries that others never had.
        if (beyondRetention || pause.millis() >= AbsentMembers.SPREAD_MILLIS || neighbours.isAnySynchronized()) {
            isOutdatedByPause |= history.outdatedSince() == 0;
            history.onDowntime(pause.since(), pause.millis() >= longDowntimeMillis);
        }
        silentDeathsBeforePause =
                state.isAfterPause() ? silentDeathsBeforePause : ports.absent().silentDeaths();
        // The timeout stands still during further pauses, and does not begin again.
        long waitingSince = state.isAfterPause() ? Math.min(now, progressAt + pause.monotonicMillis()) : now;
        transition(beyondRetention || pause.monotonicMillis() >= PAUSE_MILLIS ? Event.RESUMED : Event.CLOCK_STEPPED);
        resumedAt = now;
        fallBehind();
        progressAt = waitingSince;
        if (beyondRetention && reconciler != null) {
            reconciler.restart(now);
            if (state == CopyStatus.SYNCHRONIZED) {
                // This node has no peer, so only the shared store can show that other nodes have run meanwhile.
                loadingEpoch = epoch;
                transition(Event.NEEDS_STORE);
            }
        }
    }

    /** This copy may lack what others have, if there are any. */
    void fallBehind() {
        boolean hasPeers = !left && (!neighbours.isEmpty() || ports.hasPeers().getAsBoolean());
        transition(hasPeers ? Event.FELL_BEHIND : Event.NOBODY_AHEAD);
        restart();
    }

    private void restart() {
        epoch++;
        progressAt = now;
        responseTimeout = INITIAL_TIMEOUT_MILLIS;
        neighbours.invalidate();
    }

    void onNeighbourUp(NodeId peer) {
        boolean first = neighbours.isEmpty();
        neighbours.add(peer);
        left = false;
        searched &= !first;
        hasNoContact = false;
        neighbourAt = now;
        dialSeedsAt = now;
        if (first) {
            fallBehind();
        }
    }

    void onNeighbourDown(NodeId peer) {
        lineages.onNeighbourDown(peer);
        if (neighbours.remove(peer) && neighbours.isEmpty()) {
            fallBehind();
        }
    }

    void handle(SyncInput input) {
        if (input instanceof SyncInput.Started) {
            if (!history.isStarted()) {
                progressAt = now;
                history.onStarted(longDowntimeMillis);
            }
        } else if (input instanceof SyncInput.ContactsTried tried) {
            onContactsTried(tried.result());
        } else if (input instanceof SyncInput.OfSharedStore storeInput) {
            Objects.requireNonNull(reconciler).handle(storeInput.input(), now);
        } else if (input instanceof SyncInput.Left) {
            left = true;
            history.save();
        } else if (input instanceof SyncInput.HandOver handOver) {
            antiEntropy.handOver(handOver.peer(), now);
        } else if (input instanceof SyncInput.DiskFlushed disk) {
            Receipt receipt = left ? Receipt.LEAVING : disk.stored() && !isFull() ? Receipt.STORED : Receipt.REFUSED;
            effects.send(
                    disk.request().peer(),
                    new ReplicaEnvelope(
                            new ReplicaMessage.Flushed(disk.request().session(), receipt), localSummary(true)));
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private void onContactsTried(ContactSearchResult result) {
        contactsTriedAt = searched ? contactsTriedAt : now;
        searched = !isBlocked();
        hasNoContact = !isBlocked() && !hasNeighbours() && result != ContactSearchResult.UNANSWERED;
        startIfAlone();
    }

    private void startIfAlone() {
        if (hasNoContact && state.isFilling() && !left && !hasNeighbours() && !mustWait()) {
            hasNoContact = false;
            history.withdrawProposal();
            becomeSynchronized();
        }
    }

    /** Whether somebody may have newer data, so that only a member in service can synchronize this starting copy. */
    private boolean mustWait() {
        return !view.hasBeenSynchronized && ports.start().mustWait();
    }

    /** Whether a complete sync session with that copy synchronizes this one. */
    private boolean isSource(ReplicaSummary peer) {
        return peer.isInService() || (peer.isSynchronized() && !mustWait());
    }

    /** Whether the cluster keeps this node out. Meanwhile no timeout applies, and the contacts are tried again. */
    private boolean isBlocked() {
        return ports.isBlocked().getAsBoolean();
    }

    private boolean hasNeighbours() {
        return !neighbours.isEmpty() || ports.hasNeighbours().getAsBoolean();
    }

    @Override
    public boolean isProvisional() {
        return !view.hasServedCopy && ports.start().awaitsReadyPods();
    }

    /** The timer {@link ReplicaTimer.Synchronize} has fired. */
    void tick() {
        period = 0;
        history.checkpoint();
        if (isOutdatedByPause
                && isSynchronized()
                && now - resumedAt >= AFTER_PAUSE_MILLIS
                && !ports.start().hasLostMembers()) {
            isOutdatedByPause = false;
            history.onAllMembersCopied();
        }
        if (reconciler != null) {
            reconciler.writeWithheldCheckpoint(now);
        }
        if (needsConfirmation() && now >= confirmAt) {
            requestConfirmation();
        }
        if (isFull() && table.isWithinLimit()) {
            transition(Event.CAPACITY_FREED);
            history.fork(random);
            restart();
        }
        startIfAlone();
        if (isSynchronized() || isFull() || left || (state == CopyStatus.LOADING && !lineages.isStale())) {
            return;
        }
        if (isBlocked()) {
            progressAt = now;
            searched = false;
        }
        boolean isLast =
                state.isComplete() && neighbours.isEmpty() && !ports.hasPeers().getAsBoolean();
        // The network of a resumed machine may come up late, and silent peers may have cancelled reminders meanwhile.
        boolean havePeersEnded = isLast && ports.absent().silentDeaths() == silentDeathsBeforePause;
        if (isLast && !state.isAfterPause()) {
            becomeSynchronized();
        } else if (!isBlocked()
                && !mustWait()
                && !neighbours.isAnySynchronized()
                && !lineages.isStale()
                && (havePeersEnded || now - progressAt >= ports.arrivalTimeoutMillis())) {
            boolean oldDisk = !state.isAfterPause()
                    && history.ageAtStart() >= retentionMillis
                    && !ports.start().hasAllMembers();
            SyncNotice timedOut = new SyncNotice.TimedOut(now - progressAt, table.countedEntries(), offered, oldDisk);
            history.withdrawProposal();
            becomeSynchronized();
            effects.emit(new SyncOutput.Report(timedOut));
        } else {
            if (antiEntropy.abandonIfSilent(responseTimeout, now)) {
                responseTimeout *= 2;
            }
            neighbours.names().forEach(neighbour -> antiEntropy.startOrEnqueue(neighbour, now));
            if (!state.isComplete() && needsSearch() && now >= dialSeedsAt) {
                dialSeedsAt = now + CONTACT_RETRY_MILLIS;
                effects.emit(new SyncOutput.DialUnknownSeeds());
            }
        }
    }

    /** While the node must wait, the search is repeated, because its result may change. */
    private boolean needsSearch() {
        if (isBlocked()) {
            return hasNeighbours();
        } else if (mustWait()) {
            return hasNeighbours() && !neighbours.isAnyInService() && now - neighbourAt >= SETTLE_MILLIS;
        }
        return !searched && areNeighboursExhausted();
    }

    /** Whether a neighbour or the shared store can settle writes or a downtime on record, or a provisional copy. */
    private boolean needsConfirmation() {
        return isSynchronized()
                && !left
                && (neighbours.isEmpty()
                        ? reconciler != null && history.hasUnconfirmedWrites()
                        : history.hasUncheckedDowntime()
                                || history.hasUnconfirmedWrites()
                                || isProvisional()
                                || (ports.start().isProvisional() && neighbours.isAnyInService()));
    }

    private void requestConfirmation() {
        confirmAt = now + CONFIRM_MILLIS;
        List<NodeId> peers = neighbours.withCapacity();
        if (!peers.isEmpty()) {
            antiEntropy.startOrEnqueue(peers.get(random.nextInt(peers.size())), now);
        } else if (reconciler != null) {
            effects.emit(new SyncOutput.OfSharedStore(
                    new SharedStoreOutput.AwaitWrites(ports.wallMillis().getAsLong())));
        }
    }

    /** Whether no node that this one reaches over its neighbours has anything more for it. */
    private boolean areNeighboursExhausted() {
        return hasNeighbours() && neighbours.areExhausted(maxDistance()) && now - neighbourAt >= SETTLE_MILLIS;
    }

    /** Whether peers can get some entries only after this node has given them new timestamps. */
    private boolean hasFutureEntries() {
        return reconciler == null
                && state.isFilling()
                && !lineages.isStale()
                && !table.future.keys().isEmpty();
    }

    /**
     * The greatest distance that this node reports and waits for. It is halved while future entries wait: enough for
     * this node to give them new timestamps, but not for its peers to finish.
     */
    private int maxDistance() {
        return hasFutureEntries() ? ReplicaSummary.FAR / 2 : ReplicaSummary.FAR;
    }

    /** No peer has more entries for this copy. A copy that is not complete yet must also load the shared store. */
    private void becomeSynchronized() {
        if (state.isComplete() || reconciler == null) {
            markSynchronized();
            return;
        }
        loadingEpoch = epoch;
        if (state != CopyStatus.LOADING) {
            transition(Event.NEEDS_STORE);
            reconciler.require(now);
        }
    }

    private void markSynchronized() {
        if (!view.hasBeenSynchronized && ports.start().hasAllMembers()) {
            history.onAllMembersCopied();
        }
        transition(Event.CAUGHT_UP);

        offered = 0;
        history.startLineage(random);
    }

    /** Updates the phase after an input, and publishes the view. */
    void afterInput() {
        checkOverflow();
        // A contact that is known as a member is not dialled, and may just have joined a neighbour.
        boolean settled = state.isFilling()
                && searched
                && !isBlocked()
                && !mustWait()
                && neighbours.areSyncedSince(contactsTriedAt);
        if ((state == CopyStatus.STALLED || (settled && history.isStarted())) && !left && areNeighboursExhausted()) {
            onNeighboursExhausted();
        } else if (state == CopyStatus.BEHIND
                && !neighbours.isEmpty()
                && neighbours.isNoneSynchronized()
                && (table.hasHadData() || neighbours.maxEntries() == 0)) {
            // The neighbours have just started, and copy from this node. One that has resumed may have the only copy.
            transition(Event.NOBODY_AHEAD);
        }
        arm();
        publish();
    }

    private void onNeighboursExhausted() {
        if (hasFutureEntries()) {
            table.future.onSynchronized();
            // Peers may have had entries from the future too.
            restart();
            return;
        }
        if (history.lineage() == 0) {
            neighbours.summaries().stream().filter(peer -> !peer.full()).forEach(history::inherit);
        }
        becomeSynchronized();
    }

    private void checkOverflow() {
        if (table.overflows() != overflows) {
            overflows = table.overflows();
            transition(Event.OVERFLOWED);
            epoch++;
        }
    }

    private void arm() {
        long next;
        if (!history.isStarted()) {
            next = 0;
        } else if (!isSynchronized() && !left) {
            next = isFull() ? SLOW_POLL_MILLIS : POLL_MILLIS;
        } else if (needsConfirmation() || (reconciler != null && reconciler.withholdsCheckpoint())) {
            next = SLOW_POLL_MILLIS;
        } else {
            next = history.isOnDisk() ? IDLE_MILLIS : 0;
        }
        if (next != 0 && (period == 0 || next < period)) {
            period = next;
            effects.schedule(new ReplicaTimer.Synchronize(), next);
        }
    }

    private void publish() {
        boolean isSynchronized = isSynchronized();
        view.hasNeighboursCopies = isSynchronized && neighbours.areCopied();
        view.hasNeighbourInService = neighbours.isAnyInService();
        view.hasData = table.hasHadData();
        view.hasLineage = history.lineage() != 0;
        view.entries = table.tree.size();
        view.expectedEntries = isSynchronized ? 0 : Math.max(offered, neighbours.maxEntries());
        view.tombstones = table.tombstones();
        view.horizon = history.horizon();
        view.droppedEarly = table.retention().report();
        view.setAside = lineages.setAside();
        SyncView.Phase waiting = neighbours.isEmpty() && state != CopyStatus.LOADING
                ? SyncView.Phase.WAITING
                : SyncView.Phase.SYNCHRONIZING;
        SyncView.Phase phase = isSynchronized ? SyncView.Phase.SYNCHRONIZED : isFull() ? SyncView.Phase.FULL : waiting;
        if (phase != view.phase) {
            if (isSynchronized) {
                view.hasBeenSynchronized = true;
            }
            view.phase = phase;
            effects.emit(new SyncOutput.Report(new SyncNotice.Changed()));
        }
    }

    /** The timer of the reconciler has fired. */
    void reconcile() {
        Objects.requireNonNull(reconciler).begin(now);
    }

    @Override
    public boolean mayReconcile() {
        return (state.isComplete() || state == CopyStatus.LOADING) && !lineages.isStale();
    }

    @Override
    public void onImported() {
        antiEntropy.propagateSoon(ports.self());
    }

    @Override
    public void onReconciled(boolean hadCheckpoint) {
        view.hasStoredCopy |= hadCheckpoint;
        if (state == CopyStatus.LOADING) {
            markSynchronized();
            if (epoch != loadingEpoch) {
                fallBehind();
            }
        }
    }

    @Override
    public ReplicaSummary localSummary(boolean withArchive) {
        checkOverflow();
        int distance = state.isComplete() && state != CopyStatus.STALLED && !lineages.isStale()
                ? 0
                : isFull() ? ReplicaSummary.FAR : Math.min(neighbours.distance(), maxDistance());
        if (state == CopyStatus.STALLED && now - resumedAt < PAUSE_MILLIS) {
            // The former neighbours of this node may be about to link again.
            distance = 1;
        }
        return new ReplicaSummary(
                history.lineage(),
                history.lineageSince(),
                history.horizon(),
                distance,
                isFull(),
                table.hasHadData() ? table.tree.size() : 0,
                withArchive,
                history.proposal(random),
                table.lineageMerge().metAt(),
                ports.start().isProvisional(),
                history.outdatedSince(),
                lastMembers());
    }

    /** An outdated copy goes on sending the record, so that a later arrival knows who is still missing. */
    private LastMembers lastMembers() {
        if (!ports.start().isProvisional() && history.outdatedSince() == 0) {
            return LastMembers.UNKNOWN;
        }
        LastMembers members = ports.start().lastMembers();
        return neighbours.allHave(members) ? new LastMembers(members.at(), List.of()) : members;
    }

    @Override
    public void onMessage(NodeId peer, @Nullable ReplicaSummary summary) {
        if (summary == null) {
            return;
        }
        history.onProposal(summary.proposal());
        ports.start().onLastMembers(summary.members());
        lineages.detectMerge(summary, neighbours.stateOf(peer) == null);
        history.onSummary(summary);
        neighbours.onSummary(peer, summary);
        if (neighbours.stateOf(peer) != null) {
            lineages.onSummary(peer, summary);
            if (!state.isComplete() && summary.isSynchronized()) {
                offered = Math.max(offered, summary.entries());
            }
        }
    }

    @Override
    public void onProgress() {
        ports.start().onProgress();
        progressAt = now;
    }

    @Override
    public @Nullable ReplicaSummary summaryOf(NodeId peer) {
        return neighbours.stateOf(peer);
    }

    /** Routine syncs would find the differences between two archives again and again. */
    @Override
    public boolean needsArchive(ReplicaSummary peer) {
        return !isFull() && !peer.full() && (!isSynchronized() || table.hasSameArchiveAs(peer));
    }

    /** An unsynchronized peer polls its neighbours. This copy must be synchronized, or it needs sessions of its own. */
    @Override
    public boolean isCopying(ReplicaSummary peer) {
        return isSynchronized()
                && !peer.isSynchronized()
                && !peer.full()
                && table.tree.size() - peer.entries() > EntryChunk.MAX_ENTRIES;
    }

    @Override
    public boolean isInDoubt(ReplicaEntry entry, @Nullable ReplicaSummary peer) {
        return lineages.isInDoubt(entry, peer);
    }

    @Override
    public boolean isInDoubtAtPeer(ReplicaEntry entry, ReplicaSummary peer) {
        return lineages.isInDoubtAtPeer(entry, peer);
    }

    @Override
    public boolean freesCapacity(ReplicaEntry entry) {
        return table.rules().isRemoval(entry);
    }

    @Override
    public void onSyncStarted(SyncRound session) {
        session.epoch = epoch;
        session.startedWall = ports.wallMillis().getAsLong();
    }

    @Override
    public void onSyncCompleted(SyncRound session) {
        checkOverflow();
        ReplicaSummary peer = session.peerSummary;
        if (peer != null && session.epoch == epoch && !isFull() && lineages.onSyncCompleted(session, peer)) {
            neighbours.onCopied(session.peer());
            if (session.withArchive || peer.full()) {
                neighbours.onSyncCompleted(session.peer(), peer.distance(), session.startedAt);
            }
            if (isSource(peer) && (session.withArchive || isSynchronized())) {
                view.hasServedCopy |= !peer.provisional();
                history.inherit(peer);
                becomeSynchronized();
            } else if (reconciler != null && isSynchronized() && history.lineage() == 0 && !peer.full()) {
                // This copy has abandoned its lineage. Its next checkpoint would begin a foreign one.
                history.inherit(peer);
            }
        }
        if (session.handsOver) {
            history.save();
            session.lacking.addAll(table.future.keys());
            session.inDoubt.stream()
                    .filter(withheld -> withheld.equals(table.tree.get(withheld.key())))
                    .forEach(withheld -> session.lacking.add(withheld.key()));
            effects.emit(new SyncOutput.HandedOver(session.peer(), session.receipt, session.lacking));
        }
    }

    @Override
    public void onFlushRequested(NodeId peer, long session, ReplicaSummary summary) {
        checkOverflow();
        view.hasServedCopy |= summary.isInService() && !isFull();
        if (state.isFilling()
                && !lineages.isStale()
                && isSource(summary)
                && !history.isStaleRelativeTo(summary)
                && !neighbours.isAnySynchronized()) {
            // The sync session that the peer initiated is as good as one of this node.
            history.onSyncCompleted(summary);
            history.inherit(summary);
            becomeSynchronized();
        }
        effects.emit(new SyncOutput.AwaitDisk(peer, session));
    }
}
