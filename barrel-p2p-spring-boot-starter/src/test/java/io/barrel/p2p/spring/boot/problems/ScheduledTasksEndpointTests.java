package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.autoconfigure.scheduling.ScheduledTasksEndpointAutoConfiguration;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Jobs in {@code /actuator/scheduledtasks}. */
class ScheduledTasksEndpointTests {

    @AutoClose
    private final VirtualCluster cluster;

    private final Instance node;

    ScheduledTasksEndpointTests(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
        node = cluster.add("a")
                .sources(Jobs.class, ScheduledTasksEndpointAutoConfiguration.class)
                .set("management.endpoints.web.exposure.include=scheduledtasks");
    }

    @Test
    void jobsAreListedWithTheirSchedulesAndRuns() {
        // Spring leaves out a next execution that is in the past by the real clock.
        node.host.clockAhead(Duration.between(cluster.now(), Instant.now()));
        node.start();
        cluster.advance(Duration.ofMinutes(2));

        JsonNode tasks = tasks();

        assertThat(tasks.required("cron")).hasSize(1);
        assertThat(tasks.at("/cron/0/runnable/target").asString())
                .isEqualTo(Jobs.class.getName() + ".leap (@P2pScheduled leap-day)");
        assertThat(tasks.at("/cron/0/expression").asString()).isEqualTo("0 0 2 29 2 *");
        assertThat(tasks.at("/cron/0/lastExecution").isNull()).isTrue();
        assertThat(tasks.at("/fixedRate/0/interval").asLong()).isEqualTo(60_000);
        assertThat(tasks.at("/fixedRate/0/lastExecution/status").asString()).isEqualTo("SUCCESS");
        assertThat(tasks.at("/fixedDelay/0/initialDelay").asLong()).isEqualTo(30_000);
        assertThat(tasks.at("/fixedDelay/0/lastExecution/status").asString()).isEqualTo("ERROR");
        assertThat(tasks.at("/fixedDelay/0/nextExecution/time").isString()).isTrue();
    }

    @Test
    void tasksNeitherRunNorCancelTheirJobs() {
        node.start();
        AtomicInteger runs = node.bean(Jobs.class).runs;
        List<ScheduledTask> tasks = node.context().getBeanProvider(ScheduledTaskHolder.class).stream()
                .flatMap(holder -> holder.getScheduledTasks().stream())
                .toList();
        cluster.await("the job has run", () -> runs.get() == 1);

        assertThat(tasks)
                .hasSize(3)
                .allSatisfy(task -> assertThatExceptionOfType(UnsupportedOperationException.class)
                        .isThrownBy(task.getTask().getRunnable()::run));
        tasks.forEach(ScheduledTask::cancel);
        cluster.advance(Duration.ofMinutes(3));

        assertThat(runs).hasValue(4);
        assertThat(node.bean(ScheduledTaskHolder.class)).isInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
    }

    @Test
    void nodeThatRunsNoJobsListsNone() {
        node.start("barrel.p2p.schedule.enabled=false");

        assertThat(tasks().values()).isNotEmpty().allMatch(JsonNode::isEmpty);
    }

    private JsonNode tasks() {
        return new JsonMapper()
                .valueToTree(node.bean(ScheduledTasksEndpoint.class).scheduledTasks());
    }

    @EnableScheduling
    static class Jobs {

        final AtomicInteger runs = new AtomicInteger();

        @P2pScheduled(name = "leap-day", cron = "0 0 2 29 2 *", zone = "Europe/Berlin")
        void leap() {}

        @P2pScheduled(name = "count", fixedRate = "1m")
        void count() {
            runs.incrementAndGet();
        }

        @P2pScheduled(name = "fail", fixedDelay = "1d", initialDelay = "30s", attempts = 1)
        void fail() {
            throw new IllegalStateException("as it should");
        }

        @P2pScheduled(name = "off", cron = "-")
        void off() {}
    }
}
