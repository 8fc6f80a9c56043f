package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.discovery.StaleEndpoint;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node registered with the discovery backends, from its start until it leaves. Any thread. */
public final class DiscoveryAnnouncer {

    /** How long the start waits until the node is announced, because a file server may not answer at all. */
    private static final long START_TIMEOUT_MILLIS = 2_000;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.AnnouncementUpkeep");

    private final DiscoveryChain discovery;
    private final ExecutorService worker;
    private final Loop loop;
    private final Consumer<List<StaleEndpoint>> staleEndpoints;
    private final Supplier<Peer> self;
    /** Used by the worker only. */
    private boolean announced;

    /**
     * Announces nothing yet.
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
        inBackground(() -> {
            announce();
            loop.execute(begin);
        });
        renewLater();
    }

    /** Announces the node again after {@link #withdraw}. */
    public void resume() {
        inBackground(this::announce);
    }

    /** The node has another address now, which replaces the announced one. */
    public void onAddressChanged() {
        inBackground(() -> {
            if (announced) {
                announce();
            }
        });
    }

    /** Withdraws the announcement. */
    public void withdraw() {
        inBackground(() -> {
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
                    inBackground(this::renew);
                    renewLater();
                },
                DiscoveryChain.RENEWAL.toMillis());
    }

    private void renew() {
        if (announced) {
            discovery.renew(self.get());
            List<StaleEndpoint> outdated = discovery.outdated();
            loop.execute(() -> staleEndpoints.accept(outdated));
        }
    }

    /** Removes the file of a node that is gone. */
    public void remove(StaleEndpoint outdated) {
        inBackground(() -> discovery.remove(outdated));
    }

    /**
     * Best effort: a node that stops has withdrawn its announcement, or others find out that it is gone.
     */
    private void inBackground(Runnable task) {
        try {
            worker.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            log.atDebug().addKeyValue("node", self.get().node()).log("Discovery is not updated: the node is stopping");
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException e) {
            log.atDebug()
                    .addKeyValue("node", self.get().node())
                    .log("The result of discovery is not needed: the node is stopping");
        }
    }
}
