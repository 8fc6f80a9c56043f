package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Which applications count as using maps, reminders or jobs. */
class ReplicatedStateDetectorTests {

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(P2pAutoConfiguration.class, P2pCapabilitiesAutoConfiguration.class))
            .withInitializer(context -> context.getBeanFactory().registerSingleton("barrelP2p", mock.node));

    record WithMaps(ReplicatedMaps maps) {}

    record WithNode(BarrelP2p node) {}

    record WithProvider(ObjectProvider<Reminders> reminders) {}

    record WithNeither(Roster roster, ApplicationContext context) {}

    static class WithLazyBean {

        @Bean
        @Lazy
        Object later(Reminders reminders) {
            return reminders.topics();
        }
    }

    static class WithRunnerThatLooksUp {

        @Bean
        CommandLineRunner runner(ApplicationContext context) {
            return arguments -> context.getBean(Reminders.class).topics();
        }
    }

    static class WithJob {

        @P2pScheduled(name = "hourly", cron = "0 0 * * * *", zone = "UTC")
        void hourly() {}
    }

    static class WithReminderListener {

        @ReminderListener("trials")
        void ends() {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WithMaps.class,
                WithNode.class,
                WithProvider.class,
                WithLazyBean.class,
                WithRunnerThatLooksUp.class,
                WithJob.class,
                WithReminderListener.class
            })
    void beanCounts(Class<?> bean) {
        given(mock.leaders.schedules.schedule(any(), any(), any(), any())).willReturn(mock(ScheduledJob.class));

        assertNeeded(runner.withUserConfiguration(bean), true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "barrel.p2p.map.properties=shop",
                "barrel.p2p.map.maps.prices.max-entries=5",
                "spring.main.lazy-initialization=true"
            })
    void propertyCounts(String property) {
        assertNeeded(runner.withPropertyValues(property), true);
    }

    @Test
    void otherCapabilitiesOfTheNodeDoNotCount() {
        assertNeeded(runner.withUserConfiguration(WithNeither.class), false);
    }

    private static void assertNeeded(ApplicationContextRunner runner, boolean needed) {
        runner.run(context -> assertThat(
                        context.getBean(ReadinessGate.class).usesState(context.getSourceApplicationContext()))
                .isEqualTo(needed));
    }
}
