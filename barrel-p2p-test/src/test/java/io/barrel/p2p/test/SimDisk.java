package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.node.HandOverResult;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.node.StorageEffects;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import io.barrel.p2p.test.internal.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The disk of a simulated node. Changes are batched and written a little later; if the process ends before, they are
 * lost. Depending on the seed it is slow, or full for a while.
 */
final class SimDisk implements StorageEffects {

    private static final int LINGER_MILLIS = 20;
    private static final int MAX_WRITE_MILLIS = 200;
    private static final int RETRY_MILLIS = 1_000;

    private final SimNetwork network;
    private final SimNode node;
    private final MemoryStore store = new MemoryStore();
    private final SplittableRandom random;
    private List<EntryChange> waiting = new ArrayList<>();
    private List<Runnable> callers = new ArrayList<>();
    private Consumer<EntryChange> observer = change -> {};
    private final List<ReplicaEntry> setAside = new ArrayList<>();
    private double failures;
    private Optional<LastMembers> members = Optional.empty();

    SimDisk(SimNetwork network, SimNode node) {
        this.network = network;
        this.node = node;
        this.random = new SplittableRandom(~node.index());
    }

    /** Each attempt to write fails with this probability from now on. */
    void failures(double probability) {
        failures = probability;
    }

    /** Replaces the observer, which receives each change when it has been written. */
    void observe(Consumer<EntryChange> newObserver) {
        observer = newObserver;
    }

    /** Replaces the disk with an empty one. The node must be down. */
    void wipe() {
        store.lose();
        forgetMembers();
    }

    Optional<LastMembers> members() {
        return members;
    }

    /** Gives a new process what was written. The rest went with the former one. */
    void restore() {
        waiting = new ArrayList<>();
        callers = new ArrayList<>();
        store.load().entries().forEach((part, entries) -> network.input(node, new NodeInput.Restored(part, entries)));
    }

    /** Runs a task when everything is on disk that waits for it now. Never runs it if the process ends before. */
    void stored(Runnable task) {
        if (waiting.isEmpty()) {
            task.run();
        } else {
            callers.add(task);
        }
    }

    /** The entries that the node has set aside, in all its incarnations. */
    List<ReplicaEntry> setAside() {
        return setAside;
    }

    @Override
    public void setAside(String stateName, List<ReplicaEntry> entries) {
        setAside.addAll(entries);
        network.listener().setAside(node.index(), entries);
    }

    @Override
    public void saveReplaced(String stateName, ReplicaEntry value) {
        // A later change has ended the value, so its file excuses no loss.
    }

    @Override
    public void awaitDisk(String stateName, SyncOutput.AwaitDisk request) {
        NodeInput answer = new NodeInput.OfSync(stateName, new SyncInput.DiskFlushed(request, true));
        stored(() -> network.after(0, node, () -> network.input(node, answer)));
    }

    @Override
    public void onSyncNotice(String stateName, SyncNotice notice) {
        network.listener().sync(node.index(), notice);
    }

    @Override
    public void onHandedOver(HandOverResult result) {
        network.onHandedOver(node);
        network.listener().handedOver(node.index(), result);
    }

    @Override
    public void saveMembers(LastMembers latest) {
        members = Optional.of(latest);
    }

    @Override
    public void forgetMembers() {
        members = Optional.empty();
    }

    @Override
    public void onBootstrapTimeout(StartWait given) {
        // Simulated nodes have no log.
    }

    @Override
    public void applyToSharedStore(String stateName, SharedStoreOutput output) {
        throw new IllegalStateException("simulated nodes have no shared store");
    }

    @Override
    public void readDatabaseClock() {
        throw new IllegalStateException("simulated nodes have no shared store");
    }

    /** The process ends normally, with one last attempt to write. */
    void close() {
        if (!waiting.isEmpty()) {
            write();
        }
    }

    @Override
    public void persist(EntryChange change) {
        waiting.add(change);
        if (waiting.size() == 1) {
            writeAfter(LINGER_MILLIS + random.nextInt(MAX_WRITE_MILLIS));
        }
    }

    private void writeAfter(int millis) {
        network.after(millis, node, this::write);
    }

    private void write() {
        store.fail(random.nextDouble() < failures ? Reason.DISK_FULL : null);
        try {
            store.write(waiting);
            waiting.forEach(observer);
            waiting = new ArrayList<>();
            List<Runnable> waiters = callers;
            callers = new ArrayList<>();
            waiters.forEach(Runnable::run);
        } catch (StoreException e) {
            writeAfter(RETRY_MILLIS);
        }
    }
}
