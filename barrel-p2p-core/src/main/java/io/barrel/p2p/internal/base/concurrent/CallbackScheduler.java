package io.barrel.p2p.internal.base.concurrent;

import io.barrel.p2p.internal.base.concurrent.Callback.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes futures, whose dependent stages are callbacks of the application. At most {@link #LIMIT} callbacks run at
 * once. One that waits for a {@link NodeFuture} does not count meanwhile, and the rest of its batch goes on.
 *
 * <p>A callback that has finished waiting, and the completions that one waits for, usually go first. The running
 * callbacks may be blocked on a lock or a connection that it holds. So it exceeds the limit if they all wait for locks,
 * and each second in which nothing moves adds a turn for such callbacks.
 *
 * <p>Any thread may call it. Its lock guards the queues and the counts, and is not held during a callback.
 */
public final class CallbackScheduler {

    /** How many callbacks may run at once. */
    public static final int LIMIT = 4;

    /** How many callbacks may wait without counting against the limit. */
    public static final int MAX_WAITING = 256;

    /** The threads that it needs at most. Half are for callbacks of calls that a waiting callback has made. */
    public static final int MAX_THREADS = 2 * (LIMIT + MAX_WAITING);

    private static final long POLL_MILLIS = 5;
    private static final long CHECK_MILLIS = 1_000;

    /** A poll can be wrong. So a callback gives its turn to another only when so many polls have found it waiting. */
    private static final int BRIEF_POLLS = 20;

    /** For how many checks an unused extra turn is kept, because the next callbacks would stall in the same way. */
    private static final int EXTRA_CHECKS = 60;

    /** How often waiting callbacks may go first. Then they alternate with the others, which would starve otherwise. */
    private static final int MAX_OVERTAKEN = 16;

    /** In place of {@link #MAX_WAITING} in a simulation, where the waits nest on one stack. */
    private static final int MAX_NESTED = 32;

    private final ExecutorService executor;
    private final Timer poll;
    private final Timer check;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition mayResume = lock.newCondition();
    private final Deque<CompletionBatch> queued = new ArrayDeque<>();

    /** The completions of calls whose owners wait. */
    private final Deque<CompletionBatch> awaited = new ArrayDeque<>();

    private final List<CallbackWorker> workers = new ArrayList<>();

    /** How many of the workers wait, including those that are {@link #resuming}. */
    private int waiting;

    /** How many of those are {@link State#WAITING_BRIEFLY}. */
    private int waitingBriefly;

    /** How many callbacks have finished waiting, and wait for their turn. */
    private int resuming;

    /** Whether a waiting callback has got its turn or its completion since the last check, or needed neither then. */
    private boolean progress = true;

    /** By how many turns the waiting callbacks are ahead of the {@link #queued} batches. */
    private int overtaken;

    /** The turns that stalls have added. */
    private int extraTurns;

    /** How many checks ago the last of them was added or used. */
    private int extraTurnsAge;

    private volatile int maxWaiting = MAX_WAITING;
    private volatile boolean yielding;

    /**
     * A scheduler without completions.
     *
     * @param executor runs {@link #MAX_THREADS} tasks at once
     * @param timer runs a task that does not block after so many milliseconds; rejects it after the node's stop
     */
    public CallbackScheduler(ExecutorService executor, ObjLongConsumer<Runnable> timer) {
        this.executor = executor;
        this.poll = new Timer(timer, POLL_MILLIS, this::pollAll);
        this.check = new Timer(timer, CHECK_MILLIS, this::check);
    }

    /**
     * Runs so many completions, each once by its index. After the shutdown, this thread runs them.
     *
     * @param owner the {@linkplain Callback#running running} callback that has made their calls; null if there is none
     */
    public void execute(int size, IntConsumer completions, @Nullable Callback owner) {
        CompletionBatch batch =
                new CompletionBatch(size, completions, owner != null && owner.worker.scheduler == this ? owner : null);
        if (!executor.isShutdown()) {
            locked(() -> queueOf(batch).add(batch));
        }
        if (executor.isShutdown()) {
            runHere(batch);
        }
    }

    /** The queue of a batch. Its owners that do not wait yet remember it, so that it goes first once they do. */
    private Deque<CompletionBatch> queueOf(CompletionBatch batch) {
        for (Callback owner = Callback.running(batch.owner); owner != null; owner = owner.ancestor()) {
            if (owner.state != State.RUNNING) {
                return awaited;
            }
            while (!owner.completions.isEmpty() && !owner.completions.element().hasNext()) {
                owner.completions.remove();
            }
            owner.completions.add(batch);
        }
        return queued;
    }

    /** Runs the batches that no running worker has on this thread. To be called after the executor's shutdown. */
    public void finish() {
        List<CompletionBatch> left = new ArrayList<>();
        lock.lock();
        try {
            left.addAll(awaited);
            left.addAll(queued);
            workers.stream().filter(CallbackScheduler::counts).forEach(worker -> left.removeIf(worker.batch::equals));
        } finally {
            lock.unlock();
        }
        left.forEach(CallbackScheduler::runHere);
    }

    private static void runHere(CompletionBatch batch) {
        for (int index = batch.next(); index >= 0; index = batch.next()) {
            batch.completions.accept(index);
        }
    }

    /** Changes the state under the lock, and then starts the workers that may run. */
    private void locked(Runnable change) {
        List<CallbackWorker> added = List.of();
        lock.lock();
        try {
            change.run();
            for (CompletionBatch next = take(); next != null; next = take()) {
                CallbackWorker worker = new CallbackWorker(this, next);
                added = added.isEmpty() ? new ArrayList<>(1) : added;
                added.add(worker);
                workers.add(worker);
            }
            yielding = isAnyHeldUp() || running() > LIMIT;
            if (!workers.isEmpty()) {
                check.start();
            }
            if (isAnyHeldUp()) {
                pollSoon();
            }
        } finally {
            lock.unlock();
        }
        added.forEach(this::start);
    }

    /** The batch with which another worker may run; null if there is none. */
    private @Nullable CompletionBatch take() {
        if (overtaken == MAX_OVERTAKEN && mayTakeQueued()) {
            return takeQueued();
        }
        if (resuming > 0) {
            if (mayContinue()) {
                mayResume.signal();
            }
            return null;
        }
        if (!awaited.isEmpty() && workers.size() < MAX_THREADS && mayContinue()) {
            onWaiterServed();
            return awaited.poll();
        }
        return mayTakeQueued() ? takeQueued() : null;
    }

    private boolean mayTakeQueued() {
        return !queued.isEmpty()
                && running() + waitingBriefly + Math.max(0, waiting - waitingBriefly - maxWaiting) < LIMIT;
    }

    private CompletionBatch takeQueued() {
        overtaken = Math.max(0, overtaken - 1);
        return queued.remove();
    }

    /** A waiting callback has got its turn or its completion. */
    private void onWaiterServed() {
        progress = true;
        if (!queued.isEmpty() && overtaken < MAX_OVERTAKEN) {
            overtaken++;
        }
    }

    /** Whether a waiting callback may get its turn or its completion. */
    private boolean mayContinue() {
        if (running() < LIMIT) {
            return true;
        }
        if (running() < LIMIT + extraTurns) {
            extraTurnsAge = 0;
            return true;
        }
        return workers.stream().filter(CallbackScheduler::counts).allMatch(worker -> worker.isBlockedOnLock(lock));
    }

    private static boolean counts(CallbackWorker worker) {
        Callback callback = worker.callback;
        return callback == null || callback.state == State.RUNNING;
    }

    private int running() {
        return workers.size() - waiting;
    }

    private boolean isAnyHeldUp() {
        return resuming > 0 || !awaited.isEmpty();
    }

    private void start(CallbackWorker worker) {
        try {
            executor.execute(worker);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            // The node stops, or there is no memory for a thread. The poll or the stop runs the batch.
            lock.lock();
            try {
                workers.remove(worker);
                requeue(worker.batch);
            } finally {
                lock.unlock();
            }
            pollSoon();
        }
    }

    /** Whether a worker must ask for its turn again after a callback. */
    boolean mustYield() {
        return yielding;
    }

    /** Returns whether the worker has got another batch. If not, it ends. */
    boolean onBatchEnded(CallbackWorker worker, boolean mayGoOn) {
        AtomicBoolean goesOn = new AtomicBoolean();
        locked(() -> {
            workers.remove(worker);
            requeue(worker.batch);
            CompletionBatch next = mayGoOn ? take() : null;
            if (next != null) {
                worker.batch = next;
                workers.add(worker);
                goesOn.setPlain(true);
            } else {
                // Its callbacks' calls may outlive it, and must not retain the owners of its batches.
                worker.batch = CompletionBatch.NONE;
                worker.checkedBatch = null;
            }
        });
        return goesOn.getPlain();
    }

    private void requeue(CompletionBatch batch) {
        if (batch.hasNext()) {
            Deque<CompletionBatch> queue = queueOf(batch);
            if (queue.peek() != batch) {
                queue.addFirst(batch);
            }
        }
    }

    /** False if it waits for a {@link NodeFuture} already. */
    boolean beginWait(Callback callback) {
        AtomicBoolean begun = new AtomicBoolean();
        locked(() -> {
            begun.setPlain(callback.state != State.WAITING);
            setState(callback, State.WAITING);
        });
        return begun.getPlain();
    }

    /** The callback counts against the limit again. If it may block, it first waits for its turn. */
    void endWait(Callback callback, boolean mayBlock) {
        locked(() -> {
            if (mayBlock) {
                awaitTurn();
            }
            setState(callback, State.RUNNING);
            if (callback.hasConverted()) {
                pollSoon();
            }
        });
    }

    private void setState(Callback callback, State next) {
        if (callback.state == State.RUNNING && next != State.RUNNING) {
            waiting++;
            callback.completions.stream().filter(CompletionBatch::hasNext).forEach(awaited::add);
            callback.completions.clear();
            requeue(callback.worker.batch);
        } else if (callback.state != State.RUNNING && next == State.RUNNING) {
            waiting--;
        }
        waitingBriefly += (next == State.WAITING_BRIEFLY ? 1 : 0) - (callback.state == State.WAITING_BRIEFLY ? 1 : 0);
        callback.state = next;
    }

    void limitNesting() {
        maxWaiting = MAX_NESTED;
    }

    /** An interrupt ends the wait, and stays set. */
    private void awaitTurn() {
        resuming++;
        try {
            while (!mayContinue() && !executor.isShutdown()) {
                yielding = true;
                boolean unusedSignalled = mayResume.await(CHECK_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            resuming--;
            onWaiterServed();
        }
    }

    void pollSoon() {
        poll.start();
    }

    /** Finds the callbacks that wait in {@code allOf} or the like, of which no {@link NodeFuture} learns. */
    private void pollAll() {
        locked(() -> {
            for (CallbackWorker worker : workers) {
                worker.polled = true;
                Callback callback = worker.callback;
                if (callback != null && callback.state != State.WAITING) {
                    poll(callback);
                }
            }
        });
    }

    private void poll(Callback callback) {
        boolean waits = callback.worker.isWaitingForFuture() && callback.hasCombined();
        callback.polls = waits ? Math.min(BRIEF_POLLS, callback.polls + 1) : 0;
        State indirect = callback.polls < BRIEF_POLLS ? State.WAITING_BRIEFLY : State.WAITING_INDIRECTLY;
        setState(callback, waits ? indirect : State.RUNNING);
        if (waits || callback.hasConverted()) {
            pollSoon();
        }
    }

    /** Lets another worker join a batch that takes long, and detects a stall. */
    private void check() {
        locked(() -> {
            for (CallbackWorker worker : workers) {
                CompletionBatch batch = worker.batch;
                if (worker.checkedBatch == batch
                        && batch.hasNext()
                        && !queued.contains(batch)
                        && !awaited.contains(batch)) {
                    requeue(batch);
                }
                worker.checkedBatch = batch;
            }
            if (isAnyHeldUp() && !progress) {
                extraTurns = Math.min(MAX_THREADS, Math.max(extraTurns, running() - LIMIT) + 1);
                extraTurnsAge = 0;
            } else if (++extraTurnsAge == EXTRA_CHECKS) {
                extraTurns = 0;
            }
            progress = !isAnyHeldUp();
        });
    }

    /** Whether completions wait for a turn that this worker takes up. */
    boolean isHoldingUpOthers(CallbackWorker worker) {
        lock.lock();
        try {
            return (counts(worker) || waiting > maxWaiting)
                    && (isAnyHeldUp() || queued.stream().anyMatch(CompletionBatch::hasNext));
        } finally {
            lock.unlock();
        }
    }

    /** A task that is scheduled at most once at a time. */
    private record Timer(ObjLongConsumer<Runnable> timer, long millis, Runnable task, AtomicBoolean scheduled) {

        Timer(ObjLongConsumer<Runnable> timer, long millis, Runnable task) {
            this(timer, millis, task, new AtomicBoolean());
        }

        void start() {
            if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
                Tasks.executeOrDrop(later -> timer.accept(later, millis), () -> {
                    scheduled.set(false);
                    task.run();
                });
            }
        }
    }
}
