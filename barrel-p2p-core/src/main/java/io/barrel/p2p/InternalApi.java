package io.barrel.p2p;

import io.barrel.p2p.lock.Locks;

/** What the starter needs of a node and applications must not use: it may change in any release. */
public final class InternalApi {

    private InternalApi() {}

    /** The locks behind the starter's provider for ShedLock. The same object over restarts. */
    public static Locks locks(BarrelP2p node) {
        return node.locks();
    }
}
