package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.base.proto.ScheduleProto.JobControl;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderAttempt;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderValue;

class StateExtrasCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        ReminderValue value = ReminderValue.newBuilder()
                .setControl(JobControl.newBuilder()
                        .setPaused(data.consumeBoolean())
                        .setOff(data.consumeBoolean())
                        .setContinues(data.consumeBoolean())
                        .setPauseChangedAt(data.consumeInt())
                        .setRequested(data.consumeInt())
                        .setPartlyOffAt(data.consumeInt())
                        .setFormerRecurrence(data.consumeAsciiString(20))
                        .setFormerFirst(data.consumeInt())
                        .setFormerUntil(data.consumeLong()))
                .setPresentAttempt(ReminderAttempt.newBuilder()
                        .setInterrupt(data.consumeBoolean())
                        .setAssignedFor(data.consumeInt())
                        .setTimeout(data.consumeLong())
                        .setAssignee(data.consumeRemainingAsAsciiString()))
                .build();
        DecoderContract.decoded(() -> JobState.CANCELLED
                        .with(StateExtrasCodec.control(value))
                        .retried(0, StateExtrasCodec.attempt(value)))
                .ifPresent(state -> {
                    ReminderValue.Builder written = ReminderValue.newBuilder();
                    StateExtrasCodec.write(state, written);
                    assertThat(StateExtrasCodec.control(written.build())).isEqualTo(state.control());
                    assertThat(StateExtrasCodec.attempt(written.build())).isEqualTo(state.attempt());
                });
    }
}
