package io.barrel.p2p.spring.boot.test;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Distinguishes a test's properties from the application's configuration. Annotations, arguments and system properties
 * belong to the test and override environment variables. After these come files, some of which belong to the test.
 */
final class TestPropertyOverrides {

    private final List<ConfigurationPropertySource> above = new ArrayList<>();
    private final List<ConfigurationPropertySource> below = new ArrayList<>();
    private final TestOutput output;

    TestPropertyOverrides(ConfigurableEnvironment environment, TestOutput output) {
        this.output = output;
        List<ConfigurationPropertySource> sources = above;
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getUnderlyingSource() instanceof PropertySource<?> underlying
                    && underlying.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
                sources = below;
            }
            sources.add(source);
        }
    }

    /** Whether the test sets the property, or an element of it, in a source with precedence over the application's. */
    boolean aboveApplication(String property) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
        return above.stream().anyMatch(source -> has(source, name));
    }

    /** Whether the test sets the property in any way. */
    boolean byTest(String property) {
        return aboveApplication(property) || !inFiles(property).isEmpty();
    }

    /** Whether an environment variable or a file sets it. */
    boolean belowTest(String property) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
        return below.stream().anyMatch(source -> has(source, name));
    }

    /** The property's value in the first of the test's files that has it, by the names of its elements; else empty. */
    Map<String, Object> inFiles(String property) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
        return below.stream()
                .map(source -> values(source, name))
                .filter(values -> !values.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    private Map<String, Object> values(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (source instanceof IterableConfigurationPropertySource iterable) {
            for (ConfigurationPropertyName candidate : iterable) {
                if (name.equals(candidate) || name.isAncestorOf(candidate)) {
                    ConfigurationProperty found = source.getConfigurationProperty(candidate);
                    if (found != null && output.holds(found.getOrigin())) {
                        values.put(candidate.toString(), found.getValue());
                    }
                }
            }
        }
        return values;
    }

    private static boolean has(ConfigurationPropertySource source, ConfigurationPropertyName name) {
        return source.getConfigurationProperty(name) != null
                || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT;
    }
}
