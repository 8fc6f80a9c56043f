package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.internal.base.problem.Measurements;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An observation that does not throw, whatever its handlers do. Each step is taken even if an earlier one has failed,
 * so that the other handlers can end what they have begun. Immutable; any thread.
 */
final class GuardedObservation {

    private final Measurements measurements;
    private final ObservationRegistry registry;
    private final Observation observation;

    /** Starts an observation with the name of the measurements. */
    GuardedObservation(Measurements measurements, ObservationRegistry registry, Observation.Context context) {
        this.measurements = measurements;
        this.registry = registry;
        this.observation = ApplicationCode.call(
                () -> Observation.createNotStarted(measurements.name(), () -> context, registry), failure -> {
                    measurements.onFailure(failure);
                    return Observation.NOOP;
                });
        measurements.record(observation::start);
    }

    /** Opens its scope on this thread, and returns what closes it. */
    Runnable openScope() {
        return openScope(measurements::onFailure);
    }

    /** As {@link #openScope()}, after {@link #stop}. Micrometer's test registry rejects that, which is no mistake. */
    Runnable reopenScope() {
        return openScope(failure -> {
            if (!failure.getClass().getName().startsWith("io.micrometer.observation.tck.")) {
                measurements.onFailure(failure);
            }
        });
    }

    private Runnable openScope(Consumer<Throwable> onFailure) {
        Observation.Scope before = registry.getCurrentObservationScope();
        Observation.@Nullable Scope opened =
                ApplicationCode.<Observation.@Nullable Scope>call(observation::openScope, failure -> {
                    onFailure.accept(failure);
                    close(registry.getCurrentObservationScope(), before, onFailure);
                    return null;
                });
        return () -> close(opened, before, onFailure);
    }

    /** A handler that fails leaves the scope as the thread's current one. */
    private void close(
            Observation.@Nullable Scope scope, Observation.@Nullable Scope before, Consumer<Throwable> onFailure) {
        if (scope != null && !scope.equals(before) && !ApplicationCode.run(scope::close, onFailure)) {
            registry.setCurrentObservationScope(before);
        }
    }

    /** Ends it, with the failure of what was observed, if there is one. */
    void stop(String outcome, @Nullable Throwable failure) {
        observation.lowCardinalityKeyValue("outcome", outcome);
        if (failure != null) {
            measurements.record(() -> observation.error(Throwables.original(failure)));
        }
        measurements.record(observation::stop);
    }
}
