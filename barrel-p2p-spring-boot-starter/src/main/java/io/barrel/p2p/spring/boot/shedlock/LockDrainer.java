package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.spring.boot.internal.lifecycle.Drainable;
import java.util.concurrent.CompletionStage;

/** Lets locked tasks end before the node leaves its cluster, so that their locks are released. */
final class LockDrainer implements Drainable {

    private final P2pLockProvider provider;

    LockDrainer(P2pLockProvider provider) {
        this.provider = provider;
    }

    @Override
    public void begin() {
        provider.open();
    }

    @Override
    public CompletionStage<Void> finish() {
        return provider.finish();
    }
}
