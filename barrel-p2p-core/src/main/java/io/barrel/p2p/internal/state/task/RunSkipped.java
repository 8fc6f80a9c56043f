package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** A job or a reminder has missed a tick because it waited for the {@link RunLimit}. */
public record RunSkipped(String topic, String name) implements StateNotice {

    public boolean isJob() {
        return topic.equals(ScheduleCodec.JOBS);
    }
}
