package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** What the client is to do about the run of a job or a reminder. */
public sealed interface TaskNotice extends StateNotice {

    /** The topic of the reminder; {@link ScheduleCodec#JOBS} for a job. */
    String topic();

    default boolean isJob() {
        return topic().equals(ScheduleCodec.JOBS);
    }

    /** Run an occurrence, then report its result. Its entry already says that it runs here. */
    record Run(String topic, String name, TaskDefinition definition, OccurrenceState occurrence)
            implements TaskNotice {}

    /** Warn of, interrupt or abandon a run. */
    record Intervene(String topic, String name, WatchdogAction action) implements TaskNotice {}
}
