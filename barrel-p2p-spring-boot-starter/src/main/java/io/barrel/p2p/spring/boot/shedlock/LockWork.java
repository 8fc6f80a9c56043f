package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.spring.boot.autoconfigure.WorkUnderWay;
import java.util.concurrent.CompletionStage;

/** Lets locked tasks end before the node leaves its cluster, so that their locks are released. */
final class LockWork implements WorkUnderWay {

    private final P2pLockProvider provider;

    LockWork(P2pLockProvider provider) {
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
