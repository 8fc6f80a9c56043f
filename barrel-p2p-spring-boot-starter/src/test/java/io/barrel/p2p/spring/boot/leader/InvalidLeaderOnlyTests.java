package io.barrel.p2p.spring.boot.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** What cannot run on the leader only fails the start, with the reason. */
class InvalidLeaderOnlyTests {

    private final MockNode mock = new MockNode();
    private final FakeElections elections = new FakeElections();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pCapabilitiesAutoConfiguration.class,
                    P2pLeaderOnlyAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node)
            .withBean(LeaderElection.class, () -> elections)
            .withUserConfiguration(Scheduling.class)
            .withPropertyValues("app.cron=0 0 2 * * *", "app.off=-");

    @EnableScheduling
    static class Scheduling {}

    static Stream<Arguments> invalid() {
        return Stream.of(
                Arguments.of(
                        OfPrivate.class,
                        "OfPrivate.run of bean 'broken' is private",
                        "neither private, final nor static"),
                Arguments.of(OfFinal.class, "is final", "neither private, final nor static"),
                Arguments.of(OfFinalClass.class, "is in a final class", "kotlin-spring"),
                Arguments.of(
                        OfValue.class,
                        "returns a int, which a node that is not the leader cannot",
                        "Return void, or an Optional"),
                Arguments.of(NoName.class, "has the election ''", "Name an election"),
                Arguments.of(OnCron.class, "a crashed leader is replaced would be lost", "Use @P2pScheduled"),
                Arguments.of(OnCronOfAProperty.class, "@Scheduled(cron = \"0 0 2 * * *\")", "mayMissTicks = true"));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void methodStopsTheStart(Class<?> bean, String problem, String remedy) {
        runner.withBean("broken", bean).run(context -> {
            assertThat(context).hasFailed();
            InvalidMethodException failure = refusal(context.getStartupFailure());
            assertThat(failure)
                    .hasMessageStartingWith("The @LeaderOnly method ")
                    .hasMessageContaining(problem);
            assertThat(failure.remedy()).contains(remedy);
        });
    }

    private static InvalidMethodException refusal(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InvalidMethodException refusal) {
                return refusal;
            }
        }
        throw new AssertionError("no InvalidMethodException", failure);
    }

    @Test
    void cronThatIsOffOrMayMissTicksIsFine() {
        runner.withBean(Allowed.class).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void beanThatIsCreatedTooEarlyToHaveAProxyStopsTheStart() {
        ApplicationContextRunner early = runner.withInitializer(
                context -> context.addBeanFactoryPostProcessor(beans -> beans.getBean("broken")));
        early.withBean("broken", Fine.class).run(context -> {
            assertThat(context).hasFailed();
            assertThat(refusal(context.getStartupFailure())).hasMessageContaining("would run on every node");
        });
    }

    @Test
    void childWithoutAutoConfigurationStopsTheStart() {
        runner.run(parent -> {
            try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
                child.setParent(parent);
                child.registerBean("broken", Fine.class);
                assertThat(catchThrowable(child::refresh)).hasMessageContaining("would run on every node");
            }
        });
    }

    @Test
    void otherOptionsOfTheSameElectionAreExplained() {
        elections.campaign("rollup", CandidacyOptions.builder().priority(1).build());
        runner.withBean("broken", Fine.class).run(context -> {
            assertThat(context).hasFailed();
            assertThat(refusal(context.getStartupFailure()))
                    .hasMessageContaining("already takes part")
                    .hasMessageContaining("Make the Candidacy a bean");
        });
    }

    static class Fine {

        @LeaderOnly("rollup")
        void run() {}
    }

    @SuppressWarnings("UnusedMethod")
    static class OfPrivate {

        @LeaderOnly("rollup")
        @Scheduled(fixedRate = 1000)
        private void run() {}
    }

    static class OfFinal {

        @LeaderOnly("rollup")
        final void run() {}
    }

    static final class OfFinalClass {

        @LeaderOnly("rollup")
        void run() {}
    }

    static class OfValue {

        @LeaderOnly("rollup")
        int run() {
            return 1;
        }
    }

    static class NoName {

        @LeaderOnly
        void run() {}
    }

    static class OnCron {

        @LeaderOnly("rollup")
        @Scheduled(cron = "0 0 2 * * *")
        void run() {}
    }

    static class OnCronOfAProperty {

        @LeaderOnly("rollup")
        @Scheduled(cron = "${app.cron}")
        Optional<String> run() {
            return Optional.empty();
        }
    }

    static class Allowed {

        @LeaderOnly("rollup")
        @Scheduled(cron = "${app.off}")
        void off() {}

        @LeaderOnly(value = "rollup", mayMissTicks = true)
        @Scheduled(cron = "0 0 2 * * *")
        void run() {}
    }
}
