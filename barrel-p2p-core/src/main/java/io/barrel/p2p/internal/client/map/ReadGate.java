package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.concurrent.EarlyReads;
import io.barrel.p2p.internal.base.concurrent.NonBlockingThreads;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.map.MapsView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the application read maps only while the node runs, and only after its first synchronization. A node that is
 * restarted after that answers from its own disk, as it does from its own copy after a pause.
 *
 * <p>Any thread may read. Its fields are volatile, and only the thread that starts or stops the node writes {@code
 * current} and {@code wasSynchronized}.
 */
final class ReadGate {

    private static final long WAIT_SECONDS = 10;

    private final Supplier<Optional<? extends StateGateway>> running;
    private final NotRunning notRunning;

    /** The synchronization of the latest run. */
    private volatile @Nullable SyncView current;

    /** Whether an earlier run was synchronized. */
    private volatile boolean wasSynchronized;

    /** The synchronization of the latest run that has read its disk after an earlier run was synchronized. */
    private volatile @Nullable SyncView restored;

    ReadGate(Supplier<Optional<? extends StateGateway>> running, NotRunning notRunning) {
        this.running = running;
        this.notRunning = notRunning;
    }

    /**
     * What the node knows of maps, for a read of that one. May block.
     *
     * @throws IllegalStateException if the node does not run, or is not synchronized in time
     */
    MapsView view(String map) {
        StateGateway node = running.get().orElse(null);
        if (node == null) {
            throw new IllegalStateException(notRunning.message("read the map " + map));
        }
        MapsReplica replica = replica(node);
        SyncView sync = replica.sync();
        if (!sync.hasBeenSynchronized() && !sync.equals(restored) && !EarlyReads.areAllowed()) {
            await(map, node, sync);
        }
        return replica.view();
    }

    private void await(String map, StateGateway node, SyncView sync) {
        if (NonBlockingThreads.includeCurrent()) {
            throw notSynchronized(
                    map, "yet, and the thread " + Thread.currentThread().getName() + " must not block");
        }
        CompletableFuture<Boolean> known =
                wasSynchronized ? restore(node, sync) : node.awaitSynchronized(TimeUnit.SECONDS.toMillis(WAIT_SECONDS));
        // That future also waits for the reminders, which a read does not need.
        if (!isTrueInTime(map, known) && !sync.hasBeenSynchronized()) {
            throw notSynchronized(map, "after a wait of " + WAIT_SECONDS + " s");
        }
    }

    /** In a cluster of the test kit that is in memory, this makes virtual time pass. */
    private static boolean isTrueInTime(String map, CompletableFuture<Boolean> known) {
        try {
            return known.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("Cannot read the map " + map + ": the wait for its entries failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Cannot read the map " + map + ": the thread was interrupted", e);
        }
    }

    private static IllegalStateException notSynchronized(String map, String when) {
        return new IllegalStateException("Cannot read the map " + map + ": this node is not synchronized " + when
                + ". Read it later: in a Spring application in an ApplicationRunner or once the readiness probe"
                + " succeeds, elsewhere after BarrelP2p.synchronization().whenSynchronized()");
    }

    /** The loop restores the entries of the disk before it takes any call, so the shortest wait outlasts that. */
    private CompletableFuture<Boolean> restore(StateGateway node, SyncView sync) {
        return node.awaitSynchronized(1).thenApply(any -> {
            restored = sync;
            return true;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it fails only if the node stops
    void onStarted(StateGateway node) {
        SyncView sync = replica(node).sync();
        current = sync;
        if (wasSynchronized) {
            restore(node, sync);
        }
    }

    void onStopped() {
        SyncView ended = current;
        if (ended != null && ended.hasBeenSynchronized()) {
            wasSynchronized = true;
        }
    }

    private static MapsReplica replica(StateGateway node) {
        return node.state(MapsReplica.NAME, MapsReplica.class);
    }
}
