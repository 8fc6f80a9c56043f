package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The replicated entry of a job or a reminder.
 *
 * @param topic the topic of the reminder, without the character 0; {@link ScheduleCodec#JOBS} for a job
 * @param name the name of the job or the reminder
 * @param revision when its definition was written: a timestamp of the writer's clock
 * @param step how often the state has been written since then, unsigned
 * @param writer the node that wrote it last
 * @param forgottenFrom when all nodes forget the job or archive the reminder, in milliseconds since 1970; 0 for never
 * @param runs the last runs of the job, for {@link ScheduleCodec#runs(ByteString)}; empty for reminders
 * @param state the state of the job or the reminder; null if this version does not understand it
 */
public record ScheduleEntry(
        String topic,
        String name,
        long revision,
        int step,
        NodeId writer,
        long forgottenFrom,
        ByteString runs,
        @Nullable JobState state) {

    /** The same under another name. */
    public ScheduleEntry named(String other) {
        return new ScheduleEntry(topic, other, revision, step, writer, forgottenFrom, runs, state);
    }
}
