package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.node.JoinStatus;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Whether the cluster refuses this node, for the parts that write to its tables directly. Any thread. */
public final class ClusterAdmission {

    /** Longer than a status is pending. Only a node that stops meanwhile uses it up. */
    private static final long TIMEOUT_SECONDS = 45;

    private volatile CountDownLatch decided = new CountDownLatch(1);
    private volatile boolean expected;
    private volatile boolean refused;

    /** Whether other nodes may be listed, whose answer is worth waiting for. */
    void expect(boolean answer) {
        expected = answer;
    }

    /** Follows the status of the node. One thread at a time. */
    void decide(JoinStatus status) {
        if (!status.isPending()) {
            refused = status == JoinStatus.REFUSED;
            decided.countDown();
        } else if (decided.getCount() == 0) {
            decided = new CountDownLatch(1);
        }
    }

    public boolean isRefused() {
        return refused;
    }

    /** Waits for the answer to a starting node, and throws an {@link IllegalStateException} if it is refused. */
    public void require() {
        if (!await()) {
            throw new IllegalStateException(NodeRegistry.REFUSED);
        }
    }

    /** Waits in the same way, and returns whether the node is admitted. */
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
