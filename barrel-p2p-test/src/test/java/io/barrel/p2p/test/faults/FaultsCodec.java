package io.barrel.p2p.test.faults;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.io.quic.QuicTransportProvider;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import java.util.Locale;

/** The QUIC codec of the fault tests: {@code -Dfaults.codec=incubator}, {@code netty}, or by default {@code mixed}. */
enum FaultsCodec {
    INCUBATOR,
    NETTY,
    /** Nodes with consecutive numbers have different codecs. */
    MIXED;

    private static final String PROPERTY = "faults.codec";

    static FaultsCodec configured() {
        return valueOf(System.getProperty(PROPERTY, "mixed").toUpperCase(Locale.ROOT));
    }

    /** Configures another JVM. */
    String option() {
        return "-D" + PROPERTY + "=" + name();
    }

    BarrelP2p create(BarrelP2pConfig config) {
        boolean incubator = this == INCUBATOR
                || (this == MIXED && String.valueOf(config.nodeName()).hashCode() % 2 == 0);
        return BarrelP2p.create(config, incubator ? new QuicRuntime(new QuicTransportProvider()) : new QuicRuntime());
    }
}
