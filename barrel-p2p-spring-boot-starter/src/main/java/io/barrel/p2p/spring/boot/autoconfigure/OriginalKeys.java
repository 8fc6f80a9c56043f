package io.barrel.p2p.spring.boot.autoconfigure;

import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Restores the keys of a map property as they were written. Binding drops all characters that a property name may not
 * have, so that {@code größe} becomes {@code gre} and {@code team:name} {@code teamname}, unless it is in brackets.
 */
final class OriginalKeys {

    private OriginalKeys() {}

    /**
     * Returns the pairs with their keys as they were written.
     *
     * @param property the name of the property
     * @param bound the pairs as they were bound
     */
    static Map<String, String> restore(Environment environment, String property, Map<String, String> bound) {
        if (!(environment instanceof ConfigurableEnvironment configurable)) {
            return bound;
        }
        Map<String, String> restored = new LinkedHashMap<>(bound);
        String prefix = property + '.';
        for (PropertySource<?> source : configurable.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                for (String name : enumerable.getPropertyNames()) {
                    String key = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
                    if (!key.isEmpty() && !isPlain(key) && !restored.containsKey(key)) {
                        restored.put(key, environment.resolvePlaceholders(String.valueOf(source.getProperty(name))));
                        if (!source.containsProperty(prefix + bound(key))) {
                            restored.remove(bound(key));
                        }
                    }
                }
            }
        }
        return restored;
    }

    /** Whether binding keeps the characters of a key. */
    private static boolean isPlain(String key) {
        return key.contains("[") || key.matches("[\\w.-]*");
    }

    private static String bound(String key) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
        StringBuilder joined = new StringBuilder();
        for (int i = 0; i < name.getNumberOfElements(); i++) {
            joined.append(i == 0 ? "" : ".").append(name.getElement(i, Form.ORIGINAL));
        }
        return joined.toString();
    }
}
