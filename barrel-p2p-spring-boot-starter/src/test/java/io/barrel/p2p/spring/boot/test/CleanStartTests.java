package io.barrel.p2p.spring.boot.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** What a test with {@link P2pCleanStart} finds of the one before it. */
@Tag("long")
@Tag("extended")
class CleanStartTests {

    private static final String URL = TestDatabase.H2.newDatabase();
    private static final List<String> TABLES = List.of("p2p_node", "p2p_entry", "p2p_outbox", "p2p_run", "p2p_lease");

    private final List<TestContextManager> opened = new ArrayList<>();
    private final Reminder due = Reminder.at(Instant.now());

    @AfterEach
    void closeContexts() {
        opened.forEach(manager -> manager.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, WithDatabase.class, WithKit.class, InVirtualTime.class})
    void eachTestStartsEmptyAndItsOwnRemindersFire(Class<?> test) throws Exception {
        for (int round = 0; round < 3; round++) {
            ApplicationContext context = begin(test);
            assertEmpty(context);
            leaveState(context);
        }
    }

    @Test
    void testsMayTruncateTheTablesAndOtherClustersKeepTheirRows() throws Exception {
        ApplicationContext context = begin(WithDatabase.class);
        JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
        leaveState(context);
        TABLES.forEach(table -> jdbc.execute("truncate table " + table));
        jdbc.update("insert into p2p_node values ('orders', 'a@h', '127.0.0.1:1', 0, 0)");

        assertEmpty(begin(WithDatabase.class));
        assertThat(jdbc.queryForList("select cluster_name from p2p_node", String.class))
                .contains("orders");

        TABLES.forEach(table -> jdbc.execute("truncate table " + table));
        leaveState(context);
        assertEmpty(begin(WithDatabase.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherContextOfTheSameClusterBringsNothingBack(boolean paused) throws Exception {
        TestContextManager manager = new TestContextManager(Shared.class);
        opened.add(manager);
        ApplicationContext other = manager.getTestContext().getApplicationContext();
        leaveState(other);
        if (paused) {
            manager.afterTestClass();
        }

        assertEmpty(begin(AlsoShared.class));

        BarrelP2p resumed = manager.getTestContext().getApplicationContext().getBean(BarrelP2p.class);
        assertThat(resumed.synchronization().await(AWAIT_TIMEOUT)).isTrue();
        assertEmpty(other);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithDirectory.class, WithSeed.class, WithClusterName.class})
    void nodeThatIsNotIsolatedIsRefusedAndKeepsItsEntries(Class<?> test) {
        ApplicationContext context =
                new TestContextManager(test).getTestContext().getApplicationContext();
        finish(context, flags(context).put("kept", "1"));

        assertThatIllegalStateException().isThrownBy(() -> begin(test)).withMessageContaining("isolated");

        // The map cannot be read while a seed node is silent.
        assertThat(context.getBean(BarrelP2p.class).maps().maps())
                .anyMatch(map -> map.name().equals("flags") && map.entries() == 1);
    }

    @Test
    void contextWithoutANodeIsLeftAlone() throws Exception {
        assertThat(begin(WithoutNode.class).getBeanNamesForType(BarrelP2p.class))
                .isEmpty();
    }

    /** Does what JUnit does before a test method. */
    private ApplicationContext begin(Class<?> test) throws Exception {
        TestContextManager manager = new TestContextManager(test);
        opened.add(manager);
        manager.beforeTestMethod(test.getDeclaredConstructor().newInstance(), Object.class.getMethod("toString"));
        return manager.getTestContext().getApplicationContext();
    }

    /** The reminder that fires is the same each time, so a record of its earlier run would suppress it. */
    private void leaveState(ApplicationContext context) {
        BarrelP2p node = context.getBean(BarrelP2p.class);
        List<String> fired = context.getBean(Work.class).fired;
        fired.clear();
        finish(context, flags(context).put("payments", "off"));
        finish(context, node.reminders().schedule(Work.TOPIC, "later", Reminder.in(Duration.ofDays(1))));
        boolean virtual = context.getBeanNamesForType(InMemoryCluster.class).length > 0;
        finish(context, node.reminders().schedule(Work.TOPIC, "now", virtual ? Reminder.in(Duration.ZERO) : due));
        until(context, () -> fired.contains("now") && !node.schedules().jobs().isEmpty());
        finish(context, node.schedules().pause("invoices"));
    }

    private static void assertEmpty(ApplicationContext context) {
        BarrelP2p node = context.getBean(BarrelP2p.class);
        assertThat(flags(context).snapshot()).isEmpty();
        assertThat(node.reminders().list(Work.TOPIC)).isEmpty();
        until(context, () -> !node.schedules().jobs().isEmpty());
        assertThat(node.schedules().jobs())
                .allSatisfy(job -> assertThat(job.pausedSince()).isEmpty());
    }

    private static ReplicatedMap<String, String> flags(ApplicationContext context) {
        return context.getBean(BarrelP2p.class).maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void finish(ApplicationContext context, CompletionStage<?> write) {
        until(context, write.toCompletableFuture()::isDone);
        assertThat(write).isCompleted();
    }

    private static void until(ApplicationContext context, BooleanSupplier condition) {
        InMemoryCluster virtual = context.getBeanProvider(InMemoryCluster.class).getIfAvailable();
        if (virtual == null) {
            await().atMost(AWAIT_TIMEOUT).until(condition::getAsBoolean);
        } else {
            virtual.await(condition, AWAIT_TIMEOUT);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LeanAutoConfigurations.class)
    static class App {}

    static class Work {

        static final String TOPIC = "trial-ends";

        final List<String> fired = new CopyOnWriteArrayList<>();

        @P2pScheduled(name = "invoices", fixedRate = "1h")
        void sendInvoices() {}

        @ReminderListener(TOPIC)
        void endTrial(Occurrence occurrence) {
            fired.add(occurrence.job());
        }
    }

    static class WorkOnce extends Work {

        @Override
        @ReminderListener(topic = TOPIC, exactlyOnce = true)
        void endTrial(Occurrence occurrence) {
            super.endTrial(occurrence);
        }
    }

    static class Embedded {

        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource(URL);
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    @SpringBootTest(
            classes = App.class,
            webEnvironment = WebEnvironment.NONE,
            properties = {
                "spring.config.additional-location=file:src/test/application/",
                "barrel.p2p.bind-address=127.0.0.1"
            })
    @P2pCleanStart
    static class Base {}

    @Import(Work.class)
    static class Plain extends Base {}

    @P2pTest
    static class WithKit extends Plain {}

    @P2pTest(virtualTime = true)
    static class InVirtualTime extends Plain {}

    @Import({Embedded.class, WorkOnce.class})
    @ActiveProfiles("database")
    static class WithDatabase extends Base {}

    @TestPropertySource(properties = "barrel.p2p.jdbc.enabled=true")
    static class Shared extends WithDatabase {}

    @TestPropertySource(properties = "shop.other=true")
    static class AlsoShared extends Shared {}

    @TestPropertySource(properties = "barrel.p2p.data-dir=target/of-a-clean-test")
    static class WithDirectory extends Base {}

    @TestPropertySource(properties = "barrel.p2p.contact-nodes=127.0.0.1:1")
    static class WithSeed extends Base {}

    @Import(Embedded.class)
    @ActiveProfiles("database")
    @TestPropertySource(properties = "barrel.p2p.cluster-name=mine")
    static class WithClusterName extends Base {}

    @TestPropertySource(properties = "barrel.p2p.enabled=false")
    static class WithoutNode extends Base {}
}
