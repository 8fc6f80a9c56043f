package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.concurrent.ApplicationExecutor;
import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.internal.base.concurrent.RunningTask;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.NodeSettings;
import io.barrel.p2p.internal.runtime.delivery.EventDispatcher;
import io.barrel.p2p.internal.runtime.delivery.MessagingDependencies;
import io.barrel.p2p.internal.runtime.loop.ExecutorShutdown;
import io.barrel.p2p.internal.runtime.loop.FatalErrorThreadFactory;
import io.barrel.p2p.internal.runtime.loop.ShutdownSteps;
import io.barrel.p2p.internal.runtime.storage.DiskWatchdog;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.stream.StreamConfig;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The thread pools of one run of a node: those that run application code, and those for its own blocking work. */
public final class NodeExecutors {

    /** Subscribers that may wait for a thread: each has one task at most. */
    private static final int GOSSIP_TASKS = 4_096;

    /**
     * Callbacks of one kind that may run, and block, at once. One listener or election takes only a few of these
     * threads. They are started on demand and end when idle.
     */
    private static final int CALLBACK_THREADS = 256;

    /**
     * Shard callbacks that may run at once: by default, 32 groups may block in all their calls of {@code releasing}.
     */
    private static final int SHARD_THREADS = 2_048;

    /** Recurrences that are asked at once. They compute, and thousands may be due together. */
    private static final int PLANNING_THREADS = 8;

    /** Callbacks of one kind that may wait for a thread: each listener, group or job has a few tasks at most. */
    private static final int CALLBACK_TASKS = 65_536;

    /** Jobs that may wait for a thread: none does but for a moment. */
    private static final int JOB_TASKS = 1_024;

    /** Tasks that notify caches of evictions: there is one at a time. */
    private static final int CACHE_TASKS = 4;

    /** Streams that may wait for a thread: most nodes have no capacity for so many. */
    private static final int STREAM_TASKS = 65_536;

    /** Conversations that may wait for a thread: each has one task, or one per message if its handler is unordered. */
    private static final int HANDLER_TASKS = 65_536;

    /** Handlers of the node's own messages that may run at once. They do not block. */
    private static final int INTERNAL_HANDLER_THREADS = 4;

    private static final int MAX_QUEUED_TASKS = 1_024;

    /** Look-ups that may run at once, so that others can go on while some hang, as on a dead file server. */
    private static final int DISCOVERY_THREADS = 4;

    /** Policies that may block at once. */
    private static final int ADMISSION_THREADS = 4;

    private final NodeRuntime runtime;
    private final String prefix;

    /** Those that call application code. */
    private final List<ApplicationExecutor> application = new ArrayList<>();

    /** Calls the node's own subscribers to events, and passes each event on to {@link #events}. */
    final ExecutorService internalEvents;

    /** Calls listeners to events, one after the other. */
    final ExecutorService events;

    /** Calls listeners to broadcasts. */
    public final ExecutorService gossip;

    /** An executor for each kind of callback. */
    private final Map<CallbackKind, ExecutorService> callbacks = new EnumMap<>(CallbackKind.class);

    /** Runs jobs and handlers of reminders. */
    public final ExecutorService jobs;

    /** Notifies caches of what other nodes evict. */
    public final ExecutorService caches;

    /** Runs handlers of streams. */
    public final ExecutorService streams;

    /** Runs handlers of messages. */
    final ExecutorService handlers;

    /** Runs the handlers of nested requests, while the threads of {@link #handlers} are blocked on their replies. */
    final ExecutorService nestedHandlers;

    /** Runs the handlers of the node's own messages. */
    final ExecutorService internalHandlers;

    /** Completes futures, and runs the stages that depend on them. */
    final ExecutorService replies;

    /** Runs discovery look-ups. */
    final ExecutorService discovery;

    /** Writes files. */
    final DiskWatchdog disk;

    private final ExecutorService diskThread;

    /** Persists replicated state. Closed by the store writer. */
    final ExecutorService store;

    /** Calls the shared store. Closed by its driver; without one it starts no thread. */
    final ExecutorService sharedStore;

    /** Runs admission policies. */
    final ExecutorService admission;

    /** Publishes the endpoint of the node for discovery. */
    final ExecutorService announcement;

    /** Polls the checks for problems. */
    final ExecutorService problems;

