package io.barrel.p2p.spring.boot.cache;

import org.springframework.cache.Cache;

/**
 * The cache object that {@link NodeCaches} returns from {@code getCache}.
 *
 * <p>Each call returns a new one: {@code @Cacheable} and {@code @CachePut} both call {@code put}, and only the earlier
 * calls on the same handle distinguish them.
 */
interface CacheHandle extends Cache {}
