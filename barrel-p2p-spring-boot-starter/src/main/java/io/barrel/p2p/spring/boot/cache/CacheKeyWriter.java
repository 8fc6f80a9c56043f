package io.barrel.p2p.spring.boot.cache;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Defines the identity of the cache keys of one type, so that other nodes evict a single key instead of all keys of
 * that type. Declare it as a bean: {@code CacheKeyWriter.of(Product.class, Product::getId)}. Immutable.
 *
 * <p>No writer is needed for text, numbers, {@code UUID}, enums, dates, {@code java.time}, {@code Locale}, {@code
 * Currency}, {@code URI}, {@code Class} and {@code Method}, nor for lists, sets, maps, arrays, {@code Optional} and
 * records without their own {@code equals} that consist of these. During a rolling update in which a type gets a writer
 * or a record's components change, evicting such a key clears that cache on the nodes of the other version.
 */
public final class CacheKeyWriter {

    private final Class<?> type;
    private final Function<Object, @Nullable Object> identity;

    private CacheKeyWriter(Class<?> type, Function<Object, @Nullable Object> identity) {
        this.type = type;
        this.identity = identity;
    }

    /**
     * Creates the writer for a type and its subtypes. If several writers fit a key, the first bean in order is used.
     *
     * @param identity returns the same result for equal keys, on all nodes: text, a number, a record, a list of them,
     *     or any other key that needs no writer. Called on any thread, for each miss and eviction. If it throws, a
     *     warning is logged; no value is cached for that key, and its eviction clears the cache on the other nodes.
     */
    public static <K> CacheKeyWriter of(Class<K> type, Function<? super K, ? extends @Nullable Object> identity) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(identity, "identity");
        return new CacheKeyWriter(type, key -> identity.apply(type.cast(key)));
    }

    Class<?> type() {
        return type;
    }

    @Nullable
    Object identityOf(Object key) {
        return identity.apply(key);
    }
}
