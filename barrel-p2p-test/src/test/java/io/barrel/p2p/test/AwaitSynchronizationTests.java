package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.store.Synchronization;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AwaitSynchronizationTests {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void awaitLetsVirtualTimePassUntilItsTimeoutOrTheSynchronization() throws InterruptedException {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            cluster.pause(cluster.node(0));
            TestNode joiner = cluster.add();
            Synchronization sync = joiner.p2p().synchronization();
            Duration before = cluster.now();

            assertThat(sync.await(SECOND)).isFalse();
            assertThat(cluster.now().minus(before)).isEqualTo(SECOND);

            cluster.resume(cluster.node(0));
            assertThat(sync.await(Duration.ofMinutes(1))).isTrue();
            assertThatIllegalArgumentException().isThrownBy(() -> sync.await(Duration.ZERO));

            cluster.stop(joiner);
            assertThatIllegalStateException().isThrownBy(() -> sync.await(SECOND));
        }
    }
}