    /**
     * Creates the pools; their threads start on demand.
     *
     * @param factory makes the threads that run code of the application; null for daemon threads
     * @param failed see {@link FatalErrorThreadFactory}
     */
    NodeExecutors(
            NodeRuntime runtime,
            @Nullable ThreadFactory factory,
            NodeSettings settings,
            Loop loop,
            Consumer<Throwable> failed) {
        this.runtime = runtime;
        this.prefix = "barrel-p2p-" + settings.self().address().port() + "-";
        ThreadFactory user =
                new FatalErrorThreadFactory(factory == null ? FatalErrorThreadFactory::daemon : factory, failed);
        this.events = forApplication(user, "events", 1, EventDispatcher.CAPACITY);
        this.gossip = forApplication(user, "gossip", settings.gossip().listenerThreads(), GOSSIP_TASKS);
        for (CallbackKind kind : CallbackKind.values()) {
            int threads = switch (kind) {
                case SHARDS -> SHARD_THREADS;
                case PLANNING -> PLANNING_THREADS;
                case MAPS, LEADERS, FITNESS, LEASES, COMPLETIONS -> CALLBACK_THREADS;
            };
            callbacks.put(kind, forApplication(user, kind.name().toLowerCase(Locale.ROOT), threads, CALLBACK_TASKS));
        }
        this.jobs = forApplication(
                user,
                "jobs",
                settings.options(ScheduleConfig.class, ScheduleConfig.DEFAULT).threads(),
                JOB_TASKS);
        this.caches = forApplication(user, "caches", 1, CACHE_TASKS);
        this.streams = forApplication(
                user,
                "streams",
                settings.options(StreamConfig.class, StreamConfig.DEFAULT).handlerThreads(),
                STREAM_TASKS);
        this.handlers = forApplication(user, "handlers", settings.messaging().handlerThreads(), HANDLER_TASKS);
        this.nestedHandlers =
                forApplication(user, "beside", MessagingDependencies.MAX_NESTED, MessagingDependencies.MAX_NESTED);
        this.replies = forApplication(user, "replies", CallbackScheduler.MAX_THREADS, MAX_QUEUED_TASKS);

        ThreadFactory internalThreads = new FatalErrorThreadFactory(FatalErrorThreadFactory::daemon, loop::fail);
        this.internalEvents = executor(internalThreads, "subscribers", 1, EventDispatcher.CAPACITY);
        this.internalHandlers = executor(internalThreads, "internal", INTERNAL_HANDLER_THREADS, HANDLER_TASKS);
        this.discovery = executor(internalThreads, "discovery", DISCOVERY_THREADS, MAX_QUEUED_TASKS);
        this.diskThread = executor(internalThreads, "disk", 1, MAX_QUEUED_TASKS);
        this.disk = new DiskWatchdog(diskThread, loop);
        this.store = executor(internalThreads, "store", 1, MAX_QUEUED_TASKS);
        this.sharedStore = executor(internalThreads, "database", 1, MAX_QUEUED_TASKS);
        this.admission = forApplication(internalThreads, "admission", ADMISSION_THREADS, MAX_QUEUED_TASKS);
        this.announcement = executor(internalThreads, "announcement", 1, MAX_QUEUED_TASKS);
        this.problems = executor(internalThreads, "problems", 1, MAX_QUEUED_TASKS);
    }

    private ExecutorService executor(ThreadFactory factory, String purpose, int threads, int capacity) {
        return runtime.executor(prefix + purpose, threads, capacity, factory);
    }

    private ExecutorService forApplication(ThreadFactory factory, String purpose, int threads, int capacity) {
        ApplicationExecutor executor = new ApplicationExecutor(executor(factory, purpose, threads, capacity), threads);
        application.add(executor);
        return executor;
    }

    /** The calls of application code that are in progress, and may hold up others. */
    Stream<RunningTask.Call> calls() {
        return application.stream().flatMap(ApplicationExecutor::calls);
    }

    /** The executor of one kind of callback. */
    public @Nullable ExecutorService callbacks(CallbackKind kind) {
        return callbacks.get(kind);
    }

    /**
     * Shuts down all pools but those of events and the stores. Each step takes at most the grace period.
     *
     * @param graceExpired runs before callbacks are interrupted
     * @param completeRest lets the last completions begin on {@link #replies}
     */
    void shutdown(ShutdownSteps steps, long graceMillis, Runnable graceExpired, Runnable completeRest) {
        // Other nodes run the jobs again that do not end in time.
        steps.step(() -> ExecutorShutdown.close(jobs, graceMillis));
        steps.step(() -> ExecutorShutdown.close(caches, graceMillis));
        steps.step(() -> ExecutorShutdown.close(streams, graceMillis));
        steps.step(() -> endCallbacks(graceMillis, graceExpired));
        steps.step(() -> ExecutorShutdown.close(gossip, graceMillis));
        steps.step(() -> ExecutorShutdown.close(nestedHandlers, graceMillis));
        steps.step(() -> ExecutorShutdown.close(handlers, graceMillis));
        steps.step(() -> ExecutorShutdown.close(internalHandlers, graceMillis));
        // A caller waits for each reply.
        steps.step(completeRest);
        steps.step(() -> ExecutorShutdown.close(replies, graceMillis));
        steps.step(() -> ExecutorShutdown.close(announcement, graceMillis));
        steps.step(() -> ExecutorShutdown.close(discovery, graceMillis));
        // No peer waits for a policy any more.
        steps.step(() -> ExecutorShutdown.interrupt(admission));
        steps.step(() -> ExecutorShutdown.interrupt(problems));
        steps.step(() -> ExecutorShutdown.close(diskThread, graceMillis));
    }

    /** Not on the stopping thread, which a callback could block, unless no other thread runs any more. */
    private void completeElsewhere(List<Runnable> completions) {
        try {
            replies.execute(() -> completions.forEach(Runnable::run));
        } catch (RejectedExecutionException e) {
            completions.forEach(Runnable::run);
        }
    }

    /** All kinds of callbacks share one grace period; calls that outlast it are interrupted. */
    private void endCallbacks(long graceMillis, Runnable graceExpired) {
        callbacks.values().forEach(ExecutorService::shutdown);
        long shutdown = runtime.clock().millis() + graceMillis;
        try {
            for (ExecutorService executor : callbacks.values()) {
                long left = Math.min(graceMillis, shutdown - runtime.clock().millis());
                executor.awaitTermination(Math.max(0, left), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        graceExpired.run();
        callbacks.forEach((kind, executor) -> {
            List<Runnable> notBegun = ExecutorShutdown.interrupt(executor);
            if (kind == CallbackKind.COMPLETIONS && !notBegun.isEmpty()) {
                completeElsewhere(notBegun);
            }
        });
    }
}
