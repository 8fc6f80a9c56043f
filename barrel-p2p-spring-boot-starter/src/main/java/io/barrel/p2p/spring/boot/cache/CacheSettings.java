package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.spring.boot.cache.CacheOptions.Settings;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.internal.support.NamedOptions;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.List;
import java.util.function.Function;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The settings of individual caches. Warns of those that have no effect.
 *
 * <p>Any thread may call it. A volatile flag records that a cache manager has applied the settings.
 */
final class CacheSettings implements ApplicationListener<ApplicationReadyEvent>, DisposableBean {

    private final NamedOptions<Settings> options;
    private volatile boolean used;

    CacheSettings(ConfigurableEnvironment environment) {
        this.options = new NamedOptions<>(
                environment, P2pProperties.PREFIX + ".cache.caches", Settings.class, "cache", List::of);
    }

    /** The settings by name, for a cache manager that applies them. */
    Function<String, Settings> use() {
        used = true;
        return options::get;
    }

    @Override
    public void destroy() {
        options.destroy();
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (used) {
            options.onApplicationEvent(event);
        } else if (!options.isEmpty()) {
            IgnoredConfiguration.report(
                    event.getApplicationContext(),
                    "barrel.p2p.cache.caches",
                    "barrel.p2p.cache.caches has no effect: it applies only to a P2pCacheManager.",
                    "Remove it, and configure the caches in the application's own cache manager.");
        }
    }
}
