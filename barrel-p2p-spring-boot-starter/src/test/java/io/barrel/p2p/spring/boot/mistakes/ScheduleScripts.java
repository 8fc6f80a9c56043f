package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Has jobs, reminder listeners and their recurrences called. */
final class ScheduleScripts {

    private ScheduleScripts() {}

    static void job(Trial trial) {
        Supplier<JobRun> first = runJob(trial);
        trial.awaitFirstCall();
        trial.proceed();
        assertThat(first.get().error().isPresent())
                .as("the first run has failed")
                .isEqualTo(trial.mistake.isThrown() || trial.mistake == Mistake.RESTORED_INTERRUPT);
        trial.awaitReport(Shop.STOCKTAKING);
        assertThat(runJob(trial).get().error()).as("the next run").isEmpty();
    }

    /** Begins a run, and returns what waits for its end. */
    private static Supplier<JobRun> runJob(Trial trial) {
        Schedules schedules = trial.node().schedules();
        Callable<Optional<JobRun>> lastRun = () -> lastRun(schedules);
        Optional<JobRun> before = lastRun(schedules);
        trial.pair.awaitSuccess("the request of a run", schedules.runNow(Shop.STOCKTAKING));
        return () -> trial.pair
                .await("the run ends")
                .until(lastRun, run -> !run.equals(before))
                .orElseThrow();
    }

    private static Optional<JobRun> lastRun(Schedules schedules) {
        return schedules.jobs().stream()
                .filter(job -> job.name().equals(Shop.STOCKTAKING))
                .findFirst()
                .flatMap(JobStatus::lastRun);
    }

    static void reminderListener(Trial trial) {
        trial.pair.awaitSuccess("the first reminder", remind(trial, Shop.MAILS, trial.name + "-first"));
        trial.awaitFirstCall();
        trial.pair.awaitSuccess("the next reminder", remind(trial, Shop.MAILS, trial.name + "-next"));
        trial.proceed();
        trial.awaitReport(trial.name);
        Reminders reminders = trial.node().reminders();
        trial.pair
                .await("both reminders are done, the first by a retry")
                .until(() -> Stream.of("-first", "-next")
                        .map(name ->
                                reminders.find(Shop.MAILS, trial.name + name).flatMap(ReminderStatus::lastRun))
                        .allMatch(run ->
                                run.filter(last -> last.error().isEmpty()).isPresent()));
    }

    static CompletionStage<Void> remind(Trial trial, String topic, String name) {
        P2pReminders reminders = trial.pair.host.context.getBean(P2pReminders.class);
        return reminders.schedule(topic, name, Reminder.in(Duration.ZERO), name);
    }

    static void recurrenceOfJob(Trial trial) {
        AtomicBoolean ran = new AtomicBoolean();
        Schedules schedules = trial.node().schedules();
        Supplier<ScheduledJob> declare =
                () -> schedules.schedule(trial.name, new EverySecond(trial), occurrence -> ran.set(true));
        ScheduledJob job = declare.get();
        trial.atEnd(job::close);
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(trial.name);
        if (trial.mistake.isThrown()) {
            // The node itself asks a recurrence that has failed only after a minute.
            job.close();
            trial.atEnd(declare.get()::close);
        }
        trial.pair.await("the job runs").untilTrue(ran);
    }

    static void recurrenceOfReminder(Trial trial) {
        Set<String> fired = ConcurrentHashMap.newKeySet();
        Recurrence recurrence = new EverySecond(trial);
        Reminders reminders = trial.node().reminders();
        reminders.recurrences(trial.name, text -> recurrence);
        trial.atEnd(reminders.handle(trial.name, occurrence -> fired.add(occurrence.job()))::close);
        trial.pair.awaitSuccess(
                "the first reminder", reminders.schedule(trial.name, "first", Reminder.every(recurrence)));
        trial.awaitFirstCall();
        trial.proceed();
        trial.awaitReport(trial.name);
        // The first one is asked again only after a minute.
        trial.pair.awaitSuccess(
                "the next reminder", reminders.schedule(trial.name, "next", Reminder.every(recurrence)));
        trial.pair.await("the next reminder fires").until(() -> fired.contains("next"));
        for (String name : List.of("first", "next")) {
            trial.pair.awaitSuccess("a cancellation", reminders.cancel(trial.name, name));
        }
    }

    private record EverySecond(Trial trial) implements Recurrence {

        @Override
        public String text() {
            return trial.name + ":second";
        }

        @Override
        public Instant after(Instant time) {
            if (!trial.isOnScriptThread()) {
                trial.call();
            }
            return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        }
    }
}
