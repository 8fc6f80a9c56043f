package io.barrel.p2p.spring.boot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.autoconfigure.P2pBucket4jAutoConfiguration;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.BucketExceptions.BucketExecutionException;
import io.github.bucket4j.distributed.BucketProxy;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Bucket4j's proxy manager on the first of two nodes in virtual time. The second one has no Bucket4j. */
class Bucket4jTests {

    private static final BucketConfiguration TEN_AN_HOUR = BucketConfiguration.builder()
            .addLimit(limit -> limit.capacity(10).refillGreedy(10, Duration.ofHours(1)))
            .build();

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(2);

    private final BarrelP2p node = cluster.node(0).p2p();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withBean(BarrelP2p.class, () -> node, bean -> bean.setDestroyMethodName(""))
            .withBean(P2pProperties.class, () -> mock(P2pProperties.class))
            .withConfiguration(AutoConfigurations.of(P2pBucket4jAutoConfiguration.class));

    @SuppressWarnings("unchecked") // its keys are strings
    private static ProxyManager<String> buckets(ApplicationContext context) {
        return context.getBean(ProxyManager.class);
    }

    @Test
    void bucketRefillsByTheClockOfTheNodeAndCanBeRemoved() {
        runner.run(context -> {
            assertThat(node.buckets().status()).isEmpty();
            BucketProxy bucket = buckets(context).getProxy("a", () -> TEN_AN_HOUR);
            assertThat(bucket.tryConsumeAsMuchAsPossible()).isEqualTo(10);
            assertThat(node.buckets().status().orElseThrow().seats().owners()).containsOnlyKeys("n1@test");

            cluster.advance(Duration.ofMinutes(7));
            AsyncProxyManager<String> async = buckets(context).asAsync();
            assertThat(context.getBean(AsyncProxyManager.class)).isSameAs(async);
            assertThat(async.builder()
                            .build("a", () -> CompletableFuture.completedFuture(TEN_AN_HOUR))
                            .getAvailableTokens()
                            .join())
                    .isOne();

            async.removeProxy("a").join();
            assertThat(buckets(context).getProxyConfiguration("a")).isEmpty();
            node.stop();
            assertThatExceptionOfType(BucketExecutionException.class)
                    .isThrownBy(() -> bucket.tryConsume(1))
                    .withMessageContaining("has stopped");
        });
    }

    @Test
    void bucketExpiresAsTheStrategyOfTheApplicationSays() {
        runner.withBean(
                        ExpirationAfterWriteStrategy.class,
                        () -> ExpirationAfterWriteStrategy.fixedTimeToLive(Duration.ofSeconds(10)))
                .run(context -> {
                    buckets(context).getProxy("a", () -> TEN_AN_HOUR).tryConsume(1);
                    cluster.advance(Duration.ofSeconds(9));
                    assertThat(node.buckets().status().orElseThrow().buckets()).isOne();

                    cluster.advance(Duration.ofSeconds(2));

                    assertThat(node.buckets().status().orElseThrow().buckets()).isZero();
                });
    }

    @Test
    void backsOffForAProxyManagerOfTheApplicationOrByProperty() {
        runner.withBean(AsyncProxyManager.class, () -> mock(AsyncProxyManager.class))
                .run(context -> assertThat(context).doesNotHaveBean(ProxyManager.class));
        runner.withPropertyValues("barrel.p2p.bucket4j.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(ProxyManager.class));
    }
}
