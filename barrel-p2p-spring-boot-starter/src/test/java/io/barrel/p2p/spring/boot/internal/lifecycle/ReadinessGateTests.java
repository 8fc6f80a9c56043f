package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.inOrder;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.MockSynchronization;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.Synchronization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.InOrder;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** When the steps of a start happen, by the clock of a node whose synchronization the test controls. */
@ExtendWith(OutputCaptureExtension.class)
class ReadinessGateTests {

    private final MockNode mock = new MockNode();
    private final List<String> steps = new ArrayList<>();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

    @ImportAutoConfiguration({P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class})
    static class App {}

    record User(Synchronization synchronization) {}

    @BeforeEach
    void unsynchronized() {
        mock.sync.state = SyncState.SYNCHRONIZING;
    }

    @Test
    void runnersAndReadinessWaitForTheSynchronizationAndLivenessDoesNot(CapturedOutput output) {
        at(45, () -> mock.sync.state = SyncState.SYNCHRONIZED);

        run(User.class);

        assertThat(steps).containsExactly("CORRECT 0", "runner 45", "ready 45", "ACCEPTING_TRAFFIC 45");
        assertThat(output)
                .contains("not ready. Waiting for the cluster's maps, reminders and jobs. Entries so far: 10 of 40");
    }

    @Test
    void runnersWaitWhileNoContactAnswersSoThatTheyCanReadMaps() {
        mock.become(NodeState.JOINING);
        mock.sync.state = SyncState.WAITING;
        at(20, () -> mock.sync.state = SyncState.SYNCHRONIZED);

        run(User.class);

        assertThat(steps).containsExactly("CORRECT 0", "runner 20", "ready 20", "ACCEPTING_TRAFFIC 20");
    }

    @Test
    void contactThatRefusesIsNamed(CapturedOutput output) {
        mock.attempts = new JoinAttempts(1, 1, Map.of("a@h at h:1", "it has another cookie"), false);
        mock.become(NodeState.JOINING);
        mock.sync.state = SyncState.WAITING;
        at(45, () -> {
            mock.attempts = JoinAttempts.NONE;
            mock.sync.state = SyncState.SYNCHRONIZED;
        });

        run(User.class);

        assertThat(steps).contains("runner 45", "ACCEPTING_TRAFFIC 45");
        assertThat(output.getAll()).containsOnlyOnce("a@h at h:1=it has another cookie");
    }

    @Test
    void applicationWithoutMapsRemindersAndJobsDoesNotWait() {
        at(5, () -> mock.sync.state = SyncState.SYNCHRONIZED);

        run(Object.class);

        assertThat(steps).containsExactly("CORRECT 0", "runner 0", "ready 0", "ACCEPTING_TRAFFIC 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodeLearnsBeforeItsStartWhetherTheApplicationUsesData(boolean usesData) {
        mock.sync.state = SyncState.SYNCHRONIZED;

        run(usesData ? User.class : Object.class);

        InOrder order = inOrder(mock.node);
        order.verify(mock.node, atLeastOnce()).declare(usesData ? DataUse.POSSIBLE : DataUse.NONE);
        order.verify(mock.node).start();
    }

    @Test
    void memberThatIsAwaitedIsNamedWithTheWayOut(CapturedOutput output) {
        StartWait wait = new StartWait(StartWait.Reason.MEMBERS, "b@h");
        given(mock.node.startStatus()).willReturn(new StartStatus(wait, false, false, false, false, false));
        at(15, () -> mock.sync.state = SyncState.SYNCHRONIZED);

        run(User.class);

        assertThat(output).contains("waits for the former members b@h", "barrel.p2p.force-start=true");
    }

    @Test
    void fullNodeReportsWhyEachMinuteAndWaitsUntilTheApplicationIsStopped(CapturedOutput output) {
        mock.sync.state = SyncState.FULL;
        at(90, () -> contexts.get(0).close());

        assertThatExceptionOfType(AbandonedRunException.class).isThrownBy(() -> run(User.class));

        assertThat(steps).containsExactly("CORRECT 0");
        assertThat(mock.sync.waited).hasSeconds(90);
        assertThat(output.getAll().lines())
                .filteredOn(line -> line.contains("does not become ready: " + MockSynchronization.PROBLEM))
                .hasSize(2);
    }

    private void at(int seconds, Runnable change) {
        mock.sync.meanwhile = mock.sync.meanwhile.andThen(waited -> {
            if (waited.equals(Duration.ofSeconds(seconds))) {
                change.run();
            }
        });
    }

    private void run(Class<?> bean) {
        SpringApplication application = new SpringApplication(App.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        ApplicationContextInitializer<AnnotationConfigApplicationContext> beans = context -> {
            contexts.add(context);
            context.getBeanFactory().registerSingleton("barrelP2p", mock.node);
            context.registerBean(bean);
            context.registerBean(ApplicationRunner.class, () -> arguments -> note("runner"));
            context.addApplicationListener(event -> {
                if (event instanceof ApplicationReadyEvent) {
                    note("ready");
                } else if (event instanceof AvailabilityChangeEvent<?> change) {
                    note(change.getState().toString());
                }
            });
        };
        application.addInitializers(beans);
        application.run("--spring.main.banner-mode=off").close();
    }

    private void note(String step) {
        steps.add(step + " " + mock.sync.waited.toSeconds());
    }
}
