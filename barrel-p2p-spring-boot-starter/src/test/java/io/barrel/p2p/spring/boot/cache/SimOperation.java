package io.barrel.p2p.spring.boot.cache;

import java.util.EnumSet;
import java.util.List;

/** The ways in which an application uses a cache; {@link SimCall} has their code. */
enum SimOperation {
    CACHEABLE,
    CACHEABLE_TRANSACTIONAL,
    CACHEABLE_SYNC,
    CACHEABLE_COMPLETED_FUTURE,
    CACHEABLE_FUTURE,
    CACHEABLE_SYNC_FUTURE,
    GET_LOAD_PUT,
    TYPED_GET_LOAD_PUT,
    GET_LOAD_PUT_IF_ABSENT,
    GET_WITH_LOADER,

    CACHE_PUT,
    CACHE_PUT_TRANSACTIONAL,
    CACHE_EVICT,
    CACHE_EVICT_TRANSACTIONAL,
    CACHE_EVICT_THAT_READS,
    EVICT_ALL_ENTRIES,
    EVICT_BEFORE_INVOCATION,
    CACHING_PUT_AND_EVICT,
    GET_WRITE_PUT,
    WRITE_EVICT,
    WRITE_EVICT_IF_PRESENT,
    WRITE_CLEAR,
    WRITE_INVALIDATE,
    WRITE_RESET_CACHES,

    USER_CACHE_READ,
    USER_CACHE_REMOVE;

    static final List<SimOperation> READS = List.copyOf(EnumSet.range(CACHEABLE, GET_WITH_LOADER));
    static final List<SimOperation> WRITES = List.copyOf(EnumSet.range(CACHE_PUT, WRITE_RESET_CACHES));

    /** Whether it is a read that the cache cannot distinguish from a write. */
    boolean putsInCode() {
        return this == GET_LOAD_PUT || this == TYPED_GET_LOAD_PUT || this == GET_LOAD_PUT_IF_ABSENT;
    }
}
