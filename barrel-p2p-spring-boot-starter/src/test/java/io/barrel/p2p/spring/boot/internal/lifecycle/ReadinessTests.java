package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.runtime.join.ReadyPodMonitor;
import io.barrel.p2p.spring.boot.MockNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.support.GenericApplicationContext;

/** Readiness when two things happen at once. */
class ReadinessTests {

    private final GenericApplicationContext context = new GenericApplicationContext();
    private final Readiness application = new Readiness(context);

    @Test
    void nodeThatHasGivenUpWaitsAgainIfAnOldPodBecomesReadyFirst() {
        MockNode mock = MockNode.in(NodeState.ALONE);
        doReturn(Optional.of(mock(ReadyPodMonitor.class))).when(mock.node).readyPods();
        given(mock.node.startStatus()).willReturn(new StartStatus(null, true, false, false, false, false));
        NodeReadiness readiness = new NodeReadiness(mock.node, application, 1, true);
        mock.problems.poll();
        assertThat(readiness.reasons()).isEmpty();

        StartWait wait = new StartWait(StartWait.Reason.READY_POD, "10.0.0.2");
        given(mock.node.startStatus()).willReturn(new StartStatus(wait, false, false, false, false, false));
        mock.problems.poll();

        assertThat(readiness.reasons()).singleElement().asString().contains("has not got their data");
    }

    @Test
    void refusalThatOvertakesTheEndOfAHoldStays() {
        ApplicationAvailabilityBean availability = new ApplicationAvailabilityBean();
        context.addApplicationListener(event -> {
            if (event instanceof AvailabilityChangeEvent<?> change
                    && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
                CompletableFuture.runAsync(
                                () -> AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC))
                        .join();
            }
        });
        context.addApplicationListener(availability);
        context.addApplicationListener(application);
        context.refresh();
        application.hold();

        application.release();

        assertThat(application.isAccepting()).isFalse();
        assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
    }
}
