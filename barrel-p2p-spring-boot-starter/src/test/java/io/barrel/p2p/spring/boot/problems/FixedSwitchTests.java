package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pDisabledAutoConfiguration;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;

/**
 * The beans are defined as in a build with ahead-of-time processing, and a switch is set after that. The generated code
 * runs in {@code src/it/pre-release/aot}.
 */
@ExtendWith(OutputCaptureExtension.class)
class FixedSwitchTests {

    @TempDir
    Path directory;

    @EnableCaching
    static class Cached {}

    @BeforeEach
    void beginBuild() {
        SpringProperties.setFlag(AbstractAotProcessor.AOT_PROCESSING);
    }

    @AfterEach
    void endBuild() {
        SpringProperties.setProperty(AbstractAotProcessor.AOT_PROCESSING, null);
    }

    private static void setAtRunTime(ConfigurableApplicationContext context, String setting) {
        BeanFactoryPostProcessor afterDefinitions =
                beans -> TestPropertyValues.of(setting).applyTo(context);
        context.addBeanFactoryPostProcessor(afterDefinitions);
    }

    @ParameterizedTest
    @CsvSource({
        "enabled=false, false",
        "jdbc.enabled=true, false",
        "stomp.enabled=true, false",
        "cloud.enabled=false, false",
        "cache.enabled=false, false",
        "jdbc.enabled=false, true",
        "jdbc.store.enabled=false, true",
        "jdbc.discovery.enabled=false, true",
        "jdbc.outbox.enabled=false, true",
        "jdbc.exactly-once.enabled=false, true",
        "jdbc.lease.enabled=false, true"
    })
    @Tag("long")
    @Tag("extended")
    void otherValueAtRunTimeIsAProblem(String name, boolean withDatabase) {
        String setting = "barrel.p2p." + name;
        try (VirtualCluster cluster = new VirtualCluster(directory)) {
            Instance instance = cluster.add("a").sources(Cached.class);
            if (withDatabase) {
                // This start creates the tables.
                instance.database(cluster.newDatabase()).start();
            }
            instance.beans(context -> setAtRunTime(context, setting));

            assertThat(instance.start().problems()).anySatisfy(problem -> {
                assertThat(problem.get("cause").asString())
                        .startsWith(setting + " has no effect")
                        .contains("AOT");
                assertThat(problem.get("action").asString()).startsWith("Build with " + setting);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"jdbc.enabled=off", "enabled=yes", "jdbc.store.enabled=false", "schedule.enabled=false"})
    @Tag("long")
    void sameValueOrSwitchThatFixedNothingIsNoProblem(String name) {
        try (VirtualCluster cluster = new VirtualCluster(directory)) {
            Instance instance = cluster.add("a").beans(context -> setAtRunTime(context, "barrel.p2p." + name));

            assertThat(instance.start().problems()).isEmpty();
        }
    }

    @Test
    void nodeThatTheBuildTurnedOffIsLogged(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(P2pAutoConfiguration.class, P2pDisabledAutoConfiguration.class))
                .withPropertyValues("barrel.p2p.enabled=false")
                .withInitializer(context -> setAtRunTime(context, "barrel.p2p.enabled=true"))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("barrel.p2p.enabled=true has no effect, because ahead-of-time processing");
    }
}
