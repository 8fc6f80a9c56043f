package io.barrel.p2p.spring.boot.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.test.ClusterBuilder;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/** Nodes in virtual time, each with a provider. A call that waits lets the time pass. */
final class LockCluster implements AutoCloseable {

    static final String JOB = "job";
    static final Duration LONG = Duration.ofMinutes(10);

    final InMemoryCluster nodes;
    private final Map<TestNode, P2pLockProvider> providers = new HashMap<>();

    LockCluster(int size) {
        this(builder(size));
    }

    /** A builder with the same seed in each run, unless {@link ClusterBuilder#SEED_PROPERTY} is set. */
    static ClusterBuilder builder(int size) {
        return TestCluster.builder(size).seed(Long.getLong(ClusterBuilder.SEED_PROPERTY, 1));
    }

    LockCluster(ClusterBuilder builder) {
        nodes = builder.inMemory();
        nodes.awaitConnected();
        nodes.advance(Duration.ofSeconds(5));
    }

    TestNode node(int index) {
        return nodes.node(index);
    }

    P2pLockProvider provider(TestNode node) {
        return providers.computeIfAbsent(node, key -> new P2pLockProvider(key.p2p()));
    }

    static LockConfiguration configuration(String name, Duration atMost, Duration atLeast) {
        return new LockConfiguration(Instant.now(), name, atMost, atLeast);
    }

    Optional<SimpleLock> lock(TestNode node, String name, Duration atMost, Duration atLeast) {
        return provider(node).lock(configuration(name, atMost, atLeast));
    }

    Optional<SimpleLock> lock(TestNode node) {
        return lock(node, JOB, LONG, Duration.ZERO);
    }

    SimpleLock take(TestNode node, Duration atMost, Duration atLeast) {
        return lock(node, JOB, atMost, atLeast).orElseThrow(() -> new AssertionError(node + " was refused"));
    }

    SimpleLock take(TestNode node) {
        return take(node, LONG, Duration.ZERO);
    }

    void assertLocked(TestNode from) {
        assertThat(lock(from)).as("the lock on %s", from).isEmpty();
    }

    void assertFree(TestNode from) {
        take(from).unlock();
    }

    /** Makes a node the one that decides, by being the first to send a request. */
    TestNode decider(int index) {
        TestNode node = node(index);
        assertFree(node);
        assertThat(node.p2p().leaders().leader("shedlock:" + JOB).map(Leader::node))
                .contains(node.name());
        return node;
    }

    void advance(Duration time) {
        nodes.advance(time);
    }

    /** Lets time pass until that long after a moment. */
    void advanceTo(Duration moment, Duration later) {
        Duration left = moment.plus(later).minus(nodes.now());
        nodes.advance(left.isNegative() ? Duration.ZERO : left);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
