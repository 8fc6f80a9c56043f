package io.barrel.p2p.test.internal;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.wire.PeerAddress;

/** The host on which a node of a test cluster runs. It stays the same when the node is restarted. */
public interface TestHost extends NodeRuntime {

    /** The address at which others dial it. */
    PeerAddress address();

    /** Configures the node for its host. */
    void configure(BarrelP2pConfig.Builder node);

    /** Stops the threads of the node where they are. */
    void pause();

    /** Lets the threads continue. */
    void resume();

    /** From now on the node is dead: it neither sends nor receives, and its stop is silent. */
    void crash();

    /** Prepares the host for the next start of the node. */
    void revive();
}
