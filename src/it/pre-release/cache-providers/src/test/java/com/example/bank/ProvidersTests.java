package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;

import io.barrel.p2p.BarrelP2p;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.cache2k.extra.spring.SpringCache2kCacheManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

@ExtendWith(OutputCaptureExtension.class)
class ProvidersTests {

    private static final String EHCACHE = """
            <config xmlns="http://www.ehcache.org/v3" xmlns:jsr107="http://www.ehcache.org/v3/jsr107">
                <service><jsr107:defaults enable-statistics="true"/></service>
                <cache alias="balances"><key-type>java.lang.Long</key-type><heap>10000</heap></cache>
                %s
            </config>
            """;

    @TempDir
    Path directory;

    private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(ConfigurableApplicationContext::close);
    }

    private SpringApplicationBuilder node(String... properties) {
        return new SpringApplicationBuilder(BankApplication.class)
                .properties(properties)
                .properties(
                        "spring.datasource.url=jdbc:h2:mem:" + directory.getFileName(),
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.advertise-address=127.0.0.1",
                        "barrel.p2p.listen-port=0",
                        "barrel.p2p.node-name=bank" + nodes.size() + "@localhost",
                        "barrel.p2p.data-dir=" + directory.resolve("data" + nodes.size()),
                        "barrel.p2p.discovery.dir=" + directory.resolve("discovery"));
    }

    /** JCache has one manager for each file in a JVM. */
    private SpringApplicationBuilder ehcache(String... regions) throws IOException {
        List<String> caches = Stream.of(regions)
                .map("<cache alias=\"%s\"><heap>10</heap></cache>"::formatted)
                .toList();
        Path file =
                Files.writeString(directory.resolve(nodes.size() + ".xml"), EHCACHE.formatted(String.join("", caches)));
        return node("spring.cache.jcache.config=" + file.toUri());
    }

    private static SpringApplicationBuilder with(SpringApplicationBuilder node, CacheManager manager) {
        return node.initializers((GenericApplicationContext context) ->
                context.registerBean("cacheManager", CacheManager.class, () -> manager));
    }

    private ConfigurableApplicationContext start(SpringApplicationBuilder builder) {
        ConfigurableApplicationContext node = builder.run();
        nodes.add(node);
        await().until(() -> nodes.stream()
                .allMatch(
                        each -> each.getBean(BarrelP2p.class).roster().members().size() == nodes.size()));
        return node;
    }

    private static RestClient actuator(ConfigurableApplicationContext node) {
        return RestClient.create(
                "http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + "/actuator");
    }

    private static List<String> shared(ConfigurableApplicationContext node) {
        return actuator(node)
                .get()
                .uri("/p2p/caches")
                .retrieve()
                .body(JsonNode.class)
                .findValuesAsString("cache");
    }

    private static double hits(ConfigurableApplicationContext node) {
        return node.getBean(MeterRegistry.class)
                .get("cache.gets")
                .tags("name", "balances", "result", "hit")
                .functionCounter()
                .count();
    }

    private static void assertCachesAndEvicts(
            ConfigurableApplicationContext writer, ConfigurableApplicationContext reader) {
        Bank bank = reader.getBean(Bank.class);
        bank.set(1, 100);
        assertThat(List.of(bank.balance(1), bank.balance(1))).containsOnly(100);
        assertThat(hits(reader)).isOne();
        writer.getBean(Bank.class).set(1, 40);
        await().until(() -> bank.balance(1) == 40);
    }

    @Test
    void ehcacheEvictsOnAllNodesAndHidesHibernatesRegions() throws IOException {
        var one = start(ehcache("accounts", "owners"));
        var other = start(ehcache("accounts", "owners"));
        assertThat(shared(other)).containsExactly("balances");
        assertCachesAndEvicts(one, other);

        Bank bank = one.getBean(Bank.class);
        one.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            bank.set(1, 0);
            assertThat(bank.balance(1)).isZero();
            transaction.setRollbackOnly();
        });
        assertThat(bank.balance(1)).isEqualTo(40);

        JCacheCacheManager manager = other.getBean(JCacheCacheManager.class);
        assertThat(manager.getCacheManager()).isSameAs(other.getBean(javax.cache.CacheManager.class));
        for (long id = 2; id < 3_000; id++) {
            manager.getCache("balances").get(id, () -> 0);
        }
        actuator(one)
                .post()
                .uri("/p2p/caches/balances")
                .body(Map.of("key", "2"))
                .retrieve()
                .toBodilessEntity();
        await().until(() -> manager.getCache("balances").get(2L) == null);
        assertThat(manager.getCache("balances").get(3L)).isNotNull();
        actuator(one).delete().uri("/caches").retrieve().toBodilessEntity();
        await().until(() -> manager.getCache("balances").get(3L) == null);
        assertThat(shared(one)).containsExactly("balances");
    }

    @Test
    void regionsOfQueriesAndThoseWithAPrefixAreHidden() throws IOException {
        var node = start(ehcache(
                        "b.accounts",
                        "b.owners",
                        "b.default-query-results-region",
                        "b.default-update-timestamps-region",
                        "b.reports")
                .properties(
                        "spring.jpa.properties.hibernate.cache.use_query_cache=true",
                        "spring.jpa.properties.hibernate.cache.region_prefix=b"));
        node.getBean(CacheManager.class).getCache("b.accounts").put("also", "by the application");
        node.getBean(Bank.class).set(1, 100);
        node.getBean(Bank.class).balance(1);
        assertThat(shared(node)).containsExactly("balances");
    }

    @Test
    void cache2kEvictsOnAllNodes(CapturedOutput output) {
        var boot = start(node("spring.cache.type=cache2k", "spring.cache.cache-names=balances"));
        var own = start(with(node(), new SpringCache2kCacheManager("own")));
        assertCachesAndEvicts(own, boot);
        own.getBean(Bank.class).balance(1);
        boot.getBean(SpringCache2kCacheManager.class).getCache("balances").evict(1L);
        await().until(() -> own.getBean(CacheManager.class).getCache("balances").get(1L) == null);
        assertThat(output.getOut()).doesNotContain("CglibAopProxy", "evictions_local");
    }

    @Test
    void warningOfAJCacheManagerAdmitsItsDoubtAndSaysHowToAcknowledgeIt(CapturedOutput output) throws IOException {
        String unwrapped = "--barrel.p2p.cache.wrap=false";
        ehcache().run(unwrapped).close();
        assertThat(output.getOut())
                .contains("cannot tell whether the JCache provider of the cache manager cacheManager")
                .contains("add 'evictions_local:cacheManager' to barrel.p2p.problems.acknowledged");

        ehcache()
                .run(unwrapped, "--barrel.p2p.problems.acknowledged=evictions_local:cacheManager")
                .close();
        assertThat(output.getOut()).contains("evictions_local:cacheManager is acknowledged");
    }

    @Test
    void readThroughLoaderIsReported(CapturedOutput output) {
        CacheManager loading =
                new SpringCache2kCacheManager("loading").addCache("balances", cache -> cache.loader(key -> null));
        start(with(node(), loading))
                .getBean(CacheManager.class)
                .getCache("balances")
                .get(1L);
        assertThat(output.getOut()).containsOnlyOnce("cache_degraded:balances/bypassed");
    }

    @Test
    void subclassOfTheManagerOfRedisIsLeftAlone(CapturedOutput output) {
        CacheManager redis =
                new RedisCacheManager(mock(RedisCacheWriter.class), RedisCacheConfiguration.defaultCacheConfig()) {};
        assertThat(start(with(node(), redis)).getBean(CacheManager.class)).isSameAs(redis);
        assertThat(output.getOut()).doesNotContain("evictions_local");
    }

    @Test
    void cacheOfRedisInAnotherManagerIsNotCleared() {
        RedisCacheWriter redis = mock(RETURNS_MOCKS);
        SimpleCacheManager mixed = new SimpleCacheManager();
        mixed.setCaches(List.of(RedisCacheManager.builder(redis).build().getCache("balances")));
        assertThat(shared(start(with(node(), mixed)))).isEmpty();
        assertThat(mockingDetails(redis).getInvocations())
                .extracting(call -> call.getMethod().getName())
                .containsOnly("getCacheStatistics");
    }
}
