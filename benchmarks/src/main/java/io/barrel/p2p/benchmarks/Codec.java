package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.io.quic.QuicTransportProvider;
import io.barrel.p2p.internal.runtime.QuicRuntime;

/** The QUIC codec of a node. */
enum Codec {
    /** The default of the starter, and that of the raw QUIC program. */
    INCUBATOR,
    /** That of barrel-p2p-netty-quic. */
    NETTY;

    BarrelP2p create(BarrelP2pConfig.Builder configuration) {
        return BarrelP2p.create(
                configuration.build(),
                new QuicRuntime(
                        this == INCUBATOR
                                ? new QuicTransportProvider()
                                : new io.barrel.p2p.internal.io.quic.netty.QuicTransportProvider()));
    }
}
