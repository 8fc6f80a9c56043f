package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.schedule.Cron;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The problems of jobs, reminders, elections and shards. */
class WorkProblemTests extends ProblemRows {

    private static final Recurrence DAILY = Recurrence.every(Duration.ofDays(1));

    private boolean broken = true;

    private void work() {
        if (broken) {
            throw new IllegalStateException("out of paper");
        }
    }

    @Row(ProblemCode.JOB_FAILING)
    void jobThrows() {
        Instance a = cluster.start("a");
        Schedules jobs = a.node().schedules();
        jobs.schedule("print", DAILY, JobOptions.builder().attempts(1).build(), run -> work());
        absentOn(a);

        cluster.join(jobs.runNow("print"));

        assertThat(begins("error", "print")).contains("out of paper");
        endsAfter("fix the cause, then run the job now", () -> {
            broken = false;
            cluster.join(jobs.runNow("print"));
        });
    }

    @Row(ProblemCode.JOB_FAILING)
    void jobHasOneProblemAtMostAndNoneWhileItIsPaused() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        Schedules jobs = a.node().schedules();
        b.node()
                .schedules()
                .schedule("print", DAILY, JobOptions.builder().attempts(1).build(), run -> work());
        absentOn(a);
        cluster.join(jobs.runNow("print"));
        begins("error", "print");

        endsAfter("fix the cause", () -> cluster.join(jobs.pause("print")));
        b.stop();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(a.problems()).isEmpty();

