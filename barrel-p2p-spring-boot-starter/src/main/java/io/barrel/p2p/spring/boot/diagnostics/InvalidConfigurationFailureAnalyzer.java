package io.barrel.p2p.spring.boot.diagnostics;

import io.barrel.p2p.error.InvalidConfigurationException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.origin.Origin;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Names the {@code barrel.p2p} property with an invalid value, where it was set, and which values are valid. Ordered
 * before Spring Boot's own analyzer for values that cannot be bound.
 */
@Order(0)
final class InvalidConfigurationFailureAnalyzer extends AbstractFailureAnalyzer<InvalidConfigurationException> {

    private final Environment environment;

    InvalidConfigurationFailureAnalyzer(Environment environment) {
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, InvalidConfigurationException cause) {
        if (Set.of("guarantee", "max-entries", "time-to-live").contains(cause.property())) {
            // An option of an election, a job or a map that was set in code.
            return null;
        }
        String property = "barrel.p2p." + cause.property();
        return new FailureAnalysis(
                "barrel.p2p." + cause.getMessage() + "." + PropertyOrigin.paragraph(origin(property)),
                "Change " + property + " in the application's configuration: it " + cause.problem() + ".",
                cause);
    }

    /** Where the property was set; for an element, also the property with the whole list. */
    private @Nullable Origin origin(String property) {
        Origin ofElement = PropertyOrigin.of(property, environment);
        return ofElement != null || !property.endsWith("]")
                ? ofElement
                : PropertyOrigin.of(property.substring(0, property.lastIndexOf('[')), environment);
    }
}
