package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Spring's caches. Binding changes or drops some names in {@code caches}, so a cache gets its settings from {@link
 * io.barrel.p2p.spring.boot.internal.support.NamedOptions}.
 *
 * @param enabled Whether cache evictions reach all nodes. If false, they stay on their node, and the starter does not
 *     warn of that.
 * @param wrap Whether the starter wraps local CacheManager beans, so that their evictions reach all nodes. If not set,
 *     it wraps only Spring's simple cache managers and Caffeine's.
 * @param caches Settings for each cache, by its name: maximum-size, expire-after-write and expire-after-access. They
 *     override spring.cache.caffeine.spec.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".cache")
public record CacheOptions(
        @DefaultValue("true") boolean enabled,
        @Nullable Boolean wrap,
        @DefaultValue Map<String, Settings> caches) implements AopInfrastructureBean {

    static final String ENABLED = P2pProperties.PREFIX + ".cache.enabled";

    /** Takes a copy. */
    public CacheOptions {
        caches = Map.copyOf(caches);
    }

    /** {@link #enabled}, for what runs before this bean can be bound. */
    static boolean isEnabled(Environment environment) {
        return Switches.read(environment, ENABLED, true);
    }

    /** As {@link #isEnabled}, for {@link #wrap} and a manager that is or is not known to be in this JVM's heap. */
    static boolean wraps(Environment environment, boolean isInHeap) {
        return isEnabled(environment) && Switches.read(environment, P2pProperties.PREFIX + ".cache.wrap", isInHeap);
    }

    /**
     * Settings of one cache.
     *
     * @param maximumSize Maximum number of entries on each node.
     * @param expireAfterWrite Time to live after an entry was loaded or put. Ten minutes if nothing else sets it.
     * @param expireAfterAccess Time to live after the last access.
     */
    public record Settings(
            @Nullable Long maximumSize,
            @Nullable Duration expireAfterWrite,
            @Nullable Duration expireAfterAccess) {

        /** Bounds the effect of the lost evictions that no node can know of. */
        static final Duration DEFAULT_EXPIRY = Duration.ofMinutes(10);

        static final Settings NONE = new Settings(null, null, null);

        /** Checks that none is negative. */
        public Settings {
            if ((maximumSize != null && maximumSize < 0)
                    || (expireAfterWrite != null && expireAfterWrite.isNegative())
                    || (expireAfterAccess != null && expireAfterAccess.isNegative())) {
                throw new IllegalArgumentException("The size and the expiry of a cache must not be negative");
            }
        }

        /** A specification of Caffeine, with these settings in place of its own, and with an expiry. */
        String override(String specification) {
            Map<String, String> options = new LinkedHashMap<>();
            for (String option : specification.split(",", -1)) {
                if (!option.isBlank()) {
                    options.put(option.split("=", -1)[0].trim(), option);
                }
            }
            if (maximumSize != null) {
                options.remove("maximumWeight");
                options.put("maximumSize", "maximumSize=" + maximumSize);
            }
            if (expireAfterWrite != null) {
                options.put("expireAfterWrite", "expireAfterWrite=" + expireAfterWrite);
            }
            options.putIfAbsent("expireAfterWrite", "expireAfterWrite=" + DEFAULT_EXPIRY);
            if (expireAfterAccess != null) {
                options.put("expireAfterAccess", "expireAfterAccess=" + expireAfterAccess);
            }
            return String.join(",", options.values());
        }
    }
}
