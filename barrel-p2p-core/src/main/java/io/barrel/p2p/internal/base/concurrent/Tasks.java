package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits tasks that a stopping node does not need, or that are repeated later. */
public final class Tasks {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.Tasks");

    private Tasks() {}

    /** Submits a task, or drops it if the executor is full or shut down. Returns whether it was accepted. */
    public static boolean executeOrDrop(Executor executor, Runnable task) {
        try {
            executor.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            log.atDebug().setCause(e).log("A task is dropped: there are too many, or the node is stopping");
            return false;
        }
    }
}
