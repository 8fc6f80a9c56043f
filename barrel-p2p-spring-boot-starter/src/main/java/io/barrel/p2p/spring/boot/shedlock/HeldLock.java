package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.internal.client.lock.Lease;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/** A lock that a task has acquired. */
final class HeldLock extends AbstractSimpleLock {

    private final Lease lease;

    HeldLock(Lease lease, LockConfiguration configuration) {
        super(configuration);
        this.lease = lease;
    }

    @Override
    protected void doUnlock() {
        P2pLockProvider.unlock(lease, lockConfiguration.getName());
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration newConfiguration) {
        return P2pLockProvider.extend(lease, newConfiguration);
    }
}
