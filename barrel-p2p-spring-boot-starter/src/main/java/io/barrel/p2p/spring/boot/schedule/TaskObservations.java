package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.client.schedule.RunObserver;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Makes each run of a node's jobs and reminders an observation, from before the node starts. */
final class TaskObservations implements SmartInitializingSingleton {

    private static final P2pTaskObservationConvention DEFAULT = new DefaultP2pTaskObservationConvention();

    private final BarrelP2p node;
    private final ObservationRegistry registry;
    private final @Nullable P2pTaskObservationConvention convention;

    /** Observes with the application's convention, or with the default if that is null. */
    TaskObservations(BarrelP2p node, ObservationRegistry registry, @Nullable P2pTaskObservationConvention convention) {
        this.node = node;
        this.registry = registry;
        this.convention = convention;
    }

    @Override
    public void afterSingletonsInstantiated() {
        // A test may have replaced the node with a mock.
        if (node.schedules() instanceof SchedulesClient jobs && node.reminders() instanceof RemindersClient reminders) {
            jobs.observeWith(this::open);
            reminders.observeWith(this::open);
        }
    }

    private RunObserver.Scope open(Job job, Occurrence occurrence) {
        P2pTaskObservationContext context = new P2pTaskObservationContext(
                occurrence, job instanceof MethodJob annotated ? annotated.method() : null);
        Observation observation = Observation.start(convention, DEFAULT, () -> context, registry);
        Observation.Scope scope = observation.openScope();
        return (result, failure) -> {
            try (scope) {
                context.setComplete(result.kind() == RunResult.Kind.DONE);
                if (result.kind() == RunResult.Kind.FAILED) {
                    // A run that returns after its interrupt fails without an exception.
                    observation.error(failure == null ? new InterruptedException(result.error()) : failure);
                }
            } finally {
                observation.stop();
            }
        };
    }
}
