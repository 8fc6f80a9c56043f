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
            JobControl.Builder builder = JobControl.newBuilder()
                    .setPaused(control.paused())
                    .setPauseChangedAt(control.pauseChangedAt())
                    .setRequested(control.requested())
                    .setOff(control.off())
                    .setContinues(control.continues())
                    .setPartlyOffAt(control.partlyOffAt());
            PreviousRecurrence former = control.previousRecurrence();
            if (former != null) {
                builder.setFormerRecurrence(former.text())
                        .setFormerFirst(former.first())
                        .setFormerUntil(former.until());
            }
            value.setControl(builder);
        }
        AttemptState attempt = state.attempt();
        if (!attempt.equals(AttemptState.NONE)) {
            NodeId assignee = attempt.assignee();
            value.setPresentAttempt(ReminderAttempt.newBuilder()
                    .setAssignee(assignee == null ? "" : assignee.value())
                    .setAssignedFor(attempt.assignedFor())
                    .setTimeout(attempt.timeoutMillis())
                    .setInterrupt(attempt.interrupt())
                    .addAllRefusedBy(
                            attempt.refusedBy().stream().map(NodeId::value).toList()));
        }
    }

    static JobControlState control(ReminderValue value) {
        if (!value.hasControl()) {
            return JobControlState.NONE;
        }
        JobControl control = value.getControl();
        return new JobControlState(
                control.getPaused(),
                number(control.getPauseChangedAt()),
                number(control.getRequested()),
                control.getOff(),
                number(control.getPartlyOffAt()),
                control.getFormerUntil() == 0
                        ? null
                        : new PreviousRecurrence(
                                control.getFormerRecurrence(),
                                number(control.getFormerFirst()),
                                number(control.getFormerUntil())),
                control.getContinues());
    }

    static AttemptState attempt(ReminderValue value) {
        if (!value.hasPresentAttempt()) {
            return AttemptState.NONE;
        }
        ReminderAttempt attempt = value.getPresentAttempt();
        return new AttemptState(
                attempt.getAssignee().isEmpty() ? null : NodeId.of(attempt.getAssignee()),
                number(attempt.getAssignedFor()),
                number(attempt.getTimeout()),
                attempt.getInterrupt(),
                attempt.getRefusedByList().stream()
                        .limit(AttemptState.MAX_REFUSALS)
                        .map(NodeId::of)
                        .toList());
    }
}
