package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.testsupport.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

/** What an ordinary start, join and stop log are plain sentences. */
@Tag("long")
@Tag("extended")
class PlainLogTests {

    /** A wrong plural, a count of nothing, the name of a constant, and a sentence after a colon. */
    private static final List<String> FLAWS = List.of(
            "(?<![\\w.:-])1 (?!ms)(map )?[a-z]+s\\b",
            "(?<![\\w.:-])0 (?!ms)[a-z]",
            "\\b(?!UDP|QUIC)[A-Z][A-Z_]{2,}\\b",
            ": (The|This|Waiting) ");

    private final List<String> lines = new ArrayList<>();
    private VirtualCluster cluster;
    private LogCapture log;

    @BeforeEach
    void createCluster(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
        log = new LogCapture("io.barrel.p2p");
    }

    @AfterEach
    void closeCluster() {
        log.close();
        cluster.close();
    }

    /** Captures anew, because Spring Boot may have dropped the appender. Asks for the problems while it closes. */
    private void observe(GenericApplicationContext context) {
        log.close();
        lines.addAll(log.messages());
        log = new LogCapture("io.barrel.p2p");
        ApplicationListener<?> probe = event -> {
            if (event instanceof ContextClosedEvent) {
                context.getBean(BarrelP2p.class).problems().current();
            }
        };
        context.addApplicationListener(probe);
    }

    private List<String> logged() {
        List<String> all = new ArrayList<>(lines);
        all.addAll(log.messages());
        return all;
    }

    @ParameterizedTest(name = "database: {0}")
    @ValueSource(booleans = {false, true})
    void nodesStartJoinAndStop(boolean withDatabase) {
        List<Instance> nodes = List.of(cluster.add("a"), cluster.add("b"), cluster.add("c"));
        if (withDatabase) {
            VirtualDatabase database = cluster.newDatabase();
            nodes.forEach(node -> node.database(database));
        }
        Instance a = nodes.get(0).beans(this::observe).start();
        cluster.join(a.map("flags").put("sale", "on"));
        cluster.join(a.node().reminders().schedule("mail", "ada", Reminder.in(Duration.ofDays(1))));
        a.start();
        for (Instance node : nodes.subList(1, 3)) {
            node.beans(this::observe).start();
            cluster.advance(Duration.ofSeconds(15));
        }
        a.stop();
        cluster.join(nodes.get(1).map("flags").remove("sale"));
        cluster.advance(Duration.ofSeconds(5));
        nodes.forEach(Instance::stop);

        assertThat(logged())
                .allSatisfy(line -> FLAWS.forEach(flaw -> assertThat(line).doesNotContainPattern(flaw)))
                .contains("c@test joined: the cluster now has 3 members")
                .anyMatch(line -> line.contains(" 1 map entry and 1 reminder or job"))
                .anyMatch(line -> line.contains(" 1 reminder or job and 1 removal"))
                .noneMatch(line -> line.contains("is not ready"));
    }

    @Test
    void stoppedNodeSaysSoOnce() {
        BarrelP2p node = cluster.add("a").beans(this::observe).start().node();
        cluster.advance(Duration.ofSeconds(1));

        node.stop(Duration.ZERO);
        node.problems().current();

        assertThat(logged()).filteredOn(line -> line.contains("stopped")).containsExactly("a@test stopped");
    }

    @Test
    void runOnTheDiskOfARestartedNodeIsNotOverrunning() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        Instance a = cluster.add("a").jobThreads(thread).start();
        Instance b = cluster.start("b");
        a.node().schedules().schedule("print", Recurrence.every(Duration.ofMinutes(1)), run -> {
            entered.countDown();
            done.await();
        });
        cluster.await(
                "it runs",
                () -> b.node().schedules().jobs().stream()
                        .anyMatch(job -> job.runningOn().isPresent()));
        cluster.advance(Duration.ofSeconds(2));
        entered.await();
        b.stop();
        done.countDown();
        cluster.join(a.node().schedules().pause("print"));
        thread.submit(() -> {}).get();
        cluster.advance(Duration.ofMinutes(3));

        cluster.isolate(b);
        // By the clock, because the start itself may wait for the cluster.
        cluster.after(Duration.ofSeconds(8), cluster.network::heal);
        b.start().node().schedules().schedule("print", Recurrence.every(Duration.ofMinutes(1)), run -> {});
        cluster.advance(Duration.ofSeconds(40));

        assertThat(cluster.log.alarms()).noneMatch(line -> line.text().contains("job_overrunning"));
    }
}
