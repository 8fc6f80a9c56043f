package io.barrel.p2p.spring.boot.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.ArgumentCaptor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** The concurrency and the backoff of annotated methods. */
class TaskAttributesTests {

    private final Schedules schedules = mock(Schedules.class, RETURNS_MOCKS);
    private final Reminders reminders = mock(Reminders.class, RETURNS_MOCKS);
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withBean(Schedules.class, () -> schedules)
            .withBean(Reminders.class, () -> reminders)
            .withUserConfiguration(Registrars.class)
            .withBean("mails", Mails.class);

    static class Registrars {

        @Bean
        P2pScheduledRegistrar jobs(ConfigurableListableBeanFactory beans, Schedules schedules) {
            return new P2pScheduledRegistrar(beans, () -> schedules, true);
        }

        @Bean
        ReminderListenerRegistrar listeners(ConfigurableListableBeanFactory beans, Reminders reminders) {
            return new ReminderListenerRegistrar(beans, () -> reminders, () -> null);
        }
    }

    static class Mails {

        @ReminderListener(
                topic = "mail",
                concurrency = "${limit:}",
                backoff = @P2pBackoff(delay = "${delay:}", multiplier = "${factor:}", maxDelay = "${max:}"))
        void send() {}

        @P2pScheduled(name = "digest", fixedRate = "1h", backoff = @P2pBackoff(delay = "${digest:#{2 * 250}}"))
        void digest() {}
    }

    @Test
    void placeholdersAndExpressionsReachTheCore() {
        runner.withPropertyValues("limit=2", "delay=PT15M", "factor=1.5", "max=6h")
                .run(context -> {
                    ArgumentCaptor<HandlerOptions> listener = ArgumentCaptor.captor();
                    ArgumentCaptor<JobOptions> job = ArgumentCaptor.captor();
                    verify(reminders).handle(eq("mail"), listener.capture(), any());
                    verify(schedules).schedule(eq("digest"), any(), job.capture(), any());

                    assertThat(listener.getValue().concurrency()).isEqualTo(2);
                    assertThat(listener.getValue().backoff())
                            .extracting(RetryBackoff::delay, RetryBackoff::multiplier, RetryBackoff::maxDelay)
                            .containsExactly(Duration.ofMinutes(15), 1.5, Duration.ofHours(6));
                    assertThat(job.getValue().backoff())
                            .isEqualTo(RetryBackoff.builder()
                                    .delay(Duration.ofMillis(500))
                                    .build());
                });
    }

    @Test
    void listenerWithoutOptionsIsRegisteredThroughTheMethodThatDecoratorsKnow() {
        runner.run(context -> verify(reminders).handle(eq("mail"), any()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limit=0          | send   | concurrency must be at least 1
            limit=2-4        | send   | has the concurrency '2-4'
            limit=${missing} | send   | there is no such property
            delay=soon       | send   | has the delay 'soon'
            delay=-1s        | send   | delay must be from 0 to maxDelay
            max=500ms        | send   | delay must be from 0 to maxDelay
            max=8d           | send   | maxDelay must be from 0 to 7 days
            factor=1,5       | send   | has the multiplier '1,5'
            factor=0.5       | send   | multiplier must be a number of at least 1
            factor=NaN       | send   | multiplier must be a number of at least 1
            digest=11m       | digest | delay must be from 0 to maxDelay (PT10M)
            """)
    void wrongValueFailsTheStartWithTheNameOfTheMethod(String property, String method, String problem) {
        runner.withPropertyValues(property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidMethodException.class)
                        .hasMessageContainingAll("Mails." + method, problem));
    }
}
