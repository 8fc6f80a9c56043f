package io.barrel.p2p.benchmarks.others;

import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.TrustManagerFactory;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.SslVerificationMode;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Redisson's locks, and Bucket4j's buckets through Lettuce. Both trust the certificate of this run. */
final class RedisKeys {

    final ProxyManager<String> buckets;
    private final RedissonClient redisson;

    RedisKeys(SpringApplicationBuilder builder, Place place) {
        builder.run();
        String url = "rediss://" + Place.text(Network.address(Deployment.SERVER));
        TrustManagerFactory trusted;
        try {
            trusted = Keys.in(place.directory()).trusted();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("The certificate cannot be read", e);
        }
        Config config = new Config();
        config.setSslTrustManagerFactory(trusted);
        config.setSslVerificationMode(SslVerificationMode.CA_ONLY);
        config.useSingleServer().setAddress(url);
        redisson = Redisson.create(config);

        RedisURI uri = RedisURI.create(url);
        uri.setVerifyPeer(SslVerifyMode.CA);
        RedisClient lettuce = RedisClient.create(uri);
        lettuce.setOptions(ClientOptions.builder()
                .sslOptions(SslOptions.builder().trustManager(trusted).build())
                .build());
        buckets = Bucket4jLettuce.casBasedBuilder(
                        lettuce.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE)))
                .build();
    }

    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
    void lockAndUnlock(String key) {
        RLock lock = redisson.getLock(key);
        lock.lock();
        lock.unlock();
    }
}
