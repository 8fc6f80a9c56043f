package io.barrel.p2p.internal.io.quic;

import io.netty.util.NetUtil;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The addresses at which packets may reach this host. */
final class HostAddresses {

    /**
     * Every address of 127.0.0.0/8 reaches a Linux host, but its interface only names 127.0.0.1. Distributions give the
     * host's own name one of these: Debian and its derivatives the first, SUSE the second.
     */
    private static final List<InetAddress> HOSTNAME_LOOPBACKS = List.of(
            NetUtil.createInetAddressFromIpAddressString("127.0.1.1"),
            NetUtil.createInetAddressFromIpAddressString("127.0.0.2"));

    private HostAddresses() {}

    /**
     * The addresses of all interfaces that are up. Without link-local ones: a host has one for each interface, and what
     * comes to it is answered from it anyway. Takes milliseconds where there are many interfaces.
     *
     * @throws UncheckedIOException if they cannot be listed
     */
    static Set<InetAddress> current() {
        Set<InetAddress> addresses = new LinkedHashSet<>();
        try {
            for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (isUp(network)) {
                    network.inetAddresses()
                            .filter(address -> !address.isLinkLocalAddress())
                            .forEach(addresses::add);
                }
            }
        } catch (SocketException e) {
            throw new UncheckedIOException("the network interfaces cannot be listed", e);
        }
        addresses.addAll(HOSTNAME_LOOPBACKS);
        return addresses;
    }

    private static boolean isUp(NetworkInterface network) {
        try {
            return network.isUp();
        } catch (SocketException e) {
            // The interface was removed after it was listed.
            return false;
        }
    }
}
