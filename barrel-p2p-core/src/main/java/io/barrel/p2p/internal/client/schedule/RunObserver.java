package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import org.jspecify.annotations.Nullable;

/** Surrounds each run and the log line of its failure, on the thread of the run. If it throws, the run goes on. */
public interface RunObserver {

    RunObserver NONE = (job, occurrence) -> Scope.NONE;

    /** A run is about to begin. */
    Scope open(Job job, Occurrence occurrence);

    /** The observation of one run. */
    interface Scope {

        Scope NONE = (result, failure) -> {};

        /** The run has ended, with what it threw, if anything. */
        void close(RunResult result, @Nullable Throwable failure);
    }
}
