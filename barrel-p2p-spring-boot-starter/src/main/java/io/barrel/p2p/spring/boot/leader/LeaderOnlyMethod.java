package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.LifecycleMethods;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;

/**
 * A method with {@link LeaderOnly}.
 *
 * @param name its name in the log
 * @param election the name of its election
 * @param interrupt whether its thread is interrupted when the leadership is lost
 * @param returned its return type
 * @param maxWait how long its calls wait for a leader; null for the default
 * @param interval the time between its ticks; null if {@code @Scheduled} does not repeat it
 */
record LeaderOnlyMethod(
        String name,
        String election,
        boolean interrupt,
        Class<?> returned,
        @Nullable Duration maxWait,
        @Nullable Duration interval) {

    private static final GroupNames NAMES = new GroupNames("", "an election", LeaderElection.MAX_NAME);
    private static final String NAME_REMEDY = "Name an election, such as @LeaderOnly(\"rollup\").";

    /**
     * Reads the annotation of a method.
     *
     * @throws InvalidMethodException if the method cannot be restricted to the leader
     */
    static LeaderOnlyMethod of(AnnotatedMethod annotated, LeaderOnly annotation) {
        Method method = annotated.method();
        annotated.requireInterceptable("on every node");
        requireSkippable(annotated, method);
        if (!annotation.mayMissTicks()) {
            requireNoCron(annotated, method);
        }
        String election = annotated.resolve("election", annotation.election(), NAMES::group, NAME_REMEDY);
        return new LeaderOnlyMethod(
                method.getDeclaringClass().getSimpleName() + "." + method.getName(),
                election,
                annotation.interrupt(),
                method.getReturnType(),
                maxWait(annotated, annotation.maxWait()),
                ScheduledInterval.of(annotated));
    }

    /** Throws {@link InvalidMethodException} for an init or destroy method. */
    static void refuseLifecycleMethod(AnnotatedMethod annotated) {
        LifecycleMethods.refuse(
                annotated,
                "on every node",
                "Listen to the election's Candidacy instead, which reports the end of a leadership.");
    }

    private static @Nullable Duration maxWait(AnnotatedMethod annotated, String text) {
        return text.isEmpty() ? null : annotated.resolveWait("maxWait", text);
    }

    /** Whether {@code @Scheduled} calls it again in less than that time. */
    boolean repeatsWithin(Duration time) {
        return interval != null && interval.compareTo(time) < 0;
    }

    private static void requireSkippable(AnnotatedMethod annotated, Method method) {
        if (KotlinDetector.isSuspendingFunction(method)) {
            throw annotated.invalid(
                    "is a suspend function, which may continue on another thread", "Make it an ordinary function.");
        }
        Class<?> returned = method.getReturnType();
        if (returned != void.class && returned != Optional.class && !isFuture(returned)) {
            throw annotated.invalid(
                    "returns a " + returned.getTypeName() + ", which a node that is not the leader cannot provide",
                    "Return void, or an Optional or CompletableFuture, which is empty on such nodes.");
        }
    }

    private static boolean isFuture(Class<?> returned) {
        return returned != Object.class && returned.isAssignableFrom(CompletableFuture.class);
    }

    private static void requireNoCron(AnnotatedMethod annotated, Method method) {
        for (Scheduled scheduled :
                AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)) {
            String cron = scheduled.cron().isEmpty()
                    ? Scheduled.CRON_DISABLED
                    : annotated.resolve("cron expression", scheduled.cron(), text -> {}, "Set the property.");
            if (!cron.equals(Scheduled.CRON_DISABLED)) {
                throw annotated.invalid(
                        "is @Scheduled(cron = \"" + cron + "\"), so a run that is due before a crashed leader"
                                + " is replaced would be lost",
                        "Use @P2pScheduled instead of both annotations, or set mayMissTicks = true.");
            }
        }
    }

    /** What a call returns if the method does not run. */
    @Nullable
    Object skippedResult() {
        if (returned == Optional.class) {
            return Optional.empty();
        }
        return isFuture(returned) ? CompletableFuture.completedFuture(null) : null;
    }
}
