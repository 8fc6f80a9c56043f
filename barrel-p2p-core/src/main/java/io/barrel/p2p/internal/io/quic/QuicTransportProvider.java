package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transport of this package. Can be created without the codec on the class path. */
public final class QuicTransportProvider implements TransportProvider {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.QuicTransportProvider");

    @Override
    public Bound bind(TransportConfig config) {
        log.atInfo().log("Using the QUIC codec {}", CodecVersion.current());
        return QuicTransport.bind(config);
    }
}
