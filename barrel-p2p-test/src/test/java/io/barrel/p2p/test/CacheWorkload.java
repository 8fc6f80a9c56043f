package io.barrel.p2p.test;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionCommand;
import io.barrel.p2p.internal.state.eviction.EvictionNotice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Simulated applications: each has a cache before one database that all reach, whatever the cluster's network does. */
final class CacheWorkload implements SimProtocols.Listener {

    private static final String CACHE = "prices";

    private final SimCluster cluster;
    private final Map<KeyHash, Integer> database = new HashMap<>();
    private final Map<Integer, Map<KeyHash, Integer>> caches = new HashMap<>();
    private final Map<Integer, Integer> emptied = new HashMap<>();

    CacheWorkload(SimCluster cluster) {
        this.cluster = cluster;
        cluster.protocols().listen(this);
    }

    /** The application of a node has started. */
    void start(int node) {
        caches.put(node, new HashMap<>());
        submit(node, new EvictionCommand.Watch());
    }

    private void submit(int node, EvictionCommand command) {
        cluster.protocols().inject(node, new NodeInput.Execute(command));
    }

    private Map<KeyHash, Integer> cache(int node) {
        return Objects.requireNonNull(caches.get(node));
    }

    int read(int node, String key) {
        KeyHash hash = KeyHash.of(key);
        return cache(node).computeIfAbsent(hash, missing -> database.getOrDefault(hash, 0));
    }

    /** Changes a row without an eviction. */
    void update(String key) {
        database.merge(KeyHash.of(key), 1, Integer::sum);
    }

    /** Whether a read returns the current row. */
    boolean readsCurrent(int node, String key) {
        return read(node, key) == database.getOrDefault(KeyHash.of(key), 0);
    }

    void write(int node, String key) {
        update(key);
        KeyHash hash = KeyHash.of(key);
        cache(node).remove(hash);
        submit(node, new EvictionCommand.Evict(List.of(new Eviction(CACHE, hash)), false));
    }

    void evictAll(int node) {
        cache(node).clear();
        submit(node, new EvictionCommand.Evict(List.of(Eviction.ofAll(CACHE)), false));
    }

    /** How many keys a node has. */
    int size(int node) {
        return cache(node).size();
    }

    /** How often a node emptied its cache, because it may have missed something. */
    int emptied(int node) {
        return emptied.getOrDefault(node, 0);
    }

    @Override
    public void notified(int node, StateNotice notice) {
        if (notice instanceof EvictionNotice.Missed) {
            cache(node).clear();
            emptied.merge(node, 1, Integer::sum);
        } else if (notice instanceof EvictionNotice.Received received) {
            for (Eviction eviction : received.evictions()) {
                if (eviction.key() == null) {
                    cache(node).clear();
                } else {
                    cache(node).remove(eviction.key());
                }
            }
        }
    }

    /** Which nodes that are up have a value that is not that of the database. */
    List<String> outdated() {
        List<String> outdated = new ArrayList<>();
        for (int node : cluster.up()) {
            cache(node).forEach((key, value) -> {
                int now = database.getOrDefault(key, 0);
                if (value != now) {
                    outdated.add("n" + node + " has " + value + " for " + key + ", not " + now);
                }
            });
        }
        return outdated;
    }
}
