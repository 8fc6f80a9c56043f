package io.barrel.p2p.test.internal.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The simulated process of a node, from one start to its end, with its threads. It may be paused or killed. */
final class SimulatedProcess {

    /** How much may wait to be read in the socket and timers of a paused node. */
    private static final int MAX_DEFERRED = 65_536;

    private static final Logger log = LoggerFactory.getLogger(SimulatedProcess.class);

    private final VirtualTime time;
    private final Deque<Runnable> deferred = new ArrayDeque<>();
    private @Nullable Processor processor;
    private boolean paused;
    private volatile boolean dead;

    SimulatedProcess(VirtualTime time) {
        this.time = time;
    }

    VirtualTime time() {
        return time;
    }

    /** From now on computing takes time. */
    void setProcessor(@Nullable Processor processor) {
        this.processor = processor;
    }

    /** Whether computing takes time. */
    boolean hasProcessor() {
        return processor != null;
    }

    void charge(Cost cost) {
        if (processor != null) {
            processor.charge(cost);
        }
    }

    /** As {@link Processor#send}. */
    boolean send(Object connection) {
        return processor != null && processor.send(connection);
    }

    /** As {@link Processor#remainingMillis}. */
    long remainingMillis() {
        return processor == null ? 0 : processor.remainingMillis();
    }

    boolean isDead() {
        return dead;
    }

    /** Runs a task after some milliseconds; later if the node is paused then, never if it is dead. */
    VirtualTime.Task after(long millis, Runnable task) {
        return time.after(millis, () -> run(task));
    }

    /** As {@link #after}, for a task of the loop: it also waits for the processor, and may be cancelled meanwhile. */
    VirtualTime.Task afterOnLoop(long millis, Runnable task) {
        return processor == null ? after(millis, task) : processor.after(millis, () -> run(task));
    }

    /** As {@link #run}, for a packet: it also waits for the processor. */
    void receive(Runnable packet) {
        if (processor == null) {
            run(packet);
        } else {
            processor.receive(() -> run(packet));
        }
    }

    /** Runs a task, as soon as the node is not paused. */
    void run(Runnable task) {
        if (dead) {
            return;
        }
        if (!paused) {
            task.run();
        } else if (deferred.size() < MAX_DEFERRED) {
            deferred.add(task);
        }
    }

    void pause() {
        paused = true;
    }

    /** Runs what has arrived meanwhile, in order. */
    void resume() {
        paused = false;
        while (!paused && !dead) {
            Runnable task = deferred.poll();
            if (task == null) {
                return;
            }
            task.run();
        }
    }

    void kill() {
        dead = true;
        deferred.clear();
    }

    /** If a task fails because of a defect, only that task is lost, as on a real loop. */
    static void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("A task of an in-memory node failed");
        }
    }
}
