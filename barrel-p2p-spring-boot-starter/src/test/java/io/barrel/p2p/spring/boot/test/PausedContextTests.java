package io.barrel.p2p.spring.boot.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** Test classes take turns with two cached contexts, and Spring pauses the one that is not in use. */
@Tag("long")
@Tag("extended")
class PausedContextTests {

    private final TestContextManager first = new TestContextManager(First.class);
    private final TestContextManager second = new TestContextManager(Second.class);

    @AfterEach
    void closeContexts() {
        first.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        second.getTestContext().markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
    }

    @Test
    void pausedContextDoesNothingAndWorksWithItsDataWhenResumed() throws Exception {
        ApplicationContext one = first.getTestContext().getApplicationContext();
        assertThatAllWorks(one, "before");
        assertThat(flags(one).put("beta", true)).succeedsWithin(AWAIT_TIMEOUT);
        first.afterTestClass();

        ApplicationContext other = second.getTestContext().getApplicationContext();
        calls(one).clear();
        assertThatAllWorks(other, "meanwhile");
        assertThat(calls(one)).isEmpty();
        second.afterTestClass();

        assertThat(first.getTestContext().getApplicationContext()).isSameAs(one);
        calls(other).clear();
        assertThatAllWorks(one, "after");
        assertThat(calls(other)).isEmpty();
        assertThat(flags(one).get("beta")).hasValue(true);
    }

    /** Waits for two ticks of the job, so that a job of the other context would have run too. */
    private static void assertThatAllWorks(ApplicationContext context, String id) {
        List<String> calls = calls(context);
        calls.clear();
        context.getBean(P2pTemplate.class).publish("news", "listener");
        context.getBean(P2pReminders.class).schedule("due", id, Reminder.in(Duration.ZERO), "reminder");

        assertThat(context.getBean(P2pClients.class).client(Echo.class, "echo").echo(id))
                .isEqualTo(id);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(calls)
                        .containsOnlyOnce("listener", "reminder")
                        .contains("leader")
                        .filteredOn("job"::equals)
                        .hasSizeGreaterThan(1));
    }

    private static List<String> calls(ApplicationContext context) {
        return context.getBean(Worker.class).calls();
    }

    private static ReplicatedMap<String, Boolean> flags(ApplicationContext context) {
        return context.getBean(P2pMaps.class).map("flags", String.class, Boolean.class);
    }

    interface Echo {
        String echo(String text);
    }

    @P2pService("echo")
    static class Worker implements Echo {

        private final List<String> calls = new CopyOnWriteArrayList<>();

        List<String> calls() {
            return calls;
        }

        @Override
        public String echo(String text) {
            return text;
        }

        @P2pScheduled(name = "job", fixedRate = "1s")
        void run() {
            calls.add("job");
        }

        @Scheduled(fixedDelay = 200)
        @LeaderOnly("lead")
        void lead() {
            calls.add("leader");
        }

        @P2pListener(topic = "news")
        void listen(String call) {
            calls.add(call);
        }

        @ReminderListener("due")
        void remind(String call) {
            calls.add(call);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @Import({LeanAutoConfigurations.class, Worker.class})
    static class App {}

    @SpringBootTest(classes = App.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
    static class First {}

    @TestPropertySource(properties = "context=second")
    static class Second extends First {}
}
