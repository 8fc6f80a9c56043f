package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.cache.CacheOptions.Settings;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.internal.support.NamedOptions;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The settings of individual caches. Warns of those that have no effect.
 *
 * <p>Any thread may call it. Volatile flags record that a cache manager has applied the settings.
 */
final class CacheSettings implements ApplicationListener<ApplicationReadyEvent>, DisposableBean {

    private final NamedOptions<Settings> options;
    private volatile boolean used;
    private volatile boolean wraps;

    CacheSettings(ConfigurableEnvironment environment) {
        this.options = new NamedOptions<>(
                environment, P2pProperties.PREFIX + ".cache.caches", Settings.class, "cache", List::of);
    }

    /** The settings by name, for a cache manager that applies them. */
    Function<String, Settings> use() {
        used = true;
        return options::get;
    }

    /** The expiries by name, for a wrapped manager, whose caches keep their other settings. */
    Function<String, @Nullable Duration> useExpiries() {
        wraps = true;
        return name -> options.get(name).expireAfterWrite();
    }

    @Override
    public void destroy() {
        options.destroy();
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (used || (wraps && options.setsOnly("expire-after-write"))) {
            options.onApplicationEvent(event);
        } else if (!options.isEmpty()) {
            IgnoredConfiguration.report(
                    event.getApplicationContext(),
                    "barrel.p2p.cache.caches",
                    "barrel.p2p.cache.caches has no effect: it applies only to a P2pCacheManager, except for the expire-after-write of a wrapped cache.",
                    "Remove it, and configure the caches in the application's own cache manager.");
        }
    }
}
