package io.barrel.p2p.spring.boot.health;

import java.util.function.BooleanSupplier;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

/**
 * Spring Boot's record of the availability, which its probes read. While the readiness is {@linkplain Readiness#hold held}, it does not
 * record that the application accepts traffic, so that no probe succeeds in the moment before that is corrected.
 */
final class HeldAvailability extends ApplicationAvailabilityBean {

    private final BooleanSupplier held;

    HeldAvailability(BooleanSupplier held) {
        this.held = held;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC || !held.getAsBoolean()) {
            super.onApplicationEvent(event);
        }
    }
}
