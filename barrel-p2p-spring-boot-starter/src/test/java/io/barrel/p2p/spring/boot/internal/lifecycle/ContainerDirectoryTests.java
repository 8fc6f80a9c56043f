package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.runtime.storage.ContainerDirectory;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.testsupport.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Applications whose default data directory is on a container's own file system. */
@Tag("long")
class ContainerDirectoryTests {

    private static final String[] CHOICES = {"volume", "barrel.p2p.jdbc.enabled=true", "barrel.p2p.data-dir=data"};

    @TempDir
    Path directory;

    /** Stands in for the file system, which only root can mount. */
    static class InContainer {

        @Bean
        BarrelP2pCustomizer inContainer() {
            return config -> config.with(new ContainerDirectory(Path.of("data")));
        }
    }

    record WithMaps(P2pMaps maps) {}

    record WithReminders(P2pReminders reminders) {}

    static class WithMapOfTheNode {

        WithMapOfTheNode(BarrelP2p node) {
            map(node);
        }
    }

    @Import(LeanAutoConfigurations.class)
    static class WithListener {

        public static void main(String[] args) {
            new SpringApplicationBuilder(WithListener.class)
                    .web(WebApplicationType.NONE)
                    .run(args)
                    .close();
        }

        @ReminderListener("trials")
        void ends() {}
    }

    /** A test that starts an application itself. Only its {@code main} runs it. */
    @EnabledIfSystemProperty(named = "in.overlay", matches = "true")
    static class StartedByTest {

        public static void main(String[] args) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            request()
                                    .selectors(selectClass(StartedByTest.class))
                                    .build(),
                            results);
            assertThat(results.getSummary().getTestsSucceededCount()).isOne();
        }

        @Test
        void starts() {
            WithListener.main(new String[0]);
        }
    }

    record WithJobAndProviders(BarrelP2p node, ObjectProvider<P2pMaps> maps) {

        @P2pScheduled(name = "hourly", fixedRate = "1h")
        void hourly() {}
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node) {
        return node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
    }

    private NodeApplication start(Class<?> bean, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, List.of(InContainer.class, bean), directory, properties);
    }

    private void assertRefused(Class<?> bean, String... properties) {
        assertThatThrownBy(() -> start(bean, properties).close())
                .rootCause()
                .isInstanceOfSatisfying(
                        NodeStartException.class,
                        failure -> assertThat(failure.remedy()).contains(CHOICES));
        assertThat(directory.resolve("keys")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(classes = {WithMaps.class, WithReminders.class, WithMapOfTheNode.class, WithListener.class})
    void applicationWithMapsOrRemindersDoesNotStart(Class<?> bean) {
        assertRefused(bean);
    }

    @Test
    void lazyBeanCounts() {
        assertRefused(WithReminders.class, "spring.main.lazy-initialization=true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherApplicationStartsButStoresNothing(boolean lazy) {
        try (NodeApplication application =
                start(WithJobAndProviders.class, "spring.main.lazy-initialization=" + lazy)) {
            BarrelP2p node = application.node();

            assertThatThrownBy(map(node).put("k", "v").toCompletableFuture()::join)
                    .hasMessageContainingAll(CHOICES);
            assertThatThrownBy(node.reminders()
                            .schedule("t", "n", Reminder.in(Duration.ofDays(1)))
                            .toCompletableFuture()::join)
                    .hasMessageContainingAll(CHOICES);
            map(node).putEphemeral("here", "v").toCompletableFuture().join();

            assertThat(map(node).snapshot()).containsOnlyKeys("here");
            assertThat(node.reminders().find("t", "n")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, -Dnothing, 1",
        "true, -Dbarrel.p2p.data-dir=data, 0",
        "true, -Dspring.context.exit=onRefresh, 0",
        "mkdir data; mount --bind ../volume data, -Dnothing, 0",
        "cd ../volume, -Dnothing, 0"
    })
    void onlyTheDefaultOnAnOverlayIsRefused(String preparation, String option, int exitCode) {
        Command.Result result = runInOverlay(preparation, option, WithListener.class);

        assertThat(result.code()).as(result.output()).isEqualTo(exitCode);
        if (exitCode != 0) {
            assertThat(result.output()).contains("APPLICATION FAILED TO START").contains(CHOICES);
        }
    }

    @Test
    void applicationThatATestStartsItselfIsNotRefused() {
        Command.Result result = runInOverlay("true", "-Din.overlay=true", StartedByTest.class);

        assertThat(result.code()).as(result.output()).isZero();
    }

    /** The process has namespaces of its own for mounts and process ids, and works in an overlay. */
    private Command.Result runInOverlay(String preparation, String option, Class<?> main) {
        String overlay = "set -e; mount -t tmpfs none \"$0\"; cd \"$0\"; mkdir image upper work root volume;"
                + " mount -t overlay overlay -o lowerdir=image,upperdir=upper,workdir=work root; cd root; ";
        Command.assumeInstalled("unshare");
        assumeTrue(inNamespaces(overlay).run().code() == 0, "mounting an overlay needs root");

        return inNamespaces(overlay + preparation + "; exec \"$@\"")
                .args(Command.JAVA, "-cp", System.getProperty("java.class.path"), option)
                .args(Command.LIGHT_JVM)
                .args(main.getName())
                .run();
    }

    private Command inNamespaces(String script) {
        return Command.of("unshare", "--mount-proc", "--pid", "--kill-child", "sh", "-c", script, directory.toString());
    }
}
