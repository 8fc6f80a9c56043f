package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.spring.boot.service.P2pRepeatable;

/** A service of every shop; each answer is the name of the node. */
interface Stock {

    String NAME = "stock";

    /** Idempotent. */
    @P2pRepeatable
    String look();

    /** Must not happen twice. */
    String take();
}
