package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Options of replicated maps. Binding changes or drops some names in {@code maps}, so a map gets its options from
 * {@link io.barrel.p2p.spring.boot.internal.support.NamedOptions}.
 *
 * @param maps Options for each map, by its name: max-entries (100000 by default) and time-to-live (none by default).
 * @param properties Prefixes of the Spring properties that entries of the map "properties" may override at run time.
 * @param showValues Whether the endpoint shows map values, map keys and reminder names to all its callers, and the log
 *     shows values and payloads that cannot be deserialized. Leave it off if they are confidential.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".map")
public record MapProperties(
        @DefaultValue Map<String, Declared> maps,
        @DefaultValue List<String> properties,
        @DefaultValue("false") boolean showValues)
        implements AopInfrastructureBean {

    /** Takes copies. */
    public MapProperties {
        maps = Map.copyOf(maps);
        properties = List.copyOf(properties);
    }

    /**
     * Options of one map.
     *
     * @param maxEntries Number of entries at which this node refuses new keys.
     * @param timeToLive Time to live of an entry. By default entries do not expire.
     */
    public record Declared(
            @DefaultValue("100000") int maxEntries,
            @Nullable Duration timeToLive) {

        MapOptions options() {
            return MapOptions.builder()
                    .maxEntries(maxEntries)
                    .timeToLive(timeToLive)
                    .build();
        }
    }
}
