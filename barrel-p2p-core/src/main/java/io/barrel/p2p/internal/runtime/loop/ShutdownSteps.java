package io.barrel.p2p.internal.runtime.loop;

import org.jspecify.annotations.Nullable;

/**
 * Runs shutdown steps, each even if an earlier one has failed: if the jar was replaced while the process ran, any
 * step may fail because a class cannot be loaded. Created together with what it stops, so that its own class is
 * loaded by then. For one thread.
 */
public final class ShutdownSteps {

    private @Nullable Throwable failure;

    /** Runs a step. If it fails, {@link #throwIfFailed} throws the failure. */
    public void step(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            if (failure == null) {
                failure = e;
            } else {
                failure.addSuppressed(e);
            }
        }
    }

    /** Throws the first failure, with the later ones as suppressed. */
    public void throwIfFailed() {
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
    }
}
