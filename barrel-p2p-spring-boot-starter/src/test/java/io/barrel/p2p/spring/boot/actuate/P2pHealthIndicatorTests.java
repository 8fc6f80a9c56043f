package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.when;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.actuate.HealthProperties.Isolated;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.store.SyncState;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.context.support.GenericApplicationContext;

class P2pHealthIndicatorTests {

    private final Readiness application = new Readiness(new GenericApplicationContext());

    @Test
    void allReasonsAreListedAndTheFirstDecides() {
        MockNode mock = MockNode.in(NodeState.ISOLATED);
        mock.sync.state = SyncState.WAITING;

        Health health = health(mock, 0);

        assertThat(health.getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(health.getDetails().get("notReady"))
                .asString()
                .containsSubsequence("reason=not_synchronized", "reason=isolated");
    }

    @Test
    void problemIsListedAndLeavesTheNodeReady() {
        MockNode mock = MockNode.in(NodeState.JOINED);
        mock.node.problems().raise(ProblemCode.JOB_FAILING.error("invoices", "It threw.", "Mend it."));

        Health health = health(mock, 0);

        assertThat(health.getStatus().getCode()).isEqualTo("UP");
        assertThat(health.getDetails()).doesNotContainKey("notReady");
        assertThat(health.getDetails().get("problems")).asString().contains("job_failing", "invoices", "Mend it.");
    }

    /** The node has one active peer. */
    @ParameterizedTest
    @CsvSource({
        "JOINED,   0, UP",
        "JOINED,   1, UP",
        "JOINED,   2, OUT_OF_SERVICE",
        "ALONE,    0, UP",
        "JOINING,  0, UNKNOWN",
        "JOINING,  1, OUT_OF_SERVICE",
        "ISOLATED, 0, DOWN",
        "LEFT,     0, OUT_OF_SERVICE"
    })
    void statusFollowsStateAndMinimum(NodeState state, int minimumPeers, String status) {
        assertThat(health(MockNode.in(state), minimumPeers).getStatus().getCode())
                .isEqualTo(status);
    }

    @Test
    void nodeThatAllContactsRefuseIsOutOfServiceAndReportsWhy() {
        JoinAttempts silent = new JoinAttempts(2, 0, Map.of("a@h at h:1", "nothing answered"), false);
        JoinAttempts refused = new JoinAttempts(2, 1, Map.of("a@h at h:1", "it refuses this node"), false);

        assertThat(health(MockNode.joining(silent), 0).getStatus().getCode()).isEqualTo("UNKNOWN");
        assertThat(health(MockNode.joining(refused), 0).getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(health(MockNode.joining(refused), 0).getDetails()).containsEntry("contacts", refused.reasons());
    }

    @ParameterizedTest
    @CsvSource({"JOINING, 0, UP", "JOINING, 2, UP", "ALONE, 2, UP", "JOINED, 2, UP", "JOINED, 3, OUT_OF_SERVICE"})
    void peerThatLeftGracefullyCountsTowardsTheMinimum(NodeState state, int minimumPeers, String status) {
        MockNode mock = MockNode.in(state);
        mock.departedPeers = 1;

        assertThat(health(mock, minimumPeers).getStatus().getCode()).isEqualTo(status);
        assertThat(health(mock, minimumPeers).getDetails()).containsEntry("departedPeers", 1);
    }

    @Test
    void displacedNodeIsOutOfServiceEvenIfItHasServed() {
        MockNode mock = MockNode.joining(new JoinAttempts(1, 1, Map.of("a@h at h:1", "it refuses this node"), false));
        P2pHealthIndicator indicator = indicator(mock, 0, Isolated.UP);
        acceptTraffic();

        doReturn(JoinStatus.DISPLACED).when(mock.node).joinStatus();

        assertThat(indicator.health().getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(indicator.health().getDetails().get("notReady")).asString().contains("later start");
    }

    @Test
    void nodeWhosePeersLeftStaysUpWhenTheirSuccessorRefusesIt() {
        MockNode mock = MockNode.joining(new JoinAttempts(1, 1, Map.of("a@h at h:1", "it refuses this node"), false));
        mock.departedPeers = 1;

        assertThat(health(mock, 1).getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void nodeThatServedAloneStaysInServiceWhenANewcomerRefusesIt() {
        MockNode mock = MockNode.joining(new JoinAttempts(1, 1, Map.of("a@h at h:1", "it refuses this node"), false));
        P2pHealthIndicator indicator = indicator(mock, 0, Isolated.DOWN);
        mock.become(NodeState.ALONE);
        acceptTraffic();

        mock.become(NodeState.JOINING);
        assertThat(indicator.health().getStatus().getCode()).isEqualTo("UNKNOWN");

        StoreStatus damaged = new StoreStatus();
        damaged.loaded(Path.of("damaged-1"), 0, 0);
        when(mock.node.store()).thenReturn(damaged);
        mock.sync.state = SyncState.WAITING;
        mock.catchingUp = true;
        assertThat(indicator.health().getStatus().getCode()).isEqualTo("UNKNOWN");
    }

    @Test
    void nodeThatRestartedAsTheApplicationBecameReadyStaysInServiceWhenANewcomerRefusesIt() {
        MockNode mock = MockNode.in(NodeState.ALONE);
        P2pHealthIndicator indicator = indicator(mock, 0, Isolated.DOWN);
        mock.node.stop();
        acceptTraffic();
        mock.node.start();
        mock.problems.poll();

        mock.attempts = new JoinAttempts(1, 1, Map.of("a@h at h:1", "it refuses this node"), false);

        assertThat(indicator.health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void newNodeThatHasJoinedOnlyOtherRefusedOnesIsOutOfService() {
        MockNode mock = MockNode.in(NodeState.JOINED);
        mock.attempts = new JoinAttempts(3, 3, Map.of("a@h at h:1", "it refuses this node"), false);

        assertThat(health(mock, 0).getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
    }

    @ParameterizedTest
    @CsvSource({"ISOLATED, UP", "JOINING, OUT_OF_SERVICE", "LEFT, OUT_OF_SERVICE"})
    void isolatedUpKeepsOnlyAnIsolatedNodeInService(NodeState state, String status) {
        MockNode mock = MockNode.in(NodeState.JOINED);
        P2pHealthIndicator indicator = indicator(mock, 1, Isolated.UP);
        acceptTraffic();
        assertThat(indicator.health().getStatus().getCode()).isEqualTo("UP");

        mock.become(state);

        assertThat(indicator.health().getStatus().getCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"0, UP", "1, DOWN"})
    void isolatedUpDoesNotPutANodeThatNeedsPeersIntoService(int minimumPeers, String status) {
        Health health = indicator(MockNode.in(NodeState.ISOLATED), minimumPeers, Isolated.UP)
                .health();

        assertThat(health.getStatus().getCode()).isEqualTo(status);
    }

    @Test
    void nodeThatLearnsWhatTheClusterOffersIsOutOfService() {
        MockNode mock = MockNode.in(NodeState.JOINED);
        mock.catchingUp = true;
        assertThat(health(mock, 0).getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(health(mock, 0).getDetails()).containsEntry("catchingUp", true);

        mock.catchingUp = false;
        assertThat(health(mock, 0).getStatus().getCode()).isEqualTo("UP");
    }

    @ParameterizedTest
    @CsvSource({"true, UP", "false, OUT_OF_SERVICE"})
    void nodeThatServedWhileItsContactsWereSilentStaysInServiceWhenItIsJoined(boolean served, String status) {
        MockNode mock = MockNode.joining(new JoinAttempts(1, 0, Map.of("a@h at h:1", "nothing answered"), false));
        P2pHealthIndicator indicator = indicator(mock, 0, Isolated.DOWN);
        mock.catchingUp = !served;
        acceptTraffic();

        mock.catchingUp = true;
        mock.become(NodeState.JOINED);

        assertThat(indicator.health().getStatus().getCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"JOINING, DOWN", "JOINED, UP", "ALONE, UP"})
    void nodeWhoseFileWasDamagedIsDownUntilItHasTheRestFromOthers(NodeState state, String status) {
        StoreStatus store = new StoreStatus();
        store.loaded(Path.of("damaged-1"), 0, 0);
        MockNode mock = MockNode.in(state);
        when(mock.node.store()).thenReturn(store);

        assertThat(health(mock, 0).getStatus().getCode()).isEqualTo(status);
        assertThat(health(mock, 0).getDetails()).containsEntry("storeDamaged", "damaged-1");
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING,       false, true,  OUT_OF_SERVICE",
        "SYNCHRONIZING, false, true,  OUT_OF_SERVICE",
        "FULL,          false, true,  DOWN",
        "SYNCHRONIZING, true,  true,  UP",
        "FULL,          true,  true,  UP",
        "SYNCHRONIZING, false, false, UP"
    })
    void onlyTheFirstSynchronizationOfAnApplicationThatNeedsItAffectsTheStatus(
            SyncState state, boolean earlier, boolean usesState, String status) {
        MockNode mock = MockNode.in(NodeState.JOINED);
        mock.sync.state = state;
        mock.sync.earlier = earlier;

        Health health = indicator(mock, 0, Isolated.DOWN, usesState).health();

        assertThat(health.getStatus().getCode()).isEqualTo(status);
        assertThat(String.valueOf(health.getDetails().get("sync")))
                .contains("state=" + state.word(), "progress=0.25")
                .endsWith(state == SyncState.FULL ? "problem=the heap is too small}" : "Z}");
    }

    @Test
    void stoppedNodeIsOutOfService() {
        Health health = health(new MockNode(), 0);

        assertThat(health.getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
        assertThat(health.getDetails()).containsOnlyKeys("state", "notReady").containsEntry("state", "stopped");
    }

    @Test
    void detailsReportViewsMembersAndWhereTheDataAre() {
        assertThat(health(MockNode.in(NodeState.JOINED), 0).getDetails())
                .hasToString("{state=joined, activePeers=1, passivePeers=1, minimumPeers=0,"
                        + " members={alive=1, suspect=0, dead=1, left=0},"
                        + " sync={state=synchronized, progress=1.0, horizon=2025-12-23T03:04:05Z}, dataDir="
                        + Path.of("/data") + "}");
    }

    @Test
    void detailsReportSinceWhenANodeIsIsolated() {
        assertThat(health(MockNode.in(NodeState.ISOLATED), 0).getDetails())
                .containsEntry("isolatedSince", MockNode.START.toString());
    }

    @Test
    void negativeMinimumIsRefused() {
        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(() -> indicator(new MockNode(), -1, Isolated.DOWN))
                .withMessage("health.minimum-peers=-1 must not be negative");
    }

    private Health health(MockNode mock, int minimumPeers) {
        return indicator(mock, minimumPeers, Isolated.DOWN).health();
    }

    private P2pHealthIndicator indicator(MockNode mock, int minimumPeers, Isolated isolated) {
        return indicator(mock, minimumPeers, isolated, true);
    }

    private P2pHealthIndicator indicator(MockNode mock, int minimumPeers, Isolated isolated, boolean usesState) {
        NodeReadiness readiness = new NodeReadiness(mock.node, application, minimumPeers, isolated == Isolated.UP);
        readiness.requireSynchronization(() -> usesState);
        return new P2pHealthIndicator(mock.node, readiness);
    }

    private void acceptTraffic() {
        application.onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
    }
}
