package io.barrel.p2p.schedule;

import static io.barrel.p2p.schedule.ScheduleCodec.number;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.proto.ScheduleProto.JobControl;
import io.barrel.p2p.wire.proto.ScheduleProto.ReminderAttempt;
import io.barrel.p2p.wire.proto.ScheduleProto.ReminderValue;

/** Writes and reads the {@link Control} and the {@link Attempt} of a state. Stateless; any thread. */
final class StateExtrasCodec {

    private StateExtrasCodec() {}

    static void write(JobState state, ReminderValue.Builder value) {
        Control control = state.control();
        if (!control.equals(Control.NONE)) {
            JobControl.Builder of = JobControl.newBuilder()
                    .setPaused(control.paused())
                    .setPauseChangedAt(control.pauseChangedAt())
                    .setRequested(control.requested())
                    .setOff(control.off())
                    .setContinues(control.continues())
                    .setPartlyOffAt(control.partlyOffAt());
            FormerRecurrence former = control.former();
            if (former != null) {
                of.setFormerRecurrence(former.text())
                        .setFormerFirst(former.first())
                        .setFormerUntil(former.until());
            }
            value.setControl(of);
        }
        Attempt attempt = state.attempt();
        if (!attempt.equals(Attempt.NONE)) {
            NodeId assignee = attempt.assignee();
            value.setPresentAttempt(ReminderAttempt.newBuilder()
                    .setAssignee(assignee == null ? "" : assignee.value())
                    .setAssignedFor(attempt.assignedFor())
                    .setSupervised(attempt.supervised())
                    .setTimeout(attempt.timeoutMillis())
                    .setInterrupt(attempt.interrupt()));
        }
    }

    static Control control(ReminderValue value) {
        if (!value.hasControl()) {
            return Control.NONE;
        }
        JobControl of = value.getControl();
        return new Control(
                of.getPaused(),
                number(of.getPauseChangedAt()),
                number(of.getRequested()),
                of.getOff(),
                number(of.getPartlyOffAt()),
                of.getFormerUntil() == 0
                        ? null
                        : new FormerRecurrence(
                                of.getFormerRecurrence(), number(of.getFormerFirst()), number(of.getFormerUntil())),
                of.getContinues());
    }

    static Attempt attempt(ReminderValue value) {
        if (!value.hasPresentAttempt()) {
            return Attempt.NONE;
        }
        ReminderAttempt of = value.getPresentAttempt();
        return new Attempt(
                of.getAssignee().isEmpty() ? null : NodeId.of(of.getAssignee()),
                number(of.getAssignedFor()),
                of.getSupervised(),
                number(of.getTimeout()),
                of.getInterrupt());
    }
}
