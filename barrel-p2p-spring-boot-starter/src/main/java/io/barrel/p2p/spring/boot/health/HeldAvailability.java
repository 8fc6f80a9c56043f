package io.barrel.p2p.spring.boot.health;

import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Spring Boot's record of the availability, which its probes read. While the readiness is
 * {@linkplain Readiness#hold held}, it does not record that the application accepts traffic, so that no probe succeeds
 * in the moment before that is corrected. Once the node has
 * {@linkplain io.barrel.p2p.NodeFailure#isPermanent failed for good}, the application is broken and refuses traffic,
 * whatever was published: only a new process helps.
 */
final class HeldAvailability extends ApplicationAvailabilityBean {

    private static final List<AvailabilityState> WHEN_BROKEN =
            List.of(LivenessState.BROKEN, ReadinessState.REFUSING_TRAFFIC);

    private final BooleanSupplier held;
    private final BooleanSupplier broken;

    HeldAvailability(BooleanSupplier held, BooleanSupplier broken) {
        this.held = held;
        this.broken = broken;
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
        for (AvailabilityState state : WHEN_BROKEN) {
            if (type.equals(state.getClass()) && broken.getAsBoolean()) {
                return new AvailabilityChangeEvent<>(this, type.cast(state));
            }
        }
        return super.getLastChangeEvent(type);
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC || !held.getAsBoolean()) {
            super.onApplicationEvent(event);
        }
    }
}
