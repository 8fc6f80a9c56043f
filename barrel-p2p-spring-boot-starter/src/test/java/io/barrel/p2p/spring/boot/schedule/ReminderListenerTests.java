package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Methods that handle reminders. */
class ReminderListenerTests {

    record TrialEnds(String user, int days) {}

    static class Trials {

        final Map<String, TrialEnds> ended = new ConcurrentHashMap<>();

        @ReminderListener("${app.trials}")
        void remind(TrialEnds trial, Occurrence occurrence) {
            ended.put(occurrence.job(), trial);
        }
    }

    @Test
    void methodGetsThePayload(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(Trials.class),
                data,
                "app.trials=trial-ends",
                "management.endpoint.p2p.access=unrestricted",
                "barrel.p2p.claim.arrival-timeout=0s")) {
            P2pReminders reminders = node.context.getBean(P2pReminders.class);
            Trials trials = node.context.getBean(Trials.class);
            reminders.schedule("trial-ends", "a", Reminder.in(Duration.ZERO), new TrialEnds("alice", 14));
            Recurrence nightly = Cron.of("0 0 2 * * *", ZoneId.of("Europe/Berlin"));
            assertThat(reminders
                            .schedule("trial-ends", "b", Reminder.every(nightly), new TrialEnds("bob", 1))
                            .toCompletableFuture())
                    .succeedsWithin(LONG_AWAIT_TIMEOUT);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(trials.ended).isEqualTo(Map.of("a", new TrialEnds("alice", 14))));
            assertThat(node.json("/p2p/reminders/trial-ends").toString())
                    .contains("cron:0 0 2 * * * Europe/Berlin")
                    .doesNotContain("bob");
        }
    }

    @Test
    void textOfACronExpressionIsReadAgain() {
        Recurrence nightly = Cron.of("0 0 2 * * MON-FRI", ZoneId.of("Europe/Berlin"));
        assertThat(CronRecurrence.parse(nightly.text()).text()).isEqualTo(nightly.text());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CronRecurrence.parse("cron:0 0 2 * * * Europe/Atlantis"))
                .withMessageContaining("Atlantis");
    }

    static class OfSender {
        @ReminderListener("t")
        void remind(NodeId sender) {}
    }

    static class OfValue {
        @ReminderListener("t")
        int remind() {
            return 1;
        }
    }

    static class OfTwo {
        @ReminderListener("t")
        void one() {}

        @ReminderListener("t")
        void other() {}
    }

    static class OfNothing {
        @ReminderListener
        void remind() {}
    }

    static Stream<Arguments> invalid() {
        return Stream.of(
                Arguments.of(OfSender.class, "no sender"),
                Arguments.of(OfValue.class, "returns a value"),
                Arguments.of(OfTwo.class, "so does"),
                Arguments.of(OfNothing.class, "has the topic ''"));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void methodThatCannotHandleRemindersStopsTheStart(Class<?> bean, String problem) {
        MockNode mock = new MockNode();
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class))
                .withBean(BarrelP2p.class, () -> mock.node)
                .withBean("broken", bean)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidMethodException.class)
                        .hasMessageContaining(problem));
    }
}
