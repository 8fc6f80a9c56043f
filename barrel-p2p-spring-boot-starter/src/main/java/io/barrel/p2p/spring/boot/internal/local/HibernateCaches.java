package io.barrel.p2p.spring.boot.internal.local;

import static io.barrel.p2p.spring.boot.internal.local.LibraryType.CACHE_ACCESS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.COLLECTION;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.ENTITY;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.HIBERNATE_CACHE;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.HIBERNATE_FACTORY_BEAN;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.JCACHE_REGIONS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.JPA_FACTORY_BEAN;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.MAPPINGS;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SESSION_FACTORY;
import static io.barrel.p2p.spring.boot.internal.local.LibraryType.SESSION_FACTORY_OPTIONS;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Finds Hibernate's caches on a local provider. Asks the session factory: code may set what no property shows. */
final class HibernateCaches {

    /** The packages of the local JCache providers. Hazelcast, Infinispan, Redisson and unknown ones are ignored. */
    private static final List<String> LOCAL =
            List.of("org.ehcache.", "com.github.benmanes.caffeine.", "org.cache2k.", "org.jsr107.ri.");

    private final Singletons beans;

    HibernateCaches(Singletons beans) {
        this.beans = beans;
    }

    Stream<Problem> find() {
        Stream<Object> ofJpa = beans.of(JPA_FACTORY_BEAN)
                .filter(HibernateCaches::isBuilt)
                .flatMap(bean -> JPA_FACTORY_BEAN.get(bean, "getNativeEntityManagerFactory"));
        Stream<Object> ofHibernate =
                beans.of(HIBERNATE_FACTORY_BEAN).flatMap(bean -> HIBERNATE_FACTORY_BEAN.get(bean, "getObject"));
        return Stream.of(ofJpa, ofHibernate, beans.of(SESSION_FACTORY))
                .flatMap(factories -> factories)
                .filter(HibernateCaches::hasLocalProvider)
                .flatMap(factory -> Stream.concat(secondLevel(factory), queries(factory)));
    }

    /** While the factory is built in the background, its getter blocks. */
    private static boolean isBuilt(Object bean) {
        return JPA_FACTORY_BEAN
                .field(bean, "nativeEntityManagerFactoryFuture")
                .allMatch(future -> ((Future<?>) future).isDone());
    }

    private static boolean hasLocalProvider(Object factory) {
        return SESSION_FACTORY
                .get(factory, "getCache")
                .flatMap(cache -> HIBERNATE_CACHE.get(cache, "getRegionFactory"))
                .flatMap(regions -> JCACHE_REGIONS.get(regions, "getCacheManager"))
                .anyMatch(manager -> LOCAL.stream().anyMatch(manager.getClass().getName()::startsWith));
    }

    private static Stream<Problem> secondLevel(Object factory) {
        return SESSION_FACTORY
                .get(factory, "getMappingMetamodel")
                .flatMap(mappings -> Stream.concat(
                        MAPPINGS.collect(mappings, "forEachEntityDescriptor")
                                .flatMap(entity -> ENTITY.get(entity, "getCacheAccessStrategy")),
                        MAPPINGS.collect(mappings, "forEachCollectionDescriptor")
                                .flatMap(collection -> COLLECTION.get(collection, "getCacheAccessStrategy"))))
                .flatMap(access -> CACHE_ACCESS.get(access, "getAccessType"))
                .filter(type -> !((Enum<?>) type).name().equals("READ_ONLY"))
                .limit(1)
                .map(type -> ProblemCode.LOCAL_STATE.error(
                        "hibernate-cache",
                        "Hibernate's second-level cache is local. With several instances, one reads entities that another"
                                + " has changed, and its next update can write the old values back to the database.",
                        "Set spring.jpa.properties.hibernate.cache.use_second_level_cache=false and leave the query"
                                + " cache off, which can turn it on again. Or use a clustered provider, such as Hazelcast or"
                                + " Infinispan. Wrapping the cache manager does not help."));
    }

    private static Stream<Problem> queries(Object factory) {
        return SESSION_FACTORY
                .get(factory, "getSessionFactoryOptions")
                .filter(options -> SESSION_FACTORY_OPTIONS.is(options, "isQueryCacheEnabled"))
                .map(options -> ProblemCode.LOCAL_STATE.advice(
                        "hibernate-query-cache",
                        "Hibernate's query cache is local, so cached queries miss the writes of other instances.",
                        "Set spring.jpa.properties.hibernate.cache.use_query_cache=false."));
    }
}
