package io.barrel.p2p.benchmarks.others;

import org.jgroups.Global;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.TLSClientAuth;

/** JGroups with the configuration for TCP that it brings, and TLS. */
final class JGroups {

    private JGroups() {}

    /** A channel that is not connected yet: until then it opens no socket. */
    static JChannel channel(Place place) throws Exception {
        // Read by all its protocols when they are made, instead of the addresses in tcp.xml.
        System.setProperty(Global.BIND_ADDR, place.host());
        JChannel channel = new JChannel("tcp.xml");
        ProtocolStack stack = channel.getProtocolStack();
        TCP tcp = (TCP) stack.getTransport();
        tcp.setBindPort(place.port()).setPortRange(0);
        // Diagnostics listen to multicast.
        tcp.getDiagnosticsHandler().setEnabled(false);
        tcp.tls()
                .enabled(true)
                .setSSLContext(Keys.in(place.directory()).context())
                .setClientAuth(TLSClientAuth.NEED);
        TCPPING discovery = stack.findProtocol(TCPPING.class);
        discovery.setInitialHosts(place.contacts()).setPortRange(0);
        return channel;
    }
}
