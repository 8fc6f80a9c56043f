package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Options of replicated maps. Binding changes or drops some names in {@code maps}, so a map gets its options from
 * {@link io.barrel.p2p.spring.boot.internal.support.NamedOptions}.
 *
 * @param maps Options by map name: max-entries (100000) and time-to-live (none).
 * @param properties Prefixes of properties that the map "properties" may override at runtime.
 * @param showValues Whether to show map values at the endpoint, and to log values and payloads that fail
 *     deserialization. They may be confidential.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".map")
public record MapProperties(
        @DefaultValue Map<String, Declared> maps,
        @DefaultValue List<String> properties,
        @DefaultValue("false") boolean showValues) {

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
