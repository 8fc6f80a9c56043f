package io.barrel.p2p.map;

import java.util.List;

/** The maps of the cluster. A map exists as soon as a node writes to it; it need not be created. Thread-safe. */
public interface ReplicatedMaps {

    /** The longest name, in bytes of UTF-8. */
    int MAX_NAME = 100;

    /** The longest key, in bytes. */
    int MAX_KEY = 400;

    /** The longest value, in bytes. */
    int MAX_VALUE = 64_000;

    /**
     * The maximum number of keys of all maps together. Removed keys do not count. The heap may allow fewer: see
     * {@link MapFullException}.
     */
    int MAX_ENTRIES = 500_000;

    /**
     * Returns the map with that name. Nodes that call it by the same name see the same entries; each call returns a new
     * object for them.
     *
     * @param name 1 to {@value #MAX_NAME} bytes of UTF-8, without control characters
     * @param keys for any format but {@link MapFormat#TEXT} and {@link MapFormat#BYTES} the node indexes the
     *     deserialized keys on first use. Calls with an equal format share that index, so reuse the format
     * @param options apply to writes through the returned object
     * @throws IllegalArgumentException if the name is not valid
     */
    <K, V> ReplicatedMap<K, V> map(String name, MapFormat<K> keys, MapFormat<V> values, MapOptions options);

    /** As {@link #map(String, MapFormat, MapFormat, MapOptions)}, with the {@linkplain MapOptions#DEFAULT defaults}. */
    default <K, V> ReplicatedMap<K, V> map(String name, MapFormat<K> keys, MapFormat<V> values) {
        return map(name, keys, values, MapOptions.DEFAULT);
    }

    /** The maps in which this node knows entries, by name; none while it is stopped. */
    List<MapStatus> maps();
}