        cluster.join(jobs.resume("print"));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(a.problems()).singleElement().asString().contains("job_unattended");
    }

    @Row(ProblemCode.JOB_UNATTENDED)
    void onlyNodeWithTheJobStops() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        b.node().schedules().schedule("print", Recurrence.every(Duration.ofSeconds(5)), run -> {});
        absentOn(a);

        b.stop();

        begins("warning", "print");
        endsAfter("Start a node that has it", () -> b.start().node().schedules().schedule("print", DAILY, run -> {}));
    }

    @Row(ProblemCode.JOB_CONFLICT)
    void nodesDefineAJobInDifferentZones() {
        Recurrence utc = Cron.of("0 0 2 * * *", ZoneId.of("UTC"));
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        a.node().schedules().schedule("print", utc, run -> {});
        absentOn(a);

        b.node().schedules().schedule("print", Cron.of("0 0 2 * * *", ZoneId.of("Asia/Tokyo")), run -> {});

        assertThat(begins("warning", "print")).contains("* UTC", "b@test", "* Asia/Tokyo");
        endsAfter("a fixed time zone", () -> b.start().node().schedules().schedule("print", utc, run -> {}));
    }

    @Row(ProblemCode.JOB_CONFLICT)
    void rolloutOfOtherAttemptsIsSlowAndThenStuck() {
        List<Instance> all =
                Stream.of("a", "b", "c", "d").map(name -> cluster.start(name)).toList();
        all.forEach(old -> old.node().schedules().schedule("print", DAILY, run -> {}));
        JobOptions once = JobOptions.builder().attempts(1).build();

        for (Instance next : all.subList(1, 4)) {
            next.start().node().schedules().schedule("print", DAILY, once, run -> {});
            cluster.advance(Duration.ofMinutes(4));
            absentOn(all.get(0));
        }

        assertThat(begins("warning", "print")).contains("attempts 10", "2 other nodes", "attempts 1)");
        endsAfter("finish the rollout", () -> all.subList(1, 4).forEach(Instance::stop));
    }

    @Row(ProblemCode.JOB_OVERRUNNING)
    void runHangs() throws InterruptedException {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        CountDownLatch entered = new CountDownLatch(1);
        Instance a = cluster.add("a").jobThreads(thread).start();
        Schedules jobs = a.node().schedules();
        absentOn(a);

        jobs.schedule("print", Recurrence.every(Duration.ofSeconds(5)), run -> {
            entered.countDown();
            new CountDownLatch(1).await();
        });
        cluster.advance(Duration.ofSeconds(10));
        assertThat(entered.await(1, TimeUnit.MINUTES)).isTrue();

        begins("warning", "print");
        endsAfter("Interrupt the run", () -> {
            // The next run would hang too.
            cluster.join(jobs.pause("print"));
            cluster.join(jobs.interrupt("print"));
            cluster.advance(Duration.ofSeconds(1));
            thread.submit(() -> {}).get(1, TimeUnit.MINUTES);
        });
    }

    @Row(ProblemCode.ELECTION_WITHOUT_LEADER)
    void tooFewCandidates() {
        CandidacyOptions quorum =
                CandidacyOptions.builder().minimumCandidates(2).build();
        Instance a = cluster.start("a");
        absentOn(a);

        a.node().leaders().campaign("rollup", quorum);
        cluster.advance(Duration.ofSeconds(9));
        assertThat(a.problems()).as("within the grace period").isEmpty();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(a.problems()).hasSize(1);

        begins("error", "rollup");
        endsAfter(
                "fewer candidates than its minimumCandidates",
                () -> cluster.start("b").node().leaders().campaign("rollup", quorum));
    }

    @Row(ProblemCode.LEADERSHIP_LISTENER_FAILED)
    void leadershipListenerThrows() {
        Instance a = cluster.start("a");
        absentOn(a);
        List<Boolean> calls = new CopyOnWriteArrayList<>();

        Candidacy candidacy = a.node().leaders().campaign("feed");
        candidacy.listen(leadership -> {
            calls.add(leadership != null);
            work();
        });

        assertThat(begins("error", "feed")).contains("java.lang.IllegalStateException");
        assertThat(candidacy.leadership()).isPresent();
        assertThat(calls).containsOnlyOnce(true);
        calls.clear();
        endsAfter("make this node resign", () -> {
            cluster.join(candidacy.resign(Duration.ofSeconds(5)));
            cluster.await("the loss is delivered", () -> !calls.isEmpty());
            broken = false;
        });
        assertThat(calls).containsExactly(false, true);
    }

    @Row(ProblemCode.PARTITIONS_WITHOUT_OWNER)
    void shardListenerThrows() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.node()
                .shards()
                .join("printers", ShardOptions.builder().partitions(2).build(), new Shop.OnAcquired(this::work));

        begins("error", "printers");
        endsAfter("fix the cause", () -> broken = false);
    }

    @Row(ProblemCode.REMINDERS_FAILED)
    void handlerThrowsInEveryAttempt() {
        Instance a = cluster.start("a");
        Reminders reminders = a.node().reminders();
        reminders.handle("letters", run -> work());
        absentOn(a);

        cluster.join(reminders.schedule(
                "letters", "alice", Reminder.in(Duration.ZERO).attempts(2)));

        begins("error", "letters");
        endsAfter("fire it again", () -> {
            broken = false;
            cluster.join(reminders.fireNow("letters", "alice"));
        });
    }

    @Row(ProblemCode.REMINDERS_OVERDUE)
    void noNodeHandlesTheTopic() {
        Instance a = cluster.start("a");
        absentOn(a);

        cluster.join(a.node().reminders().schedule("letters", "alice", Reminder.in(Duration.ZERO)));

        begins("warning", "letters");
        endsAfter(
                "Start a node that handles this topic",
                () -> cluster.start("b").node().reminders().handle("letters", run -> {}));
    }

    static class Refunds {

        final Semaphore entered = new Semaphore(0);

        @ReminderListener(topic = "refunds", exactlyOnce = true)
        void refund(String order) throws InterruptedException {
            entered.release();
            new CountDownLatch(1).await();
        }
    }

    @Row(ProblemCode.RUNS_DELAYED)
    void longRunTakesTheLimit() throws InterruptedException {
        String limit = "barrel.p2p.jdbc.exactly-once.max-concurrent-runs";
        Instance a = cluster.add("a")
                .database(cluster.newDatabase())
                .sources(Refunds.class)
                .jobThreads(Executors.newCachedThreadPool())
                .start(limit + "=1");
        absentOn(a);
        refund(a, "first");
        cluster.advance(Duration.ofSeconds(40));
        assertThat(a.bean(Refunds.class).entered.tryAcquire(1, TimeUnit.MINUTES))
                .isTrue();
        assertThat(a.problems()).as("while no run waits").isEmpty();

        refund(a, "second");
        cluster.advance(Duration.ofSeconds(25));
        assertThat(a.problems()).as("after a short wait").isEmpty();

        begins("warning", null);
        endsAfter(limit, () -> {
            a.crash();
            a.jobThreads(Executors.newCachedThreadPool()).start(limit + "=3");
        });
        assertThat(a.bean(Refunds.class).entered.tryAcquire(2, 1, TimeUnit.MINUTES))
                .isTrue();
        a.crash();
    }

    private void refund(Instance instance, String order) {
        cluster.join(instance.bean(P2pReminders.class).schedule("refunds", order, Reminder.in(Duration.ZERO), order));
    }
}
