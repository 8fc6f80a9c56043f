package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.spring.boot.service.P2pIdempotent;

/** A service of every shop; each answer is the name of the node. */
interface Stock {

    String NAME = "stock";

    /** Idempotent. */
    @P2pIdempotent
    String look();

    /** Must not happen twice. */
    String take();
}
