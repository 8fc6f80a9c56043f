package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.testsupport.LogCapture;
import io.micrometer.common.KeyValues;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import io.micrometer.observation.ObservationHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;

/** The observations of jobs and reminders, in an application with lazy initialization. */
@Tag("long")
@Tag("extended")
class TaskObservationsTests {

    private static final String TIMER = "barrel.p2p.task.execution";
    private static final Reminder ONCE = Reminder.in(Duration.ZERO).attempts(1);

    @TempDir
    private Path data;

    /** Puts an id into the MDC, as a tracer does. */
    static class Tracer implements ObservationHandler<P2pTaskObservationContext> {

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof P2pTaskObservationContext;
        }

        @Override
        public void onScopeOpened(P2pTaskObservationContext context) {
            MDC.put("traceId", UUID.randomUUID().toString());
        }

        @Override
        public void onScopeClosed(P2pTaskObservationContext context) {
            MDC.remove("traceId");
        }
    }

    static class Tasks {

        final Map<String, String> traces = new ConcurrentHashMap<>();

        @P2pScheduled(name = "digest", fixedRate = "1s")
        void collect() {}

        @ReminderListener("mail")
        void send(Occurrence mail) {
            traces.put(mail.job(), MDC.get("traceId"));
            if (mail.job().equals("throws")) {
                MDC.clear();
                throw new IllegalStateException("as it should");
            }
            while (mail.job().equals("hangs") && !Thread.interrupted()) {
                LockSupport.park();
            }
        }
    }

    static class Hanging {

        volatile String trace = "";

        @P2pScheduled(name = "hangs", fixedRate = "1s")
        void hang() {
            trace = MDC.get("traceId");
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
        }
    }

    /** Adds a tag, and throws at the start or the end of the reminders with these names. */
    static class OwnConvention extends DefaultP2pTaskObservationConvention {

        @Override
        public KeyValues getLowCardinalityKeyValues(P2pTaskObservationContext context) {
            if (context.getOccurrence().job().equals(context.isComplete() ? "end" : "start")) {
                throw new IllegalStateException("as it should");
            }
            return super.getLowCardinalityKeyValues(context).and("team", "billing");
        }
    }

    private NodeApplication start(Class<?>... beans) {
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(beans),
                data,
                "spring.main.lazy-initialization=true",
                "barrel.p2p.claim.arrival-timeout=0s",
                "barrel.p2p.schedule.stop-timeout=1s",
                "management.metrics.observations.include-active-long-task-timer=true");
    }

    private static void remind(NodeApplication node, String topic, String name, Reminder reminder) {
        assertThat(node.context.getBean(Reminders.class).schedule(topic, name, reminder))
                .succeedsWithin(LONG_AWAIT_TIMEOUT);
    }

    /** The values of these tags, for each timer. */
    private static Stream<String> timers(NodeApplication node, String... tags) {
        return node.context.getBean(MeterRegistry.class).find(TIMER).timers().stream()
                .map(timer -> String.join(
                        " ", Stream.of(tags).map(timer.getId()::getTag).toList()));
    }

    @Test
    void runsAreTimedByNameAndOutcomeAndTheirFailuresAreLoggedInTheirTraces() {
        try (NodeApplication node = start(Tasks.class, Tracer.class);
                LogCapture log = new LogCapture("io.barrel.p2p.schedule.HandledTopic")) {
            for (String tenant : List.of("acme", "zenith")) {
                node.context
                        .getBean(Schedules.class)
                        .schedule(tenant, Recurrence.every(Duration.ofSeconds(1)), due -> {});
                node.context.getBean(Reminders.class).handle(tenant, due -> {});
                remind(node, tenant, "any", ONCE);
                remind(node, "mail", tenant, ONCE);
            }
            remind(node, "mail", "throws", ONCE);
            remind(node, "mail", "hangs", ONCE.timeout(Duration.ofSeconds(3)));

            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(timers(node, "kind", "name", "code.function", "outcome", "error"))
                            .containsExactlyInAnyOrder(
                                    "job digest collect SUCCESS none",
                                    "job none none SUCCESS none",
                                    "reminder none none SUCCESS none",
                                    "reminder mail send SUCCESS none",
                                    "reminder mail send ERROR IllegalStateException",
                                    "reminder mail send ERROR InterruptedException"));
            assertThat(timers(node, "code.namespace")).containsOnly("none", Tasks.class.getCanonicalName());
            Map<String, String> traces = node.context.getBean(Tasks.class).traces;
            assertThat(log.events())
                    .extracting(line -> line.getMDCPropertyMap().get("traceId"))
                    .containsExactlyInAnyOrder(traces.get("throws"), traces.get("hangs"));
        }
    }

    @Test
    void runThatHangsIsLoggedInItsTrace() {
        try (NodeApplication node = start(Hanging.class, Tracer.class);
                LogCapture log = new LogCapture("io.barrel.p2p.schedule.DeclaredJob")) {
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !log.warnings().isEmpty());

            assertThat(log.events().get(0).getMDCPropertyMap())
                    .containsEntry("traceId", node.context.getBean(Hanging.class).trace);
        }
    }

    @Test
    void conventionBeanReplacesTheDefaultAndCannotFailARun() {
        try (NodeApplication node = start(OwnConvention.class);
                LogCapture log = new LogCapture("io.barrel.p2p.schedule.HandledTopic")) {
            Reminders reminders = node.context.getBean(Reminders.class);
            reminders.handle("mail", due -> {});
            Stream.of("start", "end", "fine").forEach(name -> remind(node, "mail", name, ONCE));

            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(reminders.status("mail").lastRuns())
                            .hasSize(3)
                            .allMatch(run -> run.error().isEmpty()));
            assertThat(timers(node, "team")).containsExactly("billing");
            assertThat(log.warnings()).hasSize(2).allMatch(line -> line.contains("could not be observed"));
        }
    }

    static class BrokenFilter implements ObservationFilter {

        @Override
        public Observation.Context map(Observation.Context context) {
            throw new IllegalStateException("no request");
        }
    }

    @Test
    void observationsThatCannotStopAreBounded() {
        try (NodeApplication node = start(BrokenFilter.class)) {
            AtomicInteger runs = new AtomicInteger();
            node.context
                    .getBean(Reminders.class)
                    .handle("mail", HandlerOptions.builder().concurrency(1).build(), due -> runs.incrementAndGet());
            IntStream.range(0, 110).forEach(i -> remind(node, "mail", "r" + i, ONCE));

            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> runs.get() == 110);
            assertThat(node.context
                            .getBean(MeterRegistry.class)
                            .get(TIMER + ".active")
                            .longTaskTimer()
                            .activeTasks())
                    .isEqualTo(100);
        }
    }
}
