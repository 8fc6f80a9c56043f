package io.barrel.p2p.spring.boot.internal.lifecycle;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.actuate.P2pHealthIndicator;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pHealthContributorAutoConfiguration;
import io.barrel.p2p.spring.boot.health.P2pAvailabilityAutoConfiguration;
import io.barrel.p2p.store.SyncState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** Spring Boot's readiness of an application without maps, reminders and jobs, whose node is refused. */
@ExtendWith(OutputCaptureExtension.class)
class RefusedNodeTests {

    private static final JoinAttempts REFUSED =
            new JoinAttempts(1, 1, Map.of("a@h at h:1", "it has another cookie"), false);

    private final MockNode mock = new MockNode();

    @ImportAutoConfiguration({
        P2pAutoConfiguration.class,
        P2pCapabilitiesAutoConfiguration.class,
        P2pAvailabilityAutoConfiguration.class,
        P2pHealthContributorAutoConfiguration.class,
        ApplicationAvailabilityAutoConfiguration.class
    })
    static class App {

        private final ApplicationAvailability availability;

        /** Each state that was published, and what a probe would have read at that moment. */
        private final List<String> states = new CopyOnWriteArrayList<>();

        App(ApplicationAvailability availability) {
            this.availability = availability;
        }

        @EventListener
        void on(AvailabilityChangeEvent<ReadinessState> event) {
            states.add(event.getState() + " " + availability.getReadinessState());
        }
    }

    @BeforeEach
    void refusedAfterTwoSeconds() {
        mock.become(NodeState.JOINING);
        mock.sync.state = SyncState.WAITING;
        mock.sync.meanwhile = waited -> mock.attempts = waited.toSeconds() < 2 ? JoinAttempts.NONE : REFUSED;
        given(mock.node.joinStatus()).willAnswer(call -> joinStatus());
    }

    private JoinStatus joinStatus() {
        if (mock.sync.state == SyncState.SYNCHRONIZED) {
            return JoinStatus.ACCEPTED;
        }
        return mock.attempts.refused() > 0 ? JoinStatus.REFUSED : JoinStatus.SEARCHING;
    }

    @Test
    void refusedNodeStartsAndIsReadyOnlyWhenItIsAccepted(CapturedOutput output) {
        try (ConfigurableApplicationContext context = run(false)) {
            ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
            assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);
            assertThat(context.getBean(App.class).states)
                    .containsExactly("ACCEPTING_TRAFFIC REFUSING_TRAFFIC", "REFUSING_TRAFFIC REFUSING_TRAFFIC");
            assertThat(context.getBean(Readiness.class).isAccepting()).isFalse();
            assertThat(health(context)).isEqualTo(Status.OUT_OF_SERVICE);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(output).contains("does not become ready", "it has another cookie"));

            accept();

            await().atMost(AWAIT_TIMEOUT)
                    .until(availability::getReadinessState, ReadinessState.ACCEPTING_TRAFFIC::equals);
            assertThat(context.getBean(Readiness.class).isAccepting()).isTrue();
            assertThat(health(context)).isEqualTo(Status.UP);
        }
    }

    @Test
    void applicationThatRefusesTrafficItselfStaysUnreadyWhenItsNodeIsAccepted() {
        try (ConfigurableApplicationContext context = run(false)) {
            Readiness readiness = context.getBean(Readiness.class);
            assertThat(readiness.isHeld()).isTrue();
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);

            accept();

            await().atMost(AWAIT_TIMEOUT).until(() -> !readiness.isHeld());
            assertThat(readiness.isAccepting()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servingNodeWhoseHealthWasNeverReadStaysReadyWhenANewcomerRefusesIt(boolean lazy) {
        mock.become(NodeState.ALONE);
        mock.sync.state = SyncState.SYNCHRONIZED;
        try (ConfigurableApplicationContext context = run(lazy)) {
            mock.become(NodeState.JOINING);
            mock.attempts = REFUSED;

            assertThat(health(context)).isEqualTo(Status.UNKNOWN);
            assertThat(context.getBean(ApplicationAvailability.class).getReadinessState())
                    .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(mock.sync.waited).isZero();
        }
    }

    private void accept() {
        mock.attempts = JoinAttempts.NONE;
        mock.become(NodeState.JOINED);
        mock.sync.state = SyncState.SYNCHRONIZED;
    }

    private static Status health(ConfigurableApplicationContext context) {
        return context.getBean(P2pHealthIndicator.class).health().getStatus();
    }

    private ConfigurableApplicationContext run(boolean lazy) {
        return new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("barrelP2p", mock.node))
                .run("--spring.main.banner-mode=off", "--spring.main.lazy-initialization=" + lazy);
    }
}
