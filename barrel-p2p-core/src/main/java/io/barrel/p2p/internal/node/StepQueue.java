package io.barrel.p2p.internal.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run-to-completion queue for the calls between the machines of a node: a step runs after the current one has
 * returned. Not thread-safe.
 */
final class StepQueue {

    private final Deque<Runnable> next = new ArrayDeque<>();
    private final Deque<Runnable> later = new ArrayDeque<>();

    /** Adds a step after those that wait already. */
    void add(Runnable step) {
        next.add(step);
    }

    /** Adds a step after everything that follows from the steps before it. */
    void addLater(Runnable step) {
        later.add(step);
    }

    /** Runs the first step now, and each other after the steps its predecessor added. A failure ends the sequence. */
    void runInOrder(List<Runnable> sequence) {
        sequence.get(0).run();
        if (sequence.size() > 1) {
            add(() -> runInOrder(sequence.subList(1, sequence.size())));
        }
    }

    /**
     * Runs all steps, including those that are added meanwhile, even if one fails.
     *
     * @param before the failure so far; null if there is none
     * @throws RuntimeException the first failure
     */
    void drain(@Nullable RuntimeException before) {
        RuntimeException failure = before;
        for (Runnable step = poll(); step != null; step = poll()) {
            try {
                step.run();
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private @Nullable Runnable poll() {
        Runnable step = next.poll();
        return step == null ? later.poll() : step;
    }
}
