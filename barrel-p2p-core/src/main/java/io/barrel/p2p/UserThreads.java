package io.barrel.p2p;

import io.barrel.p2p.claim.Callback;
import io.barrel.p2p.delivery.EventDispatcher;
import io.barrel.p2p.delivery.MessagingParts;
import io.barrel.p2p.engine.NodeRuntime;
import io.barrel.p2p.loop.Executors;
import io.barrel.p2p.loop.UncaughtErrors;
import io.barrel.p2p.node.NodeSettings;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.stream.StreamConfig;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The threads that run code of the application, from a start of the node to its stop. The engine ends them. */
final class UserThreads {

    /** Subscribers that may wait for a thread: each has one task at most. */
    private static final int GOSSIP_TASKS = 4_096;

    /**
     * Callbacks of one kind that may run, and block, at once. One listener or election takes only a few of these threads. They
     * are started on demand and end when idle.
     */
    private static final int CALLBACK_THREADS = 256;

    /** The same for shards: by default, 32 groups may block in all their calls of {@code releasing}. */
    private static final int SHARD_THREADS = 2_048;

    /** Recurrences that are asked at once. They compute, and thousands may be due together. */
    private static final int PLANNING_THREADS = 8;

    /** Callbacks of one kind that may wait for a thread: each listener, group or job has a few tasks at most. */
    private static final int CALLBACK_TASKS = 65_536;

    /** Jobs that may wait for a thread: none does but for a moment. */
    private static final int JOB_TASKS = 1_024;

    /** Tasks that tell caches of evictions: there is one at a time. */
    private static final int CACHE_TASKS = 4;

    /** Streams that may wait for a thread: most nodes have no room for so many. */
    private static final int STREAM_TASKS = 65_536;

    /** Conversations that may wait for a thread: each has one task, or one for each message if its handler takes them in any order. */
    private static final int HANDLER_TASKS = 65_536;

    /** Futures that may complete at the same time, each with the stages that depend on it. */
    private static final int REPLY_THREADS = 4;

    /** Futures that may wait for such a thread. */
    private static final int REPLY_TASKS = 65_536;

    private final NodeRuntime runtime;
    private final ThreadFactory factory;
    private final String prefix;

    /** Calls listeners to events, one after the other. */
    final ExecutorService events;

    /** Calls listeners to broadcasts. */
    final ExecutorService gossip;

    /** An executor for each kind of callback. */
    final Map<Callback, ExecutorService> callbacks = new EnumMap<>(Callback.class);

    /** Runs jobs and handlers of reminders. */
    final ExecutorService jobs;

    /** Tells caches what other nodes evict. */
    final ExecutorService caches;

    /** Runs handlers of streams. */
    final ExecutorService streams;

    /** Runs handlers of messages. */
    final ExecutorService handlers;

    /** Runs handlers that others wait for, in addition to those that wait themselves. */
    final ExecutorService beside;

    /** Completes futures, and runs the stages that depend on them. */
    final ExecutorService replies;

    /**
     * Creates them.
     *
     * @param factory the application's choice; null for daemon threads
     * @param failed see {@link UncaughtErrors}
     */
    UserThreads(NodeRuntime runtime, @Nullable ThreadFactory factory, NodeSettings node, Consumer<Throwable> failed) {
        this.runtime = runtime;
        this.factory = new UncaughtErrors(factory == null ? UncaughtErrors::daemon : factory, failed);
        this.prefix = "barrel-p2p-" + node.self().address().port() + "-";
        this.events = executor("events", 1, EventDispatcher.CAPACITY);
        this.gossip = executor("gossip", node.gossip().listenerThreads(), GOSSIP_TASKS);
        for (Callback kind : Callback.values()) {
            int threads = switch (kind) {
                case SHARDS -> SHARD_THREADS;
                case PLANNING -> PLANNING_THREADS;
                case MAPS, LEADERS, FITNESS, COMPLETIONS -> CALLBACK_THREADS;
            };
            callbacks.put(kind, executor(kind.name().toLowerCase(Locale.ROOT), threads, CALLBACK_TASKS));
        }
        this.jobs = executor(
                "jobs",
                node.options(ScheduleConfig.class, ScheduleConfig.DEFAULT).threads(),
                JOB_TASKS);
        this.caches = executor("caches", 1, CACHE_TASKS);
        this.streams = executor(
                "streams",
                node.options(StreamConfig.class, StreamConfig.DEFAULT).handlerThreads(),
                STREAM_TASKS);
        this.handlers = executor("handlers", node.messaging().handlerThreads(), HANDLER_TASKS);
        this.beside = executor("beside", MessagingParts.MAX_BESIDE, MessagingParts.MAX_BESIDE);
        this.replies = executor("replies", REPLY_THREADS, REPLY_TASKS);
    }

    /**
     * Ends the threads of callbacks. All kinds share one grace period; calls that outlast it are interrupted.
     *
     * @param beforeInterrupt runs after the grace period
     */
    void endCallbacks(long graceMillis, Runnable beforeInterrupt) {
        callbacks.values().forEach(ExecutorService::shutdown);
        long end = runtime.clock().millis() + graceMillis;
        try {
            for (ExecutorService executor : callbacks.values()) {
                long left = Math.min(graceMillis, end - runtime.clock().millis());
                executor.awaitTermination(Math.max(0, left), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        beforeInterrupt.run();
        callbacks.forEach((kind, executor) -> {
            List<Runnable> notBegun = Executors.interrupt(executor);
            if (kind == Callback.COMPLETIONS) {
                notBegun.forEach(Runnable::run);
            }
        });
    }

    private ExecutorService executor(String purpose, int threads, int capacity) {
        return runtime.executor(prefix + purpose, threads, capacity, factory);
    }
}
