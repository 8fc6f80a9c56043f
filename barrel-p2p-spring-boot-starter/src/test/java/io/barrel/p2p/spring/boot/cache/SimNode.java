package io.barrel.p2p.spring.boot.cache;

import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/** An application with the auto-configuration of caches. */
final class SimNode implements AutoCloseable {

    static final String CACHE = "rows";

    private final int index;
    private final SimEvictions evictions;
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private @Nullable Cache kept;

    /** How many calls are under way for whose load other calls would wait. */
    int syncLoads;

    SimNode(int index, Class<?> configuration, BarrelP2p real, SimNodes nodes) {
        this.index = index;
        evictions = new SimEvictions(real.evictions(), nodes::beforeSend);
        BarrelP2p node = mock(BarrelP2p.class, delegatesTo(real));
        doReturn(evictions.evictions()).when(node).evictions();
        context.getBeanFactory().registerSingleton("node", node);
        context.getBeanFactory().registerSingleton("database", nodes.database());
        context.register(Application.class, configuration, SimMethods.class);
        context.register(CacheConfiguration.class);
        context.register(autoConfigurations());
        context.refresh();
    }

    private static Class<?>[] autoConfigurations() {
        return Configurations.getClasses(AutoConfigurations.of(
                ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                        .filter(name -> name.startsWith(SimNode.class.getPackageName())
                                || name.equals(CacheAutoConfiguration.class.getName()))
                        .map(name -> ClassUtils.resolveClassName(name, null))
                        .toArray(Class<?>[]::new)));
    }

    int index() {
        return index;
    }

    List<SimEvictions.Delivery> arrived() {
        return evictions.arrived();
    }

    SimMethods methods() {
        return context.getBean(SimMethods.class);
    }

    CacheManager cacheManager() {
        return context.getBean(CacheManager.class);
    }

    Cache cache() {
        return Objects.requireNonNull(cacheManager().getCache(CACHE));
    }

    /** The one that code has requested once. */
    Cache keptCache() {
        if (kept == null) {
            kept = cache();
        }
        return kept;
    }

    /** The caches that code could read now, without creating one. */
    List<Cache> caches() {
        Cache current = cacheManager().getCacheNames().contains(CACHE) ? cache() : null;
        return Stream.concat(Stream.ofNullable(current), Stream.ofNullable(kept))
                .toList();
    }

    TransactionTemplate newTransaction() {
        TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        return template;
    }

    /** Clears the cache, and removes it if the manager can. */
    void reset() {
        cache().clear();
        // With its next eviction of such a key, a node repeats its last clear. That must not happen in the next seed.
        cache().evict(new SimKeys.Opaque(0));
        CacheManager manager = cacheManager() instanceof TransactionAwareCacheManagerProxy proxy
                ? (CacheManager) ReflectionTestUtils.getField(proxy, "targetCacheManager")
                : cacheManager();
        if (manager instanceof CaffeineCacheManager caffeine) {
            caffeine.removeCache(CACHE);
        }
        kept = null;
    }

    @Override
    public void close() {
        context.close();
    }

    @EnableConfigurationProperties(P2pProperties.class)
    static class Application {

        @Bean
        PayloadWriter payloadWriter() {
            return new JacksonPayloadConverter(JsonMapper.shared(), new StaticListableBeanFactory());
        }

        /** With the listeners that Spring Boot gives to a transaction manager. */
        @Bean
        PlatformTransactionManager transactionManager(
                SimDatabase database, ObjectProvider<TransactionExecutionListener> listeners) {
            SimDatabase.TransactionManager manager = database.new TransactionManager();
            listeners.orderedStream().forEach(manager::addListener);
            return manager;
        }
    }
}
