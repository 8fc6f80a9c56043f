package io.barrel.p2p.benchmarks.others;

import io.lettuce.core.SslVerifyMode;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Executors;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import tools.jackson.databind.json.JsonMapper;

/** Redis pub/sub through Spring Data Redis and Lettuce. An eviction publishes its key. */
final class RedisOperations implements Operations {

    static final String JARS =
            "redis|lettuce|react|spring-(data|messaging|tx)|spring-boot-(data|netty|persistence|transaction)";

    private static final String EVICTIONS = "evictions";

    private final StringRedisTemplate template;
    private final CachedPrices cache;
    private final JsonMapper json;

    RedisOperations(StringRedisTemplate template, CachedPrices cache, JsonMapper json) {
        this.template = template;
        this.cache = cache;
        this.json = json;
    }

    static void configure(SpringApplicationBuilder builder, Place place, boolean tls) {
        builder.sources(RedisOperations.class, CachedPrices.Caching.class)
                .properties(
                        "spring.cache.type=caffeine",
                        "spring.data.redis.url=redis://" + Place.text(Network.address(Deployment.SERVER)));
        if (tls) {
            builder.properties(
                    "spring.data.redis.ssl.bundle=redis",
                    "spring.ssl.bundle.pem.redis.truststore.certificate="
                            + Keys.in(place.directory()).pem().toUri());
        }
    }

    /** Only the certificate of this run is trusted, and it names no host. */
    @Bean
    static LettuceClientConfigurationBuilderCustomizer anyHostName(Environment environment) {
        return client -> {
            if (environment.containsProperty("spring.data.redis.ssl.bundle")) {
                client.useSsl().verifyPeer(SslVerifyMode.CA);
            }
        };
    }

    @Bean
    RedisMessageListenerContainer redisMessageListenerContainer(
            RedisConnectionFactory connections, CacheManager caches, Arrivals arrivals) {
        Cache local = Objects.requireNonNull(caches.getCache(NAME));
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        container.setConnectionFactory(connections);
        // One message at a time, as a @P2pListener receives them. The default starts a thread for each.
        container.setTaskExecutor(Executors.newSingleThreadExecutor());
        container.addMessageListener(
                (message, pattern) -> arrivals.add(json.readValue(message.getBody(), Price.class)),
                ChannelTopic.of(NAME));
        container.addMessageListener(
                (message, pattern) ->
                        local.evict(Integer.valueOf(new String(message.getBody(), StandardCharsets.UTF_8))),
                ChannelTopic.of(EVICTIONS));
        return container;
    }

    @Override
    public void perform(Operation operation, int number) {
        if (operation == Operation.EVICTION) {
            cache.evict(number);
            template.convertAndSend(EVICTIONS, Integer.toString(number));
        } else {
            template.convertAndSend(NAME, json.writeValueAsString(Price.numbered(number)));
        }
    }
}
