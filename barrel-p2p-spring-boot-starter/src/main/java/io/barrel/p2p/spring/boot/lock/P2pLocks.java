package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.keyed.LocksClient;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.DistributedLocks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Locks by key across the instances of the application, as {@link DistributedLocks} describes them. Available as a
 * bean. A node takes part in locks only if the application uses this bean or {@link P2pLock}. A preview. Thread-safe.
 *
 * @since 0.1.0+10
 */
public final class P2pLocks implements DistributedLocks {

    private final LocksClient locks;

    P2pLocks(BarrelP2p node) {
        this.locks = node.locksClient();
        locks.enable();
    }

    /**
     * The lock of the {@link P2pLock} method that this thread runs; if such methods are nested, that of the innermost.
     * The method must not close it.
     *
     * @throws IllegalStateException if this thread runs no such method
     */
    public static DistributedLock current() {
        return LockInterceptor.current();
    }

    @Override
    public DistributedLock acquire(String key, Duration wait) {
        return locks.acquire(key, wait);
    }

    @Override
    public Optional<DistributedLock> tryAcquire(String key) {
        return locks.tryAcquire(key);
    }

    @Override
    public CompletionStage<DistributedLock> acquireAsync(String key, Duration wait) {
        return locks.acquireAsync(key, wait);
    }

    DistributedLock acquireDetached(String key, Duration wait) {
        return locks.acquireDetached(key, wait);
    }
}
