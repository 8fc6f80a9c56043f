package io.barrel.p2p.internal.io.address;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network interface of this host that is up, other than loopback.
 *
 * @param name as the system calls it
 * @param index grows with each interface that is created
 * @param kind what it leads to
 * @param addresses in the order in which they were given to it
 */
record HostInterface(String name, int index, Kind kind, List<Address> addresses) {

    /** Ordered by how likely it leads to other hosts. */
    enum Kind {
        /** A physical network interface, or what looks like one. */
        CARD,
        /** A bridge: the network of this host, or one inside it. */
        BRIDGE,
        /** A tunnel or another point-to-point link, as VPNs have. */
        TUNNEL,
        /** It leads to containers or virtual machines on this host. */
        INNER
    }

    /** How long an address lasts, best first. */
    enum Lifetime {
        /** Until it is removed. */
        STABLE,
        /** For some days, for privacy (RFC 8981). */
        TEMPORARY,
        /** It will be removed soon. */
        DEPRECATED,
        /** It is not in use yet, or never will be: another host may have it. */
        TENTATIVE
    }

    /**
     * An address of an interface.
     *
     * @param address the address
     * @param prefix bits that it has in common with its network
     * @param lifetime how long it lasts, where that is known
     */
    record Address(InetAddress address, int prefix, Lifetime lifetime) {

        /** Whether a host is in the network of this address. */
        boolean isInSubnet(InetAddress host) {
            byte[] local = address.getAddress();
            byte[] other = host.getAddress();
            if (local.length != other.length || prefix <= 0) {
                return false;
            }
            int bits = Math.min(prefix, 8 * local.length);
            for (int i = 0; i < bits; i++) {
                if (((local[i / 8] ^ other[i / 8]) >> (7 - i % 8) & 1) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Names, and on Windows descriptions, of the interfaces that container engines, hypervisors and the kernel create
     * for use within a host.
     */
    private static final Pattern INNER = Pattern.compile(
            "(docker|br-[0-9a-f]{12}|veth|ve-|vb-|virbr|vnet|podman|cni|nerdctl"
                    + "|flannel|cali|cilium|weave|kube|nodelocaldns|lxc|lxd|incus|vmnet|vboxnet|dummy|ifb).*|.*virtual.*");

    private static final Pattern TUNNEL =
            Pattern.compile("(tun|tap|utun|wg|ppp|ipsec|vti|gre|sit|ip6tnl|tailscale|zt[a-z0-9]{8}|wt[0-9]|clat).*"
                    + "|.*(vpn|wireguard|wintun|tunnel).*");

    /** Address, index of the interface, prefix, scope, flags, interface. */
    private static final Pattern IF_INET6 =
            Pattern.compile("([0-9a-f]{32}) [0-9a-f]+ [0-9a-f]+ [0-9a-f]+ ([0-9a-f]{2,6})\\s.*");

    private static final int TENTATIVE_OR_FAILED = 0x48;
    private static final int DEPRECATED = 0x20;
    private static final int TEMPORARY = 0x01;

    /**
     * The interfaces of this host. Asks the system, never the network.
     *
     * @throws IOException if they cannot be listed
     */
    static List<HostInterface> ofThisHost() throws IOException {
        Map<String, Lifetime> lifetime = lifetime(KernelFiles.lines("/proc/net/if_inet6"));
        List<HostInterface> interfaces = new ArrayList<>();
        for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            try {
                if (network.isUp() && !network.isLoopback()) {
                    interfaces.add(new HostInterface(
                            network.getName(), network.getIndex(), kind(network), addresses(network, lifetime)));
                }
            } catch (IOException e) {
                // The interface was removed after it was listed.
            }
        }
        return interfaces;
    }

    /** Java lists the address that was given last first. */
    private static List<Address> addresses(NetworkInterface network, Map<String, Lifetime> lifetime) {
        List<Address> addresses = new ArrayList<>();
        for (InterfaceAddress interfaceAddress : network.getInterfaceAddresses()) {
            // On Windows there are entries without an address.
            if (interfaceAddress != null && interfaceAddress.getAddress() != null) {
                InetAddress address = interfaceAddress.getAddress();
                String key = HexFormat.of().formatHex(address.getAddress());
                addresses.add(new Address(
                        address,
                        interfaceAddress.getNetworkPrefixLength(),
                        lifetime.getOrDefault(key, Lifetime.STABLE)));
            }
        }
        Collections.reverse(addresses);
        return addresses;
    }

    private static Kind kind(NetworkInterface network) throws IOException {
        String name = network.getName();
        List<String> uevent = KernelFiles.lines("/sys/class/net/" + name + "/uevent");
        // The file may describe an interface of the same name in another network namespace, if the process was moved
        // to one.
        boolean isBridge = uevent.contains("DEVTYPE=bridge") && uevent.contains("IFINDEX=" + network.getIndex());
        return kind(name, String.valueOf(network.getDisplayName()), network.isPointToPoint(), isBridge);
    }

    static Kind kind(String name, String description, boolean pointToPoint, boolean bridge) {
        String described = description.toLowerCase(Locale.ROOT);
        if (pointToPoint
                || TUNNEL.matcher(name).matches()
                || TUNNEL.matcher(described).matches()) {
            return Kind.TUNNEL;
        }
        if (INNER.matcher(name).matches() || INNER.matcher(described).matches()) {
            return Kind.INNER;
        }
        return bridge ? Kind.BRIDGE : Kind.CARD;
    }

    /** How long each IPv6 address lasts, by its 32 hex digits. */
    static Map<String, Lifetime> lifetime(List<String> lines) {
        Map<String, Lifetime> lifetime = new HashMap<>();
        for (String line : lines) {
            Matcher address = IF_INET6.matcher(line);
            if (address.matches()) {
                lifetime.put(address.group(1), lifetime(Integer.parseInt(address.group(2), 16)));
            }
        }
        return lifetime;
    }

    private static Lifetime lifetime(int flags) {
        if ((flags & TENTATIVE_OR_FAILED) != 0) {
            return Lifetime.TENTATIVE;
        }
        if ((flags & DEPRECATED) != 0) {
            return Lifetime.DEPRECATED;
        }
        return (flags & TEMPORARY) != 0 ? Lifetime.TEMPORARY : Lifetime.STABLE;
    }
}
