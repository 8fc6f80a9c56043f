package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.PartNotice;

/** What the client is to do about the run of a job or a reminder. */
sealed interface TaskNotice extends PartNotice {

    /** The topic of the reminder; {@link ScheduleCodec#JOBS} for a job. */
    String topic();

    default boolean isJob() {
        return topic().equals(ScheduleCodec.JOBS);
    }

    /** Run an occurrence, then report its result. Its entry already says that it runs here. */
    record Run(String topic, String name, Declaration declaration, Turn turn) implements TaskNotice {}

    /** Warn of, interrupt or abandon a run. */
    record Intervene(String topic, String name, Intervention intervention) implements TaskNotice {}
}
