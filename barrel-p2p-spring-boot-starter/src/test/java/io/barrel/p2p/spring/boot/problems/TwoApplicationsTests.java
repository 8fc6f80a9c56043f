package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;

/** Of two applications that use one name, the later takes none of that work and stays unready. */
@Tag("long")
class TwoApplicationsTests {

    private static final String OWN_SCOPE = "barrel.p2p.scope=application";
    private static final Duration SETTLED = Duration.ofSeconds(20);

    /** The instance of each run. */
    private final List<String> ran = new CopyOnWriteArrayList<>();

    private VirtualCluster cluster;

    @BeforeEach
    void createCluster(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void laterApplicationRunsNoTickAndIsUnreadyUntilTheEarlierHasGone(int seconds) {
        Instance orders = withJob("orders", "orders", 1).start();
        Instance billing = withJob("billing", "billing", seconds).start();
        assertThat(isReady(billing)).isFalse();
        cluster.advance(SETTLED);

        assertThat(ran).containsOnly("orders").hasSizeGreaterThan(15);
        assertThat(isReady(orders)).isTrue();
        assertThat(reasons(orders)).isEmpty();
        assertThat(reasons(billing))
                .singleElement()
                .asString()
                .contains("NAME_CONFLICT", "orders", "invoices", OWN_SCOPE, "barrel.p2p.problems.acknowledged");

        orders.crash();
        cluster.advance(Duration.ofMinutes(4));
        assertThat(ran).containsOnly("orders");
        cluster.advance(Duration.ofMinutes(1));
        cluster.await("billing runs its job", () -> ran.contains("billing"));
        await().until(() -> isReady(billing));
    }

    @Test
    void laterListenerGetsNoReminderAndIsUnready() {
        Instance orders = withListener("orders", "orders").start(OWN_SCOPE);
        Instance billing = withListener("billing", "billing").start(OWN_SCOPE);
        Instance sender = cluster.start("mail", "spring.application.name=mail", OWN_SCOPE);

        schedule(sender, 40);

        assertThat(ran).hasSize(40).containsOnly("orders");
        assertThat(List.of(orders, billing, sender)).map(this::isReady).containsExactly(true, false, true);
        assertThat(reasons(billing)).singleElement().asString().contains("orders", "expiry", "its own topic");
        assertThat(List.of(orders, billing))
                .allSatisfy(each -> assertThat(each.problems()).asString().contains("name_conflict", "expiry"));
    }

    @ParameterizedTest
    @CsvSource({"shop, shop, billing", "orders, , billing", ", , billing", "orders, eu-west, orders"})
    void listenersShareATopicUnlessBothScopeAndApplicationDiffer(String first, String second, String application) {
        Instance orders = withListener("a", "orders").start("barrel.p2p.scope" + (first == null ? "" : "=" + first));
        Instance other =
                withListener("b", application).start("barrel.p2p.scope" + (second == null ? "" : "=" + second));
        cluster.advance(SETTLED);

        schedule(orders, 40);

        assertThat(isReady(other)).isTrue();
        assertThat(ran).hasSize(40).contains("a", "b");
        assertThat(other.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"name_conflict", "name_conflict:expiry"})
    void applicationThatHasAcknowledgedTheConflictShares(String acknowledgement) {
        Instance orders = withListener("orders", "orders").start(OWN_SCOPE);
        Instance billing = withListener("billing", "billing")
                .start(OWN_SCOPE, "barrel.p2p.problems.acknowledged=" + acknowledgement);
        cluster.advance(SETTLED);

        schedule(orders, 40);

        assertThat(isReady(billing)).isTrue();
        assertThat(ran).hasSize(40).contains("orders", "billing");
    }

    @Test
    void earlierApplicationKeepsTheNameThroughARollingUpdate() {
        Instance old = withJob("old", "orders", 1).start();
        Instance billing = withJob("billing", "billing", 1).start();
        cluster.advance(SETTLED);

        Instance successor = withJob("new", "orders", 2).start();
        assertThat(isReady(successor)).isTrue();
        old.stop();
        cluster.advance(SETTLED);

        assertThat(ran).containsOnly("old", "new");
        assertThat(reasons(billing)).asString().contains("NAME_CONFLICT");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void earlierApplicationKeepsTheTopicThroughARestart(boolean crashes) {
        Instance orders = withListener("orders", "orders").start(OWN_SCOPE);
        Instance billing = withListener("billing", "billing").start(OWN_SCOPE);
        cluster.advance(SETTLED);

        if (crashes) {
            orders.crash();
        } else {
            orders.stop();
        }
        cluster.advance(SETTLED);
        Instance successor = withListener("successor", "orders").start(OWN_SCOPE);
        cluster.advance(Duration.ofMinutes(6));
        schedule(successor, 40);

        assertThat(ran).hasSize(40).containsOnly("successor");
        await().until(() -> isReady(successor));
        assertThat(isReady(billing)).isFalse();
    }

    @Test
    void nameOfAnApplicationThatHasLeftOrHadNoNameIsFree() {
        Instance nameless = withJob("nameless", "", 1).start();
        Instance orders = withJob("orders", "orders", 1).start();
        assertThat(isReady(orders)).isTrue();
        orders.stop();

        assertThat(isReady(withJob("billing", "billing", 1).start())).isTrue();
        assertThat(isReady(nameless)).isTrue();
    }

    @Test
    void readyNodeStaysReadyAndLeavesTheJobToTheApplicationThatHasIt() {
        Instance older = cluster.start("billing", "spring.application.name=billing");
        older.node().leaders().campaign("feed");
        withJob("orders", "orders", 1).start();
        cluster.advance(Duration.ofSeconds(5));

        older.node().schedules().schedule("invoices", Recurrence.every(Duration.ofSeconds(2)), run -> ran.add("late"));
        ran.clear();
        cluster.advance(SETTLED);

        assertThat(ran).containsOnly("orders").hasSizeGreaterThan(15);
        assertThat(isReady(older)).isTrue();
        assertThat(reasons(older)).isEmpty();
    }

    private Instance withJob(String name, String application, int seconds) {
        return add(
                name,
                application,
                context -> context.getBean(Schedules.class)
                        .schedule("invoices", Recurrence.every(Duration.ofSeconds(seconds)), run -> ran.add(name)));
    }

    private Instance withListener(String name, String application) {
        return add(
                name,
                application,
                context -> context.getBean(Reminders.class).handle("expiry", reminder -> ran.add(name)));
    }

    private Instance add(String name, String application, Function<ApplicationContext, Object> work) {
        return cluster.add(name)
                .set("spring.application.name=" + application)
                .beans(context -> context.registerBean("work", Work.class, () -> new Work(work.apply(context))));
    }

    record Work(Object registration) {}

    private void schedule(Instance sender, int count) {
        for (int i = 0; i < count; i++) {
            cluster.join(sender.node().reminders().schedule("expiry", "row-" + i, Reminder.in(Duration.ofSeconds(5))));
        }
        cluster.advance(SETTLED);
    }

    private boolean isReady(Instance instance) {
        return instance.bean(ApplicationAvailability.class).getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    }

    private static List<UnreadyReason> reasons(Instance instance) {
        return instance.bean(NodeReadiness.class).reasons();
    }
}
