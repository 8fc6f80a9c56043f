package io.barrel.p2p.engine;

import io.barrel.p2p.loop.Ending;
import io.barrel.p2p.loop.Executors;
import io.barrel.p2p.loop.UncaughtErrors;
import java.util.concurrent.ExecutorService;

/** The threads of a node other than its loop, for work that may block. */
final class NodeThreads {

    private static final int MAX_QUEUED_TASKS = 1_024;

    /** Look-ups that may run at once, so that others can go on while some hang, as on a dead file server. */
    private static final int DISCOVERY_THREADS = 4;

    /** Policies that may block at once. */
    private static final int ADMISSION_THREADS = 4;

    private final NodeParts parts;

    /** Looks for contacts. */
    final ExecutorService discovery;

    /** Writes files. */
    final ExecutorService disk;

    /** Writes what replicated parts keep. Closed by who writes that. */
    final ExecutorService store;

    /** Asks admission policies. */
    final ExecutorService admission;

    /** Publishes the endpoint of the node for discovery. */
    final ExecutorService announcement;

    NodeThreads(NodeParts parts) {
        this.parts = parts;
        this.discovery = executor("discovery", DISCOVERY_THREADS);
        this.disk = executor("disk", 1);
        this.store = executor("store", 1);
        this.admission = executor("admission", ADMISSION_THREADS);
        this.announcement = executor("announcement", 1);
    }

    private ExecutorService executor(String purpose, int threads) {
        String name = "barrel-p2p-" + parts.self().address().port() + "-" + purpose;
        return parts.runtime()
                .executor(
                        name,
                        threads,
                        MAX_QUEUED_TASKS,
                        new UncaughtErrors(
                                UncaughtErrors::daemon, parts.transport().loop()::fail));
    }

    /** Ends these threads and those that run code of the application. Each step takes at most the given time. */
    void end(Ending ending, long graceMillis) {
        // Others run again what does not end now.
        ending.step(() -> Executors.close(parts.jobs(), graceMillis));
        ending.step(() -> Executors.close(parts.caches(), graceMillis));
        ending.step(() -> Executors.close(parts.streams(), graceMillis));
        ending.step(() -> parts.endCallbacks().accept(graceMillis));
        ending.step(() -> Executors.close(parts.calls(), graceMillis));
        ending.step(() -> Executors.close(parts.messaging().beside(), graceMillis));
        ending.step(() -> Executors.close(parts.messaging().executor(), graceMillis));
        ending.step(() -> Executors.closeAndFinish(parts.messaging().completions(), graceMillis));
        ending.step(() -> Executors.close(announcement, graceMillis));
        ending.step(() -> Executors.close(discovery, graceMillis));
        // No peer waits for a policy any more.
        ending.step(() -> Executors.interrupt(admission));
        ending.step(() -> Executors.close(disk, graceMillis));
    }
}
