package io.barrel.p2p.transport.quic;

import io.barrel.p2p.transport.TransportConfig;
import io.barrel.p2p.transport.TransportProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transport of this package. Can be created without the codec on the class path. */
public final class QuicTransportProvider implements TransportProvider {

    private static final Logger log = LoggerFactory.getLogger(QuicTransportProvider.class);

    @Override
    public Bound bind(TransportConfig config) {
        log.atInfo().log("Using the QUIC codec {}", CodecRelease.current());
        return QuicTransport.bind(config);
    }
}
