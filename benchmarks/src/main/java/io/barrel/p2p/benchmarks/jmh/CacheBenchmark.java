package io.barrel.p2p.benchmarks.jmh;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.spring.boot.cache.P2pCacheManager;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;

/**
 * Reads a cache through Spring's {@link CaffeineCacheManager}, and through the {@link P2pCacheManager} of a running
 * node. Both caches have the default expiry of the latter, and no size.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // JMH sets the parameter, and calls start
public class CacheBenchmark {

    private static final String CACHE = "prices";

    /** Which cache manager: {@code caffeine} or {@code p2p}. */
    @Param({"caffeine", "p2p"})
    public String manager;

    // Not final, so that the compiler does not take them for constants.
    private String fruit = "apple";
    private int count = 2;

    private Path directory;
    private BarrelP2p node;
    private AnnotationConfigApplicationContext context;
    private CacheManager caches;
    private Prices prices;
    private TransactionTemplate transactions;

    /** Starts the node and the application, and fills the cache. */
    @Setup
    public void start() throws IOException {
        directory = Files.createTempDirectory("barrel-p2p-cache");
        node = Nodes.create(NodeId.of("cache@bench"), directory);
        node.start();
        CaffeineCacheManager chosen =
                manager.equals("p2p") ? new P2pCacheManager(node.evictions(), null) : new CaffeineCacheManager();
        chosen.setCacheSpecification("expireAfterWrite=10m");
        caches = chosen;
        context = new AnnotationConfigApplicationContext();
        context.registerBean(CacheManager.class, () -> caches);
        context.register(Prices.class, EmptyTransactions.class);
        context.refresh();
        prices = context.getBean(Prices.class);
        transactions = new TransactionTemplate(context.getBean(EmptyTransactions.class));
        hitOfMethodWithText();
        hitOfMethodWithSimpleKey();
    }

    /** Stops both. */
    @TearDown
    public void stop() throws IOException {
        context.close();
        node.close();
        FileSystemUtils.deleteRecursively(directory);
    }

    /** {@code getCache} and {@code get} with a text as the key. */
    @Benchmark
    public Cache.@Nullable ValueWrapper hitInCodeWithText() {
        return cache().get(fruit);
    }

    /** {@code getCache} and {@code get} with a new key of two parameters. */
    @Benchmark
    public Cache.@Nullable ValueWrapper hitInCodeWithSimpleKey() {
        return cache().get(new SimpleKey(fruit, count));
    }

    /** A {@code @Cacheable} method with one parameter. */
    @Benchmark
    public Object hitOfMethodWithText() {
        return prices.price(fruit);
    }

    /** A {@code @Cacheable} method with two parameters. */
    @Benchmark
    public Object hitOfMethodWithSimpleKey() {
        return prices.price(fruit, count);
    }

    /** A whole transaction without a database, and one hit in it. */
    @Benchmark
    public Object transactionWithHit() {
        return transactions.execute(status -> prices.price(fruit));
    }

    /** A {@code @Cacheable} method whose value was just removed from this node's cache. */
    @Benchmark
    public Object missAndPut() {
        ((CaffeineCache) cache()).getNativeCache().invalidate(fruit);
        return prices.price(fruit);
    }

    private Cache cache() {
        return Objects.requireNonNull(caches.getCache(CACHE));
    }

    /** Each load returns another object. */
    @EnableCaching
    static class Prices {

        @Cacheable(CACHE)
        public Object price(String fruit) {
            return new Object();
        }

        @Cacheable(CACHE)
        public Object price(String fruit, int count) {
            return new Object();
        }
    }

    @SuppressWarnings("serial") // never serialized
    static final class EmptyTransactions extends AbstractPlatformTransactionManager {

        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }
}
