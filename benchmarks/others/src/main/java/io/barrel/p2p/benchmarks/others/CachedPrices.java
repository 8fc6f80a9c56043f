package io.barrel.p2p.benchmarks.others;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Objects;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** A local Caffeine cache behind Spring's annotations. */
class CachedPrices {

    @Cacheable(Operations.NAME)
    public Price load(int number) {
        return Price.numbered(number);
    }

    @CacheEvict(Operations.NAME)
    public void evict(int number) {}

    /** Reports each removal, on the thread that removes. */
    @EnableCaching
    @Import(CachedPrices.class)
    static final class Caching {

        @Bean
        Caffeine<Object, Object> caffeine(Arrivals arrivals) {
            return Caffeine.newBuilder()
                    .executor(Runnable::run)
                    .removalListener((key, value, cause) -> arrivals.add((Price) Objects.requireNonNull(value)));
        }
    }
}
