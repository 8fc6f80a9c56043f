package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Code that was written before a method got its new name keeps working. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTests {

    @Test
    void fireNowReachesAnImplementationOfComeNow() {
        Reminders reminders = mock(CALLS_REAL_METHODS);
        given(reminders.comeNow("trials", "alice")).willReturn(CompletableFuture.completedStage(true));

        assertThat(reminders.fireNow("trials", "alice")).isCompletedWithValue(true);
    }

    @Test
    void putEphemeralReachesAnImplementationOfPutWhileHere() {
        ReplicatedMap<String, String> map = mock(CALLS_REAL_METHODS);
        given(map.putWhileHere("desk", "alice")).willReturn(CompletableFuture.completedStage(null));

        assertThat(map.putEphemeral("desk", "alice")).isCompleted();
    }

    @Test
    void runningAtIsRunningOn() {
        Optional<NodeId> node = Optional.of(new NodeId("orders@a"));
        JobStatus job = mock(CALLS_REAL_METHODS);
        ReminderStatus reminder = mock(CALLS_REAL_METHODS);
        willReturn(node).given(job).runningOn();
        willReturn(node).given(reminder).runningOn();

        assertThat(job.runningAt()).isEqualTo(node);
        assertThat(reminder.runningAt()).isEqualTo(node);
    }
}
