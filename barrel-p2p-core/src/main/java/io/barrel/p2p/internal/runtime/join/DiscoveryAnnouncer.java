package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.base.concurrent.CoalescingTask;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.discovery.StaleEndpoint;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps this node registered with the discovery backends, from its start until it leaves. Any thread may call it; its
 * state is confined to the {@code -announcement} thread, which calls the backends.
 */
public final class DiscoveryAnnouncer {

    /** How long the start waits until the node is announced, because a file server may not answer at all. */
    private static final long START_TIMEOUT_MILLIS = 2_000;

    private final DiscoveryChain discovery;
    private final ExecutorService worker;
    private final Loop loop;
    private final Consumer<List<StaleEndpoint>> staleEndpoints;
    private final Supplier<Peer> self;
    private final CoalescingTask renewal;
    /** Whether this node is announced and not withdrawn. Used by the worker only. */
    private boolean announced;

    /**
     * Creates an announcer, which announces nothing before {@link #start}.
     *
     * @param self the node, and the address it has now
     * @param worker one thread that nothing else uses, because backends may block
     * @param staleEndpoints receives the files of nodes that may be gone, on the loop
     */
    public DiscoveryAnnouncer(
            DiscoveryChain discovery,
            Supplier<Peer> self,
            ExecutorService worker,
            Loop loop,
            Consumer<List<StaleEndpoint>> staleEndpoints) {
        this.discovery = discovery;
        this.self = self;
        this.worker = worker;
        this.loop = loop;
        this.staleEndpoints = staleEndpoints;
        this.renewal = new CoalescingTask(worker, this::renew);
    }

    /**
     * Announces the node, then runs a task on the loop. So of two nodes that start at once, at least one finds the
     * other.
     */
    public void start(Runnable then) {
        AtomicBoolean begun = new AtomicBoolean();
        Runnable begin = () -> {
            if (begun.compareAndSet(false, true)) {
                then.run();
            }
        };
        loop.schedule(begin, START_TIMEOUT_MILLIS);
        Tasks.executeOrDrop(worker, () -> {
            announce();
            Tasks.executeOrDrop(loop, begin);
        });
        renewLater();
    }

    /** Announces the node again after {@link #withdraw}. */
    public void resume() {
        Tasks.executeOrDrop(worker, this::announce);
    }

    /** Announces the node's new address in place of the former one, unless the node has withdrawn. */
    public void onAddressChanged() {
        Tasks.executeOrDrop(worker, () -> {
            if (announced) {
                announce();
            }
        });
    }

    /** Withdraws the announcement. Best effort: otherwise others find out that the node is gone. */
    public void withdraw() {
        Tasks.executeOrDrop(worker, () -> {
            announced = false;
            discovery.withdraw(self.get().node());
        });
    }

    private void announce() {
        announced = true;
        discovery.announce(self.get());
    }

    private void renewLater() {
        loop.schedule(
                () -> {
                    renewal.submit();
                    renewLater();
                },
                DiscoveryChain.RENEWAL.toMillis());
    }

    private void renew() {
        if (announced) {
            discovery.renew(self.get());
            List<StaleEndpoint> outdated = discovery.outdated();
            Tasks.executeOrDrop(loop, () -> staleEndpoints.accept(outdated));
        }
    }

    /** Removes the file of a node that is gone. */
    public void remove(StaleEndpoint outdated) {
        Tasks.executeOrDrop(worker, () -> discovery.remove(outdated));
    }
}
