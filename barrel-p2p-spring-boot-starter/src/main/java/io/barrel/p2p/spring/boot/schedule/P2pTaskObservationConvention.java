package io.barrel.p2p.spring.boot.schedule;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Names and tags the observations of jobs and reminders. A bean of this type replaces
 * {@link DefaultP2pTaskObservationConvention}. It is called on the threads of the runs, at their start and their end.
 */
public interface P2pTaskObservationConvention extends ObservationConvention<P2pTaskObservationContext> {

    @Override
    default boolean supportsContext(Observation.Context context) {
        return context instanceof P2pTaskObservationContext;
    }
}
