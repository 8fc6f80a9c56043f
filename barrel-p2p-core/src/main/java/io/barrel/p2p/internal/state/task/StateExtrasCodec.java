package io.barrel.p2p.internal.state.task;

import static io.barrel.p2p.internal.state.task.ScheduleCodec.number;

import io.barrel.p2p.internal.base.proto.ScheduleProto.JobControl;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderAttempt;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderValue;
import io.barrel.p2p.wire.NodeId;

/** Writes and reads the {@link JobControlState} and the {@link AttemptState} of a state. Stateless; any thread. */
final class StateExtrasCodec {

    private StateExtrasCodec() {}

    static void write(JobState state, ReminderValue.Builder value) {
        JobControlState control = state.control();
        if (!control.equals(JobControlState.NONE)) {
            JobControl.Builder of = JobControl.newBuilder()
                    .setPaused(control.paused())
                    .setPauseChangedAt(control.pauseChangedAt())
                    .setRequested(control.requested())
                    .setOff(control.off())
                    .setContinues(control.continues())
                    .setPartlyOffAt(control.partlyOffAt());
            PreviousRecurrence former = control.previousRecurrence();
            if (former != null) {
                of.setFormerRecurrence(former.text())
                        .setFormerFirst(former.first())
                        .setFormerUntil(former.until());
            }
            value.setControl(of);
        }
        AttemptState attempt = state.attempt();
        if (!attempt.equals(AttemptState.NONE)) {
            NodeId assignee = attempt.assignee();
            value.setPresentAttempt(ReminderAttempt.newBuilder()
                    .setAssignee(assignee == null ? "" : assignee.value())
                    .setAssignedFor(attempt.assignedFor())
                    .setSupervised(attempt.supervised())
                    .setTimeout(attempt.timeoutMillis())
                    .setInterrupt(attempt.interrupt()));
        }
    }

    static JobControlState control(ReminderValue value) {
        if (!value.hasControl()) {
            return JobControlState.NONE;
        }
        JobControl of = value.getControl();
        return new JobControlState(
                of.getPaused(),
                number(of.getPauseChangedAt()),
                number(of.getRequested()),
                of.getOff(),
                number(of.getPartlyOffAt()),
                of.getFormerUntil() == 0
                        ? null
                        : new PreviousRecurrence(
                                of.getFormerRecurrence(), number(of.getFormerFirst()), number(of.getFormerUntil())),
                of.getContinues());
    }

    static AttemptState attempt(ReminderValue value) {
        if (!value.hasPresentAttempt()) {
            return AttemptState.NONE;
        }
        ReminderAttempt of = value.getPresentAttempt();
        return new AttemptState(
                of.getAssignee().isEmpty() ? null : NodeId.of(of.getAssignee()),
                number(of.getAssignedFor()),
                of.getSupervised(),
                number(of.getTimeout()),
                of.getInterrupt());
    }
}
