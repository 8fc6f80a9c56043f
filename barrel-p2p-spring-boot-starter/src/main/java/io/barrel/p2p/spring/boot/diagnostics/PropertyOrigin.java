package io.barrel.p2p.spring.boot.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.Environment;

/** Finds where a property was set. */
final class PropertyOrigin {

    private PropertyOrigin() {}

    /** The file and line, variable or argument that sets the property; null if it is unset or the origin is unknown. */
    static @Nullable Origin of(String property, Environment environment) {
        if (!ConfigurationPropertyName.isValid(property)) {
            return null;
        }
        ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty found = source.getConfigurationProperty(name);
            if (found != null) {
                return found.getOrigin();
            }
        }
        return null;
    }

    /** A paragraph with the origin, to append to a description; empty for null. */
    static String paragraph(@Nullable Origin origin) {
        return origin == null ? "" : System.lineSeparator() + System.lineSeparator() + "Origin: " + origin;
    }
}
