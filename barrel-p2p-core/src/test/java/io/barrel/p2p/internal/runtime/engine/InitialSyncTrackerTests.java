package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.engine.NodeState;
import org.junit.jupiter.api.Test;

class InitialSyncTrackerTests {

    private final InitialSyncTracker comparison = new InitialSyncTracker();

    @Test
    void isAwaitedFromTheFirstDialToItsEnd() {
        comparison.onStateChange(NodeState.JOINING, false, 100);
        assertThat(comparison.isPending(true, 100)).isFalse();

        comparison.onDial(120);
        assertThat(comparison.isPending(true, 150)).isTrue();

        comparison.onStateChange(NodeState.JOINED, false, 200);
        assertThat(comparison.isPending(true, 300)).isTrue();

        comparison.onStateChange(NodeState.JOINED, true, 400);
        assertThat(comparison.isPending(true, 400)).isFalse();
    }

    @Test
    void isAwaitedNoLongerThanItsBound() {
        comparison.onStateChange(NodeState.JOINED, false, 200);
        comparison.onStateChange(NodeState.JOINING, false, 5_000);
        comparison.onStateChange(NodeState.JOINED, false, 6_000);

        assertThat(comparison.isPending(true, 199 + InitialSyncTracker.MAX_MILLIS))
                .isTrue();
        assertThat(comparison.isPending(true, 200 + InitialSyncTracker.MAX_MILLIS))
                .isFalse();
    }

    @Test
    void contactsThatDoNotAnswerDelayNobody() {
        comparison.onDial(100);
        comparison.onDial(1_000);
        comparison.onStateChange(NodeState.JOINING, false, 1_000);
        assertThat(comparison.isPending(false, 99 + InitialSyncTracker.CONTACT_MILLIS))
                .isTrue();
        assertThat(comparison.isPending(false, 100 + InitialSyncTracker.CONTACT_MILLIS))
                .isFalse();

        assertThat(comparison.isPending(true, 100 + InitialSyncTracker.CONTACT_MILLIS))
                .as("one has answered")
                .isTrue();
        assertThat(comparison.isPending(true, 100 + InitialSyncTracker.MAX_MILLIS))
                .isFalse();

        comparison.onStateChange(NodeState.JOINED, false, 60_000);
        assertThat(comparison.isPending(true, 60_001)).isTrue();
    }

    @Test
    void nodeThatFoundNobodyAwaitsNothingWhenOthersJoinIt() {
        comparison.onStateChange(NodeState.ALONE, false, 100);
        comparison.onStateChange(NodeState.JOINED, false, 200);

        assertThat(comparison.isPending(true, 200)).isFalse();
    }
}
