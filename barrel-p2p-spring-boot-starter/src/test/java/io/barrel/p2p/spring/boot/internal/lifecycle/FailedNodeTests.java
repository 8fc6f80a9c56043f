package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.actuate.P2pHealthIndicator;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pHealthContributorAutoConfiguration;
import io.barrel.p2p.spring.boot.health.P2pAvailabilityAutoConfiguration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose node an unexpected error has stopped. */
@ExtendWith(OutputCaptureExtension.class)
class FailedNodeTests {

    private final MockNode mock = new MockNode();

    @ImportAutoConfiguration({
        P2pAutoConfiguration.class,
        P2pCapabilitiesAutoConfiguration.class,
        P2pAvailabilityAutoConfiguration.class,
        P2pHealthContributorAutoConfiguration.class,
        ApplicationAvailabilityAutoConfiguration.class
    })
    static class App {}

    @ParameterizedTest
    @CsvSource({"true, BROKEN, REFUSING_TRAFFIC", "false, CORRECT, ACCEPTING_TRAFFIC"})
    void healthIsDownAndTheProbesFailIfTheNodeStaysStopped(
            boolean permanent, LivenessState liveness, ReadinessState readiness) {
        try (ConfigurableApplicationContext context = run()) {
            Optional<NodeFailure> failure = failure(permanent);
            when(mock.node.failure()).thenReturn(failure);

            Health health = context.getBean(P2pHealthIndicator.class).health();
            ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);

            assertThat(health.getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.getDetails().get("failure"))
                    .asInstanceOf(MAP)
                    .containsEntry("problem", "It broke.")
                    .containsEntry("remedy", "Mend it.")
                    .containsEntry("permanent", permanent);
            assertThat(availability.getLivenessState()).isEqualTo(liveness);
            assertThat(availability.getReadinessState()).isEqualTo(readiness);
        }
    }

    @Test
    void permanentFailureBeforeTheApplicationIsReadyFailsItsStart(CapturedOutput output) {
        Optional<NodeFailure> failure = failure(true);
        when(mock.node.failure()).thenReturn(failure);

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(this::run)
                .extracting(NodeStartException::kind)
                .isEqualTo(NodeStartException.Kind.UNEXPECTED_ERROR);
        assertThat(output).contains("APPLICATION FAILED TO START", "It broke.", "Mend it.");
    }

    @Test
    void startWaitsForARestartOfTheNode() {
        Optional<NodeFailure> failure = failure(false);
        when(mock.node.failure()).thenReturn(failure).thenReturn(Optional.empty());

        try (ConfigurableApplicationContext context = run()) {
            assertThat(context.getBean(P2pHealthIndicator.class).health().getStatus())
                    .isEqualTo(Status.UP);
        }
    }

    private static Optional<NodeFailure> failure(boolean permanent) {
        NodeFailure failure = mock();
        when(failure.cause()).thenReturn(new IllegalStateException("of the test"));
        when(failure.time()).thenReturn(Instant.EPOCH);
        when(failure.isPermanent()).thenReturn(permanent);
        when(failure.problem()).thenReturn("It broke.");
        when(failure.remedy()).thenReturn("Mend it.");
        return Optional.of(failure);
    }

    private ConfigurableApplicationContext run() {
        return new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("barrelP2p", mock.node))
                .run("--spring.main.banner-mode=off");
    }
}
