package io.barrel.p2p.spring.boot.example;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import java.time.Duration;
import org.springframework.stereotype.Component;

@Component
class TenantLimits {

    private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
            .addLimit(limit -> limit.capacity(100).refillIntervally(100, Duration.ofHours(1)))
            .build();

    private final ProxyManager<String> buckets;

    TenantLimits(ProxyManager<String> buckets) {
        this.buckets = buckets;
    }

    boolean allows(String tenant) {
        return buckets.getProxy("api:" + tenant, () -> LIMIT).tryConsume(1);
    }
}
