package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Does what docs/guide/05-scheduled-jobs.md says, with the class that it shows. */
@Tag("long")
@Tag("extended")
class SchedulesPageTests {

    @Test
    void typeIsTheOneThatIsCompiledHere() throws IOException {
        assertThat(Page.source("Billing"))
                .endsWith(Page.of("guide/05-scheduled-jobs.md").blocks("java").get(0));
    }

    @Test
    void eachRunTakesPlaceOnOneNodeAndContinuesWithoutIt(@TempDir Path directory) {
        try (NodeApplication one = run(directory.resolve("one"));
                NodeApplication other = run(directory.resolve("other"), "barrel.p2p.contact-nodes=" + one.contact())) {
            Schedules schedules = other.context.getBean(Schedules.class);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> done(one).size() + done(other).size() > 2);
            assertThat(schedules.jobs()).extracting(JobStatus::name).containsExactly("invoices", "payments");
            assertThat(schedules.jobs()).extracting(JobStatus::recurrence).contains("cron:0 0 2 * * * Europe/Berlin");

            Set<String> stopped = done(one);
            one.context.close();
            int before = done(other).size();
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> done(other).size() > before + 1);
            assertThat(done(other)).noneMatch(stopped::contains);
        }
    }

    private static Set<String> done(NodeApplication node) {
        return node.context.getBean(Ledger.class).collected;
    }

    private static NodeApplication run(Path data, String... properties) {
        String[] all = List.of(properties).toArray(new String[properties.length + 1]);
        all[properties.length] = "billing.rate=1s";
        return NodeApplication.start(WebApplicationType.NONE, List.of(Billing.class, Ledger.class), data, all);
    }

    static class Ledger implements Billing.Accounts {

        final Set<String> collected = ConcurrentHashMap.newKeySet();

        @Override
        public void sendInvoices() {}

        @Override
        public void collectPayments(String idempotencyKey) {
            collected.add(idempotencyKey);
        }
    }
}
