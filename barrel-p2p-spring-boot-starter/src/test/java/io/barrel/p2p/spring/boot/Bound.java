package io.barrel.p2p.spring.boot;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.annotation.AnnotationUtils;

/** Records of properties, bound without an application. */
public final class Bound {

    private Bound() {}

    /**
     * A record of that type.
     *
     * @param values by their names below {@code barrel.p2p}
     */
    public static <T> T to(Class<T> type, Map<String, String> values) {
        Map<String, String> prefixed = new HashMap<>();
        values.forEach((name, value) -> prefixed.put(P2pProperties.PREFIX + "." + name, value));
        return to(type, new Binder(new MapConfigurationPropertySource(prefixed)));
    }

    /** A record of that type, of whatever its binder knows. */
    public static <T> T to(Class<T> type, Binder binder) {
        ConfigurationProperties properties =
                Objects.requireNonNull(AnnotationUtils.findAnnotation(type, ConfigurationProperties.class));
        return binder.bindOrCreate(properties.prefix(), type);
    }
}
