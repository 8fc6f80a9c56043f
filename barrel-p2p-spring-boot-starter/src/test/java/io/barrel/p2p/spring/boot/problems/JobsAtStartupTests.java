package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;

/** What an application does with its jobs while it starts. */
@Tag("long")
class JobsAtStartupTests {

    private static final Duration WHILE = Duration.ofSeconds(30);

    @AutoClose
    private final VirtualCluster cluster;

    JobsAtStartupTests(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    enum Hook {
        BEAN_CREATION,
        RUNNER,
        READY_EVENT
    }

    private Instance add(Hook hook, Consumer<ApplicationContext> action) {
        return cluster.add("a").sources(Work.class).beans(context -> {
            switch (hook) {
                case BEAN_CREATION -> context.registerBean(InitializingBean.class, () -> () -> action.accept(context));
                case RUNNER -> context.registerBean(ApplicationRunner.class, () -> args -> action.accept(context));
                case READY_EVENT ->
                    context.addApplicationListener(event -> {
                        if (event instanceof ApplicationReadyEvent) {
                            action.accept(context);
                        }
                    });
            }
        });
    }

    private static Schedules jobs(ApplicationContext context) {
        return context.getBean(Schedules.class);
    }

    @ParameterizedTest
    @CsvSource({
        "BEAN_CREATION, false, false",
        "BEAN_CREATION, true, true",
        "RUNNER, false, false",
        "RUNNER, false, true",
        "RUNNER, true, false",
        "READY_EVENT, true, true"
    })
    void pauseComesBeforeTheFirstRun(Hook hook, boolean withDatabase, boolean withPeer) {
        Instance peer = cluster.add("peer");
        Instance a = add(hook, context -> {
            cluster.advance(Duration.ofMillis(1_500));
            cluster.join(jobs(context).pause("poll"));
        });
        if (withDatabase) {
            VirtualDatabase database = cluster.newDatabase();
            peer.database(database);
            a.database(database);
        }
        if (withPeer) {
            peer.start();
        }

        a.start();
        cluster.advance(WHILE);

        assertThat(a.bean(Work.class).polls).hasValue(0);
        cluster.join((withPeer ? peer : a).node().schedules().resume("poll"));
        cluster.advance(WHILE);
        assertThat(a.bean(Work.class).polls).hasPositiveValue();
    }

    @Test
    void runnerSeesItsJobsAndGetsTheRunThatItAsksFor() {
        Instance a = add(Hook.RUNNER, context -> {
            assertThat(jobs(context).jobs())
                    .allMatch(job -> job.next().isPresent())
                    .extracting(JobStatus::name)
                    .containsExactly("poll", "report");
            assertThat(context.getBean(EndpointOperations.class)
                            .call(OperationType.READ, "schedules", "report", Map.of(), false))
                    .isNotNull();
            cluster.join(jobs(context).runNow("report"));
            cluster.advance(Duration.ofMillis(1_500));
            assertThat(context.getBean(Work.class).reports).hasValue(1);
        });

        a.start();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(a.bean(Work.class).polls).hasValue(1);
    }

    @Test
    void runnerThatDoesNotEndHoldsTheJobsBackOnlyBriefly() {
        add(Hook.RUNNER, context -> {
                    cluster.advance(Duration.ofSeconds(3));
                    assertThat(context.getBean(Work.class).polls).hasValue(1);
                })
                .start();
    }

    @Test
    void operationFromBeforeTheStartThatIsRefusedIsLogged() {
        add(Hook.BEAN_CREATION, context -> cluster.join(jobs(context).pause("pol")))
                .start();
        cluster.advance(WHILE);

        assertThat(cluster.log.alarms())
                .anyMatch(line -> line.text().contains("Cannot pause the job pol: the cluster has no such job"));
    }

    static class Work {

        final AtomicInteger polls = new AtomicInteger();
        final AtomicInteger reports = new AtomicInteger();

        @P2pScheduled(name = "poll", fixedDelay = "10s")
        void poll() {
            polls.incrementAndGet();
        }

        @P2pScheduled(name = "report", fixedRate = "3650d")
        void report() {
            reports.incrementAndGet();
        }
    }
}
