package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A last-writer-wins map that every node holds (docs/contributing/protocol.md). Entries written on this node are
 * broadcast. Entries of others arrive as broadcasts, or, if those were lost, by anti-entropy: every
 * {@link ReplicaConfig#antiEntropyPeriod} with a random neighbour, at once with a new neighbour, and with all
 * neighbours soon after this node got changes that way, because those are not broadcast again. Two nodes compare
 * digests from the root of a tree down, and send only entries that differ.
 *
 * <p>Merging keeps the greater of two entries of a key ({@link ReplicaEntry#compareTo}). It is commutative, associative
 * and idempotent, so replicas that received the same entries hold the same, in whatever order and however often they
 * received them.
 *
 * <p>A state machine: no I/O, no clock, no threads. Not thread-safe; called on one loop. The consumer of an output may
 * call {@link #handle} again at once.
 */
public final class Replica {

    /** Max entries a replica holds; further keys are refused as {@link ReplicaPolicy.Refusal#FULL}. */
    public static final int MAX_ENTRIES = 1_000_000;

    private final EntryTable table;
    private final AntiEntropy antiEntropy;
    private final ExpirySweeper sweeper;
    private final @Nullable Durable durable;

    /** What only a replica has that is kept on disk. */
    private record Durable(NodeId self, DurableEntryTable table, Synchronizer synchronizer, DiskRewriter rewriter) {}

    /**
     * Creates an empty replica without neighbours.
     *
     * @param config the period of anti-entropy; the policy decides on timestamps and tombstones
     * @param policy decides on every entry of another node
     * @param random chooses the neighbour to sync with, the ids of sessions and jitter
     * @param effects through which it acts
     */
    public Replica(
            ReplicaConfig config,
            ReplicaPolicy policy,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this(config, policy, random, effects, MAX_ENTRIES);
    }

    /** A replica for fewer entries, for tests. */
    Replica(
            ReplicaConfig config,
            ReplicaPolicy policy,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects,
            int maxEntries) {
        this.table = new EntryTable(policy, effects::emit, maxEntries);
        this.antiEntropy = new AntiEntropy(config, table, random, effects);
        this.sweeper = new ExpirySweeper(table, effects);
        this.durable = null;
    }

    /** Creates an empty replica that is kept on disk, and is not synchronized. */
    public Replica(
            ReplicaConfig config,
            ReplicaPolicy policy,
            DurableRules rules,
            SyncPorts ports,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        DurableEntryTable entries = new DurableEntryTable(config, policy, rules, ports, effects::emit);
        this.table = entries;
        this.antiEntropy = new AntiEntropy(config, table, random, effects);
        this.sweeper = new ExpirySweeper(table, effects);
        Synchronizer synchronizer = new Synchronizer(entries, antiEntropy, config, ports, random, effects);
        antiEntropy.setListener(synchronizer);
        this.durable = new Durable(ports.self(), entries, synchronizer, new DiskRewriter(entries, effects));
    }

    /**
     * Handles an event.
     *
     * @param now monotonic time in milliseconds
     * @throws IllegalArgumentException if a {@link ReplicaInput.Put} exceeds the bounds of an entry
     */
    public void handle(ReplicaInput input, long now) {
        if (durable != null) {
            durable.synchronizer().advanceTime(now);
            handle(durable, input);
        }
        if (input instanceof ReplicaInput.Put put) {
            table.put(put.entry());
        } else if (input instanceof ReplicaInput.Delta delta) {
            delta.entries().forEach(entry -> onBroadcast(delta.origin(), entry));
        } else if (input instanceof ReplicaInput.Received received) {
            antiEntropy.receive(received.from(), received.message(), received.state(), now);
        } else if (input instanceof ReplicaInput.NeighbourUp up) {
            antiEntropy.onNeighbourUp(up.peer(), now);
        } else if (input instanceof ReplicaInput.SyncWith syncWith) {
            antiEntropy.syncWith(syncWith.peer(), now);
        } else if (input instanceof ReplicaInput.NeighbourDown down) {
            antiEntropy.onNeighbourDown(down.peer(), now);
        } else if (input instanceof ReplicaInput.TimerFired fired) {
            onTimer(fired.timer(), now);
        } else if (input instanceof ReplicaInput.Restored
                || input instanceof ReplicaInput.RewriteAll
                || input instanceof SyncInput) {
            // These inputs concern a durable replica only.
        } else {
            throw new UnhandledCaseException(input);
        }
        sweeper.arm(now);
        if (durable != null) {
            // Future entries are checked before afterInput tells readers that the copy is synchronized, and again
            // afterwards, because afterInput may be the first to find that it is.
            checkFutureEntries(durable);
            durable.synchronizer().afterInput();
            checkFutureEntries(durable);
        }
    }

    /** A broadcast may have waited in a paused node for weeks. Only a sync session shows whether a copy is stale. */
    private void onBroadcast(NodeId origin, ReplicaEntry entry) {
        if (!table.isValid(origin, entry)) {
            return;
        }
        if (durable != null && durable.table().mayHaveBeenRemoved(entry)) {
            syncSoon(durable.self());
        } else {
            table.merge(origin, entry);
        }
    }

    private static void checkFutureEntries(Durable durable) {
        if (durable.synchronizer().isSynchronized()) {
            durable.table().future.onSynchronized();
        }
    }

    private static void handle(Durable durable, ReplicaInput input) {
        if (input instanceof SyncInput syncInput) {
            if (syncInput instanceof SyncInput.HandOver) {
                durable.table().future.onClockConfirmed();
                durable.table().future.onSynchronized();
            }
            durable.synchronizer().handle(syncInput);
        } else if (input instanceof ReplicaInput.NeighbourUp up) {
            durable.table().future.onClockConfirmed();
            durable.synchronizer().onNeighbourUp(up.peer());
        } else if (input instanceof ReplicaInput.NeighbourDown down) {
            durable.synchronizer().onNeighbourDown(down.peer());
        } else if (input instanceof ReplicaInput.Restored restored) {
            durable.table().restore(restored.self(), restored.entries());
        } else if (input instanceof ReplicaInput.RewriteAll) {
            durable.rewriter().begin();
        } else if (input instanceof ReplicaInput.Put
                || input instanceof ReplicaInput.Delta
                || input instanceof ReplicaInput.Received
                || input instanceof ReplicaInput.SyncWith
                || input instanceof ReplicaInput.TimerFired) {
            // All replicas handle these inputs alike, durable or not.
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    /** Syncs with all neighbours of this node within a second, once for any number of calls. */
    public void syncSoon(NodeId self) {
        antiEntropy.propagateSoon(self);
    }

    /** Brings this replica up to date after a pause. */
    public CatchUp catchUp() {
        return antiEntropy;
    }

    private Durable durable() {
        if (durable == null) {
            throw new IllegalStateException("this replica is not kept on disk");
        }
        return durable;
    }

    /** As {@link ReplicaSummary#outdatedSince}, for a durable replica. */
    long outdatedSince() {
        return durable().table().history().outdatedSince();
    }

    /** The state of a durable replica. Any thread. */
    public SyncView sync() {
        return durable().synchronizer().view();
    }

    /**
     * Whether a durable replica is in sync with its cluster. Detects a pause that has just ended, before any input
     * reveals it.
     *
     * @param now monotonic time in milliseconds
     */
    public boolean isSynchronized(long now) {
        Synchronizer synchronizer = durable().synchronizer();
        synchronizer.advanceTime(now);
        return synchronizer.isSynchronized();
    }

    /** A durable replica has discarded entries, and is not synchronized until it has synced again. */
    public void resynchronize() {
        durable().synchronizer().fallBehind();
        durable().synchronizer().afterInput();
    }

    /** Whether the heap budget of durable replicas allows this node to write a value of that size. */
    public boolean fits(ByteString key, int valueBytes) {
        return durable().table().fits(key, valueBytes);
    }

    /** Replaces a value of a durable replica that has ended by its archived tombstone, without waiting for a sweep. */
    public void archiveIfDue(ByteString key, long now) {
        durable().table().archiveIfDue(key);
        sweeper.arm(now);
        durable().synchronizer().afterInput();
    }

    /** How many entries count against {@link #MAX_ENTRIES}: all, or of a durable replica those that are no removals. */
    public int countedEntries() {
        return table.countedEntries();
    }

    private void onTimer(ReplicaTimer timer, long now) {
        if (timer instanceof ReplicaTimer.AntiEntropy) {
            antiEntropy.onPeriod(now);
        } else if (timer instanceof ReplicaTimer.Propagate) {
            antiEntropy.propagate(now);
        } else if (timer instanceof ReplicaTimer.SessionTimeout) {
            antiEntropy.onTimeout(now);
        } else if (timer instanceof ReplicaTimer.Merge) {
            antiEntropy.onMergeDue(now);
        } else if (timer instanceof ReplicaTimer.Sweep) {
            sweeper.sweep(now);
        } else if (timer instanceof ReplicaTimer.Rewrite) {
            if (durable != null) {
                durable.rewriter().writeNextSlice();
            }
        } else if (timer instanceof ReplicaTimer.Synchronize) {
            if (durable != null) {
                durable.synchronizer().tick();
            }
        } else if (timer instanceof ReplicaTimer.Reconcile) {
            durable().synchronizer().reconcile();
        } else {
            throw new UnhandledCaseException(timer);
        }
    }

    /** Whether an entry with this key fits: the key exists, or the replica is not full. */
    public boolean hasCapacityFor(ByteString key) {
        return table.tree.get(key) != null || table.hasCapacityAt(EntryHashes.ofKey(key));
    }

    /** The entry of a key, which may be a tombstone; null if there is none. */
    public @Nullable ReplicaEntry get(ByteString key) {
        return table.tree.get(key);
    }

    /**
     * Visits every entry, tombstones included, in an order that depends only on the keys. The visitor must not change
     * the replica.
     */
    public void forEach(Consumer<ReplicaEntry> visitor) {
        table.tree.walk(HashPrefix.ROOT, ByteString.EMPTY, entry -> {
            visitor.accept(entry);
            return true;
        });
    }

    /** How many entries are held, tombstones included. */
    public int size() {
        return table.tree.size();
    }

    /**
     * The digest of all entries: equal for equal content, and different for different content except with a chance of
     * 2^-64.
     */
    public long digest() {
        return table.tree.digest(HashPrefix.ROOT, true);
    }

    /**
     * Merges entries without broadcasts or events: at the start, from disk, or because this node knows them itself. The
     * policy is skipped. Entries that exceed a bound are left out.
     */
    public void install(Collection<ReplicaEntry> entries) {
        table.install(entries);
    }

    /**
     * Removes a key on this node only, without a tombstone, broadcast or event. A neighbour that holds it brings it
     * back, unless the policy refuses it by then.
     *
     * @param now monotonic time in milliseconds
     * @return whether there was an entry
     */
    public boolean discard(ByteString key, long now) {
        return table.remove(key);
    }

    /** Sync sessions that this node initiated and completed. */
    public long sessionsCompleted() {
        return antiEntropy.completed();
    }

    /** Entries of other nodes that were refused. */
    public long refused() {
        return table.refused();
    }
}
