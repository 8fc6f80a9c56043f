package io.barrel.p2p.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.autoconfigure.P2pConnectionDetails;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcDiscovery;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** What an application's node takes from its configuration in a test, and what from the test. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
@Tag("extended")
class TestNodeTests {

    private static final String APPLICATION = "spring.config.additional-location=file:src/test/application/";
    private static final Path DATA = Path.of("target/of-the-application");

    @Test
    void nodeIsIsolatedFromThatOfTheApplication(CapturedOutput output) {
        in(Plain.class, context -> {
            BarrelP2pConfig config = context.getBean(BarrelP2pConfig.class);
            assertThat(config.contactNodes()).isEmpty();
            assertThat(config.discovery()).singleElement().isInstanceOf(FileDiscovery.class);
            assertThat(config.listenPort()).isZero();
            assertThat(config.advertiseHost()).isNull();
            assertThat(config.keyDir()).isNull();
            assertThat(config.certDir()).isNull();
            assertThat(config.clusterName()).isEqualTo("orders");
            assertThat(context.getBean(BarrelP2p.class).node())
                    .map(NodeInfo::self)
                    .isPresent();
        });

        assertThat(output)
                .contains("barrel.p2p.contact-nodes, barrel.p2p.discovery.backends, barrel.p2p.discovery.dir,")
                .contains("of the application's configuration is ignored")
                .doesNotContain("This test runs");
    }

    @Test
    void testThatRunsJobsSaysSoOnceAndNamesThePropertyThatEndsIt(CapturedOutput output) {
        in(WithJobsOff.class, context -> {});
        assertThat(output).doesNotContain("This test runs");

        in(WithJobs.class, context -> {});

        assertThat(output.getAll().lines().filter(line -> line.contains("This test runs")))
                .singleElement()
                .asString()
                .contains("INFO", "invoices", "trial-ends", "barrel.p2p.schedule.enabled=false")
                .doesNotContain("unused");
    }

    @Test
    void nodeWithoutACookieStaysOnLoopbackWhateverTheApplicationSets() {
        in(
                OnAllInterfaces.class,
                context -> assertThat(context.getBean(BarrelP2p.class).node())
                        .map(node -> node.self().address().host())
                        .hasValue("127.0.0.1"));
    }

    @Test
    void nodeLeavesNothingBehind() {
        Path[] data = new Path[1];

        in(Plain.class, context -> {
            data[0] = context.getBean(BarrelP2pConfig.class).dataDir();
            assertThat(data[0].resolve("keys")).isDirectory();
        });

        assertThat(data[0]).doesNotExist();
        assertThat(DATA).doesNotExist();
    }

    @Test
    void propertiesOfTheTestCount() {
        in(WithProperties.class, context -> {
            BarrelP2pConfig config = context.getBean(BarrelP2pConfig.class);
            assertThat(config.contactNodes()).containsExactly("127.0.0.1:3");
            assertThat(config.dataDir()).endsWith(Path.of("of-the-test"));
            assertThat(config.discovery()).hasSize(2);
        });

        assertThat(Path.of("target/of-the-test/keys")).isDirectory();
    }

    @Test
    void dynamicPropertiesCount() {
        in(
                WithDynamicProperties.class,
                context -> assertThat(context.getBean(BarrelP2pConfig.class).contactNodes())
                        .containsExactly("127.0.0.1:4", "127.0.0.1:5"));
    }

    @Test
    void argumentsOfTheTestCount() {
        in(
                WithArguments.class,
                context -> assertThat(context.getBean(BarrelP2pConfig.class).contactNodes())
                        .containsExactly("127.0.0.1:6"));
    }

    @Test
    void filesOfTheTestCount() {
        in(WithFile.class, context -> {
            BarrelP2pConfig config = context.getBean(BarrelP2pConfig.class);
            assertThat(config.contactNodes()).containsExactly("127.0.0.1:1", "127.0.0.1:2");
            assertThat(config.listenPort()).isZero();
        });
    }

    @Test
    void connectionDetailsOfTheTestCount() {
        in(
                WithConnectionDetails.class,
                context -> assertThat(context.getBean(BarrelP2pConfig.class).contactNodes())
                        .containsExactly("127.0.0.1:7"));
    }

    @Test
    void nodeUsesTheDatabaseUnderANameThatOnlyItsSuccessorShares() {
        List<String> names = new ArrayList<>();
        Consumer<ApplicationContext> note =
                context -> names.add(context.getBean(BarrelP2pConfig.class).clusterName());
        in(WithDatabase.class, note.andThen(context -> in(WithOtherContext.class, note)));
        in(WithDatabase.class, context -> {
            assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                            .queryForList("select cluster_name from p2p_node", String.class))
                    .containsExactly(names.get(0));
        });

