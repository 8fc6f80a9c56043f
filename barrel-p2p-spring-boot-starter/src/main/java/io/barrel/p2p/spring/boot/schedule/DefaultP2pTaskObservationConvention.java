package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.Occurrence;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import java.lang.reflect.Method;
import java.util.Objects;

/**
 * Observes runs as {@code barrel.p2p.task.execution}, with the tags {@code code.function}, {@code code.namespace} and
 * {@code outcome} of {@code @Scheduled} methods. The tag {@code kind} is {@code job} or {@code reminder}, and
 * {@code name} has the job or the topic. An application can create any number of those in code, so only annotated
 * methods have a name other than {@code none}. Extend this class to add tags. Thread-safe.
 */
public class DefaultP2pTaskObservationConvention implements P2pTaskObservationConvention {

    /** Creates the convention. */
    public DefaultP2pTaskObservationConvention() {}

    @Override
    public String getName() {
        return "barrel.p2p.task.execution";
    }

    @Override
    public String getContextualName(P2pTaskObservationContext context) {
        return context.getMethod() == null ? kind(context) : kind(context) + " " + name(context);
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(P2pTaskObservationContext context) {
        Method method = context.getMethod();
        Class<?> target = context.getTargetClass();
        return KeyValues.of(
                KeyValue.of("code.function", method == null ? KeyValue.NONE_VALUE : method.getName()),
                KeyValue.of("code.namespace", target == null ? KeyValue.NONE_VALUE : namespace(target)),
                KeyValue.of("kind", kind(context)),
                KeyValue.of("name", method == null ? KeyValue.NONE_VALUE : name(context)),
                KeyValue.of("outcome", outcome(context)));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(P2pTaskObservationContext context) {
        Occurrence occurrence = context.getOccurrence();
        return KeyValues.of("attempt", Integer.toString(occurrence.attempt()), "occurrence", occurrence.id());
    }

    private static String namespace(Class<?> target) {
        return Objects.requireNonNullElse(target.getCanonicalName(), "ANONYMOUS");
    }

    private static String kind(P2pTaskObservationContext context) {
        return context.getTopic() == null ? "job" : "reminder";
    }

    private static String name(P2pTaskObservationContext context) {
        return Objects.requireNonNullElse(
                context.getTopic(), context.getOccurrence().job());
    }

    private static String outcome(P2pTaskObservationContext context) {
        if (context.isComplete()) {
            return "SUCCESS";
        }
        return context.getError() == null ? "UNKNOWN" : "ERROR";
    }
}
