package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.micrometer.observation.Observation;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Describes one attempt of a job or a reminder to a {@link P2pTaskObservationConvention}. Not thread-safe. */
public final class P2pTaskObservationContext extends Observation.Context {

    private final Occurrence occurrence;
    private final @Nullable AnnotatedMethod method;
    private boolean complete;

    P2pTaskObservationContext(Occurrence occurrence, @Nullable AnnotatedMethod method) {
        this.occurrence = occurrence;
        this.method = method;
    }

    /** The occurrence that runs. */
    public Occurrence getOccurrence() {
        return occurrence;
    }

    /** The topic of a reminder; null for a job. */
    public @Nullable String getTopic() {
        return occurrence.topic();
    }

    /** The annotated method; null if the job or handler was registered in code. */
    public @Nullable Method getMethod() {
        return method == null ? null : method.method();
    }

    /** The class of the bean with the annotated method, behind its proxy; null if there is no such method. */
    public @Nullable Class<?> getTargetClass() {
        return method == null ? null : method.targetClass();
    }

    /** Whether the attempt has succeeded. One that has failed has an {@linkplain #getError error} instead. */
    public boolean isComplete() {
        return complete;
    }

    void setComplete(boolean complete) {
        this.complete = complete;
    }
}