        assertThat(names).doesNotHaveDuplicates().doesNotContain("orders");
    }

    @Test
    void onlyRowsOfTestsThatRanLongAgoAreDeleted() {
        String recent = "p2p-test-" + Instant.now().getEpochSecond() + "-" + UUID.randomUUID() + "-1";
        String old = "p2p-test-1700000000-" + UUID.randomUUID() + "-1";
        JdbcTemplate jdbc = new JdbcTemplate();
        in(WithDatabase.class, context -> {
            jdbc.setDataSource(context.getBean(DataSource.class));
            for (String name : List.of("orders", "p2p-test-1", recent, old)) {
                jdbc.update("insert into p2p_node values (?, 'a@h', '127.0.0.1:1', 0, 0)", name);
            }
        });

        assertThat(jdbc.queryForList("select cluster_name from p2p_node", String.class))
                .containsExactlyInAnyOrder("orders", "p2p-test-1", recent);
    }

    @Test
    void testThatNamesSeedNodesKeepsTheNameOfTheirCluster() {
        in(
                WithDatabaseAndSeed.class,
                context -> assertThat(context.getBean(BarrelP2pConfig.class).clusterName())
                        .isEqualTo("orders"));
    }

    @Test
    void connectionDetailsOfTheTestKeepTheNameOfTheirCluster() {
        in(
                WithDatabaseAndDetails.class,
                context -> assertThat(context.getBean(BarrelP2pConfig.class).clusterName())
                        .isEqualTo("orders"));
    }

    @Test
    void testThatNamesItsClusterMeetsNobodyThroughTheDatabase() {
        in(WithClusterName.class, context -> {
            assertThat(context.getBean(BarrelP2pConfig.class).clusterName()).isEqualTo("mine");
            assertThat(context.getBeansOfType(JdbcDiscovery.class)).hasSize(1);
            assertThat(context.getBean(BarrelP2pConfig.class).discovery())
                    .singleElement()
                    .isInstanceOf(FileDiscovery.class);
        });
    }

    @Test
    void testWithoutANodeGetsNoDirectory(CapturedOutput output) {
        in(WithoutNode.class, context -> {
            assertThat(context.getBeanProvider(BarrelP2p.class).getIfAvailable())
                    .isNull();
            assertThat(context.getEnvironment().getProperty("barrel.p2p.data-dir"))
                    .isEqualTo("target/of-the-application");
        });

        assertThat(output).doesNotContain("is ignored");
    }

    /** As a test runs: with the context that Spring's test support makes for it, which ends here. */
    private static void in(Class<?> test, Consumer<ApplicationContext> check) {
        TestContext context = new TestContextManager(test).getTestContext();
        try {
            check.accept(context.getApplicationContext());
        } finally {
            context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LeanAutoConfigurations.class)
    static class App {}

    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = APPLICATION)
    static class Plain {}

    @TestPropertySource(properties = "barrel.p2p.bind-address=0.0.0.0")
    static class OnAllInterfaces extends Plain {}

    @Import(Jobs.class)
    static class WithJobs extends Plain {}

    @TestPropertySource(properties = "barrel.p2p.schedule.enabled=false")
    static class WithJobsOff extends WithJobs {}

    static class Jobs {

        @P2pScheduled(name = "invoices", fixedRate = "1h")
        void sendInvoices() {}

        @P2pScheduled(name = "unused", cron = "-")
        void unused() {}

        @ReminderListener("trial-ends")
        void endTrial() {}
    }

    @SpringBootTest(
            classes = {App.class, Embedded.class},
            webEnvironment = WebEnvironment.NONE,
            properties = APPLICATION)
    @ActiveProfiles("database")
    static class WithDatabase {}

    @Import(Contacts.class)
    static class WithDatabaseAndDetails extends WithDatabase {}

    @TestPropertySource(properties = "barrel.p2p.contact-nodes=")
    static class WithOtherContext extends WithDatabase {}

    @TestPropertySource(properties = "barrel.p2p.contact-nodes=127.0.0.1:1")
    static class WithDatabaseAndSeed extends WithDatabase {}

    @TestPropertySource(properties = "barrel.p2p.cluster-name=mine")
    static class WithClusterName extends WithDatabase {}

    static class Embedded {

        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource(TestDatabase.H2.newDatabase());
        }
    }

    @SpringBootTest(
            classes = App.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {APPLICATION, "barrel.p2p.contact-nodes[0]=127.0.0.1:3"})
    @TestPropertySource(
            properties = {"barrel.p2p.dataDir=target/of-the-test", "barrel.p2p.discovery.static.contacts=127.0.0.1:8"})
    static class WithProperties {}

    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = APPLICATION)
    static class WithDynamicProperties {

        @DynamicPropertySource
        static void contacts(DynamicPropertyRegistry properties) {
            properties.add("barrel.p2p.contact-nodes", () -> List.of("127.0.0.1:4", "127.0.0.1:5"));
        }
    }

    @SpringBootTest(
            classes = App.class,
            webEnvironment = WebEnvironment.NONE,
            properties = APPLICATION,
            args = "--barrel.p2p.contact-nodes=127.0.0.1:6")
    static class WithArguments {}

    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = APPLICATION)
    @ActiveProfiles("withpeers")
    static class WithFile {}

    @SpringBootTest(
            classes = {App.class, Contacts.class},
            webEnvironment = WebEnvironment.NONE,
            properties = APPLICATION)
    static class WithConnectionDetails {}

    @TestConfiguration(proxyBeanMethods = false)
    static class Contacts {

        @Bean
        P2pConnectionDetails cluster() {
            return () -> List.of("127.0.0.1:7");
        }
    }

    @SpringBootTest(
            classes = App.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {APPLICATION, "barrel.p2p.enabled=false"})
    static class WithoutNode {}
}
