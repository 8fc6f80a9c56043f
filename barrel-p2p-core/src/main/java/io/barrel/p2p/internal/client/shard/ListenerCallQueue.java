package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.internal.base.concurrent.Tasks;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of listener calls with a bounded number of workers. It limits how many threads of a shared executor one
 * method of one listener takes. A call that is already queued is not added again.
 *
 * <p>Any thread may add a call, and the workers are {@code -shards} threads. Its monitor guards the queue and the
 * counts, and is not held during a call.
 */
final class ListenerCallQueue {

    private final int maxWorkers;
    private final Executor executor;
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private int workers;

    /** Counts the starts of the node. A worker of an earlier start ends after its call. */
    private int generation;

    ListenerCallQueue(int maxWorkers, Executor executor) {
        this.maxWorkers = maxWorkers;
        this.executor = executor;
    }

    /** Adds a call. If the executor has been shut down and no worker is left, the call waits for {@link #restart}. */
    void add(Runnable call) {
        synchronized (this) {
            if (!waiting.add(call)) {
                return;
            }
        }
        addWorker();
    }

    /** The node has started with a new executor. The former one may have dropped workers that had not begun. */
    void restart() {
        int calls;
        synchronized (this) {
            generation++;
            workers = 0;
            calls = waiting.size();
        }
        for (int i = 0; i < calls; i++) {
            addWorker();
        }
    }

    /** Whether calls wait although no worker is left, because the executor has been shut down. */
    synchronized boolean isStalled() {
        return workers == 0 && !waiting.isEmpty();
    }

    private void addWorker() {
        int workerGeneration;
        synchronized (this) {
            if (workers == maxWorkers) {
                return;
            }
            workers++;
            workerGeneration = generation;
        }
        if (!Tasks.executeOrDrop(executor, () -> work(workerGeneration))) {
            synchronized (this) {
                workers -= workerGeneration == generation ? 1 : 0;
            }
        }
    }

    private void work(int workerGeneration) {
        for (Runnable call = next(workerGeneration); call != null; call = next(workerGeneration)) {
            call.run();
            // An interrupt was meant for that call.
            Thread.interrupted();
        }
    }

    private synchronized @Nullable Runnable next(int workerGeneration) {
        if (workerGeneration != generation) {
            return null;
        }
        Iterator<Runnable> calls = waiting.iterator();
        if (!calls.hasNext()) {
            workers--;
            return null;
        }
        Runnable call = calls.next();
        calls.remove();
        return call;
    }
}
