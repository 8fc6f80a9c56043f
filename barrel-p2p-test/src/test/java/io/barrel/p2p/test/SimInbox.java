package io.barrel.p2p.test;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Inputs that a node has not handled yet, because it is paused (SIGSTOP) or slow. All inputs of a node pass through
 * here, so none overtakes those that wait.
 */
final class SimInbox {

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean paused;
    private int processingMillis;
    private long busyUntil;
    private boolean draining;
    private int pauses;

    boolean isPaused() {
        return paused;
    }

    /** How often the node was stopped. */
    int pauses() {
        return pauses;
    }

    void pause() {
        if (!paused) {
            paused = true;
            pauses++;
        }
    }

    void resume() {
        paused = false;
    }

    /** How long each input takes from now on, in milliseconds. */
    void processingMillis(int millis) {
        processingMillis = millis;
    }

    int processingMillis() {
        return processingMillis;
    }

    boolean isFree(long now) {
        return !paused && waiting.isEmpty() && busyUntil <= now;
    }

    void add(Runnable event) {
        waiting.add(event);
    }

    /** An input is being handled: the node is busy for a while. */
    void onHandling(long now) {
        if (processingMillis > 0) {
            busyUntil = Math.max(busyUntil, now) + processingMillis;
        }
    }

    /** Whether the caller must come back at {@link #busyUntil}. True only once, until {@link #drain}. */
    boolean startsDraining() {
        if (paused || draining || waiting.isEmpty()) {
            return false;
        }
        draining = true;
        return true;
    }

    long busyUntil() {
        return busyUntil;
    }

    /** Handles the inputs that the node has time for by now. */
    void drain(long now) {
        draining = false;
        while (!paused && busyUntil <= now) {
            Runnable event = waiting.poll();
            if (event == null) {
                return;
            }
            event.run();
        }
    }

    /** The process has ended, and its inputs are lost. */
    void clear() {
        waiting.clear();
        paused = false;
        busyUntil = 0;
    }
}
