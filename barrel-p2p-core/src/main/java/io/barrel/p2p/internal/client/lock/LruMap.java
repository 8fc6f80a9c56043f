package io.barrel.p2p.internal.client.lock;

import java.util.LinkedHashMap;
import java.util.Map;

/** An LRU map: evicts the least recently used key when it exceeds its maximum size. */
final class LruMap<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1;

    private final int maxSize;

    LruMap(int maxSize) {
        super(16, 0.75f, true);
        this.maxSize = maxSize;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxSize;
    }
}
