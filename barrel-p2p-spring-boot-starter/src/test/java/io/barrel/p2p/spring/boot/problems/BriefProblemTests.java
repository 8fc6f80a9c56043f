package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A problem is logged when it begins, also if no poll of the checks would see it. */
@Tag("long")
class BriefProblemTests {

    /** Far less than the time between two polls. */
    private static final Duration MOMENT = Duration.ofMillis(300);

    private final Holidays holidays = new Holidays();
    private VirtualCluster cluster;

    private static final class Holidays implements Recurrence {

        volatile boolean broken;
        volatile boolean hasFailed;

        @Override
        public String text() {
            return "holidays:all";
        }

        @Override
        public Instant after(Instant time) {
            if (broken) {
                hasFailed = true;
                throw new IllegalStateException("no calendar");
            }
            return time.plusSeconds(1);
        }
    }

    @BeforeEach
    void createCluster(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    /** Ends a second after a poll of nodes that have just started. */
    private void settle() {
        cluster.advance(Duration.ofSeconds(31));
    }

    private List<String> sourcesOf(String text) {
        return cluster.log.alarms().stream()
                .filter(line -> line.text().contains(text))
                .map(LogCapture.Line::source)
                .toList();
    }

    @Test
    void electionOfAnotherApplication() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b", "spring.application.name=billing");
        a.node().leaders().campaign("cleanup");
        settle();

        Candidacy brief = b.node().leaders().campaign("cleanup");
        cluster.advance(MOMENT);
        brief.close();
        settle();

        assertThat(sourcesOf("name_conflict:cleanup")).hasSize(2).doesNotHaveDuplicates();
        assertThat(a.problems()).isEmpty();
        assertThat(b.problems()).isEmpty();
    }

    @Test
    void candidateWithoutALease() {
        VirtualDatabase database = cluster.newDatabase();
        Instance a = cluster.add("a").database(database).start();
        Instance b = cluster.add("b").database(database).start();
        a.node()
                .leaders()
                .campaign(
                        "rollup",
                        CandidacyOptions.builder()
                                .guarantee(Guarantee.EXCLUSIVE)
                                .build());
        settle();

        Candidacy brief = b.node().leaders().campaign("rollup");
        cluster.advance(MOMENT);
        brief.close();
        settle();

        assertThat(sourcesOf("guarantee_weakened:leader:rollup")).hasSize(1);
    }

    @Test
    void recurrenceOfAJobThatFailsBeforeAStop() {
        Instance a = cluster.start("a");
        settle();

        holidays.broken = true;
        a.node().schedules().schedule("print", holidays, run -> {});
        cluster.await("the recurrence has failed", () -> holidays.hasFailed);
        a.stop();

        assertThat(sourcesOf("job_failing:print")).hasSize(1);
    }

    @Test
    void recurrenceOfAReminderThatFailsBeforeAStop() {
        Instance a = cluster.start("a");
        a.node().reminders().recurrences("holidays", text -> holidays);
        a.node().reminders().handle("letters", run -> {});
        settle();

        cluster.join(a.node().reminders().schedule("letters", "alice", Reminder.every(holidays)));
        holidays.broken = true;
        cluster.await("the recurrence has failed", () -> holidays.hasFailed);
        a.stop();

        assertThat(sourcesOf("data_unreadable:topic:letters")).hasSize(1);
    }
}
