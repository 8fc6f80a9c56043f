package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.p2p.spring.boot.schedule.TaskAttributes.duration;

import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/**
 * A method with {@link P2pScheduled}.
 *
 * @param name the name of its job
 * @param recurrence the times at which it runs
 * @param target the class and the name of the method, as Spring describes a task
 * @param job calls the method
 */
record ScheduledMethod(
        String name,
        Recurrence recurrence,
        JobOptions options,
        BeanMethod<Occurrence> method,
        String target,
        MethodJob job) {

    private static final String WHEN = "Set either cron and zone, or fixedRate, or fixedDelay.";
    private static final String ZONE =
            "Set the time zone, such as zone = \"Europe/Berlin\" or \"UTC\": nodes may have different" + " defaults.";

    /**
     * Reads the annotation of a method; null if the job is turned off.
     *
     * @throws InvalidMethodException if the method cannot be scheduled like this
     */
    static @Nullable ScheduledMethod of(AnnotatedMethod method, P2pScheduled annotation, String name) {
        requireNoConflictingAnnotation(method);
        Recurrence recurrence = recurrence(method, annotation);
        if (recurrence == null) {
            return null;
        }
        if (annotation.exactlyOnce() && recurrence instanceof FixedDelay) {
            throw method.invalid(
                    "has exactlyOnce and a fixedDelay, whose times differ between the sides of a network partition, so that a second run cannot be recognized",
                    "Use fixedRate or cron, or remove exactlyOnce.");
        }
        JobOptions options = new TaskAttributes(method).options(annotation);
        BeanMethod<Occurrence> bound = bind(method, annotation.exactlyOnce());
        return new ScheduledMethod(
                name,
                recurrence,
                options,
                bound,
                ClassUtils.getQualifiedMethodName(method.method()),
                MethodJob.of(method, bound, annotation.exactlyOnce(), runs -> runs.limitJob(name)));
    }

    private static void requireNoConflictingAnnotation(AnnotatedMethod method) {
        if (AnnotatedElementUtils.hasAnnotation(method.method(), Scheduled.class)) {
            throw method.invalid(
                    "is also @Scheduled, which runs it on every node", "Remove one of the two annotations.");
        }
        if (AnnotatedElementUtils.hasAnnotation(method.method(), LeaderOnly.class)) {
            throw method.invalid(
                    "is also @LeaderOnly, so it would not run if a node other than the leader is chosen for the job",
                    "Remove @LeaderOnly: each run takes place on one node anyway.");
        }
        requireSimple(method);
    }

    /** Checks that the end of the method is the end of the work, and that nothing else is expected of it. */
    static void requireSimple(AnnotatedMethod method) {
        if (method.isAsync()) {
            throw method.invalid(
                    "is also @Async, so the run would count as finished before it is",
                    "Remove @Async: the method is called on a thread that may block.");
        }
        if (method.returnType() != void.class) {
            throw method.invalid(
                    "returns a value that is not used", "Return void, and throw an exception if the run fails.");
        }
    }

    private static @Nullable Recurrence recurrence(AnnotatedMethod method, P2pScheduled annotation) {
        TaskAttributes attributes = new TaskAttributes(method);
        String cron = attributes.text("cron expression", annotation.cron());
        String rate = attributes.text("fixedRate", annotation.fixedRate());
        String delay = attributes.text("fixedDelay", annotation.fixedDelay());
        requireOne(method, cron, rate, delay);
        if (cron.equals(Scheduled.CRON_DISABLED)) {
            return null;
        }
        String zone = attributes.text("zone", annotation.zone());
        if (cron.isEmpty()) {
            String what = rate.isEmpty() ? "fixedDelay" : "fixedRate";
            if (!zone.isEmpty()) {
                throw method.invalid("has a zone, which a " + what + " does not need", "Remove the zone.");
            }
            if (rate.isEmpty()
                    && (annotation.missed() != Missed.ONCE
                            || !annotation.notLaterThan().isEmpty())) {
                throw method.invalid("has a fixedDelay, which misses no runs", "Remove missed and notLaterThan.");
            }
            return attributes.checked(
                    what,
                    rate + delay,
                    "Set a time of at least a second, such as 15m.",
                    () -> rate.isEmpty() ? Recurrence.fixedDelay(duration(delay)) : Recurrence.every(duration(rate)));
        }
        if (zone.isEmpty()) {
            throw method.invalid("has a cron expression without a zone", ZONE);
        }
        ZoneId in = attributes.checked("zone", zone, ZONE, () -> ZoneId.of(zone));
        Recurrence recurrence = attributes.checked(
                "cron expression",
                cron,
                "Write second, minute, hour, day of month, month and day of week, such as 0 0 2 * * *.",
                () -> new CronRecurrence(cron, in));
        if (recurrence.after(Instant.now()) == null) {
            throw method.invalid(
                    "has the cron expression '" + cron + "', which never matches", "Correct the day or the month.");
        }
        return recurrence;
    }

    private static void requireOne(AnnotatedMethod method, String cron, String rate, String delay) {
        List<String> given = new ArrayList<>();
        if (!cron.isEmpty()) {
            given.add("a cron expression");
        }
        if (!rate.isEmpty()) {
            given.add("a fixedRate");
        }
        if (!delay.isEmpty()) {
            given.add("a fixedDelay");
        }
        if (given.size() != 1) {
            throw method.invalid(given.isEmpty() ? "has no schedule" : "has " + String.join(" and ", given), WHEN);
        }
    }

    private static BeanMethod<Occurrence> bind(AnnotatedMethod method, boolean exactlyOnce) {
        List<Type> types = method.parameterTypes();
        if (types.isEmpty()) {
            return method.bind(List.of(), exactlyOnce);
        }
        if (!types.equals(List.of(Occurrence.class))) {
            throw method.invalid(
                    "has parameters other than an Occurrence", "Use an Occurrence as the only parameter, or none.");
        }
        return method.bind(List.of(occurrence -> occurrence), exactlyOnce);
    }
}
