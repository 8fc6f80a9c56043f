package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.map.MapStatus;
import java.util.List;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * The maps in which a node knows entries.
 *
 * @param maps the first {@value #LIMIT} by name
 * @param total how many there are
 */
record MapsDescriptor(List<Summary> maps, int total) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static MapsDescriptor of(List<MapStatus> maps) {
        return new MapsDescriptor(maps.stream().limit(LIMIT).map(Summary::of).toList(), maps.size());
    }

    /**
     * A map.
     *
     * @param map its name
     * @param entries how many keys have a value
     * @param hidden how many more have one that only a later version understands
     */
    public record Summary(String map, int entries, int hidden) {

        private static Summary of(MapStatus map) {
            return new Summary(map.name(), map.entries(), map.hidden());
        }
    }

    /**
     * What is in a map.
     *
     * @param entries the first {@value #LIMIT} by key
     * @param total how many there are
     */
    public record Content(String map, List<Entry> entries, int total) implements OperationResponseBody {

        static Content of(String map, Map<String, String> entries, boolean showValues) {
            List<Entry> first = entries.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .limit(LIMIT)
                    .map(entry ->
                            new Entry(entry.getKey(), showValues ? entry.getValue() : SanitizableData.SANITIZED_VALUE))
                    .toList();
            return new Content(map, first, entries.size());
        }
    }

    /**
     * A change made by an operator.
     *
     * @param change written or removed
     */
    public record Change(String map, String key, String change) implements OperationResponseBody {}

    /**
     * A key and its value, as text.
     *
     * @param value asterisks, unless barrel.p2p.map.show-values is set
     */
    public record Entry(String key, String value) {}
}
