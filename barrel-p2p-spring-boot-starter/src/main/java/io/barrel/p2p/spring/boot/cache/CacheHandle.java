package io.barrel.p2p.spring.boot.cache;

import org.springframework.cache.Cache;

/** The cache object that {@link NodeCaches} returns from {@code getCache}. */
interface CacheHandle extends Cache {}
