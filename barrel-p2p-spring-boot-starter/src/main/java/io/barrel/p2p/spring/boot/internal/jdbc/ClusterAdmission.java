package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.node.JoinStatus;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Whether the cluster refuses this node, for the parts that write to its tables directly. Discovery writes its volatile
 * fields, and any thread may read them or wait on the latch.
 */
public final class ClusterAdmission {

    /**
     * How long a caller waits for the cluster's answer. That is longer than a join status stays pending, so the time
     * runs out only if the node stops meanwhile.
     */
    private static final long TIMEOUT_SECONDS = 45;

    private volatile CountDownLatch decided = new CountDownLatch(1);
    private volatile boolean expected;
    private volatile boolean refused;

    /** Sets whether callers wait for an answer, which can come only if the registry may list other nodes. */
    void expect(boolean answer) {
        expected = answer;
    }

    /** Follows the status of the node. One thread at a time. */
    void decide(JoinStatus status) {
        if (!status.isPending()) {
            refused = status.mustNotWrite();
            decided.countDown();
        } else if (decided.getCount() == 0) {
            decided = new CountDownLatch(1);
        }
    }

    public boolean isRefused() {
        return refused;
    }

    /**
     * Waits until the cluster has answered this starting node, and throws an {@link IllegalStateException} if the node
     * is refused.
     */
    public void require() {
        if (!await()) {
            throw new IllegalStateException(NodeRegistry.REFUSED);
        }
    }

    /** Waits as {@link #require} does, and returns whether the node is admitted. */
    boolean await() {
        try {
            if (expected && decided.getCount() > 0 && !decided.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                expected = false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while this node joined its cluster", e);
        }
        return !refused;
    }
}
