package io.barrel.p2p.test.faults;

import io.barrel.p2p.test.faults.NamespaceNetwork.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Common network setups of hosts. Nodes on them have a port and a contact, and defaults otherwise. */
enum HostSetup {
    DOCKER(
            "a public address beside the bridge of Docker, which has the same address on every host",
            "203.0.113.1",
            "203.0.113.%d") {
        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String lan = site.lan("lan");
            for (Host host : hosts) {
                site.within(
                        host.namespace(),
                        "link add docker0 type bridge",
                        "address add 172.17.0.1/16 dev docker0",
                        "link add veth0 type veth peer name inside",
                        "link set veth0 master docker0 up",
                        "link set inside up",
                        "link set docker0 up");
                site.plug(host, lan, "eth0", "203.0.113." + host.number() + "/24");
                site.within(host.namespace(), "route add default dev eth0");
            }
        }
    },

    TWO_NETWORKS(
            "two cards, of which one leads nowhere, and a second address that was added later",
            "10.1.0.1",
            "10.1.0.%d") {
        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String lan = site.lan("lan");
            for (Host host : hosts) {
                site.plug(host, site.lan("storage" + host.number()), "eth0", "10.9.0." + host.number() + "/24");
                site.plug(host, lan, "eth1", "10.1.0." + host.number() + "/24", "10.1.0.10" + host.number() + "/24");
                site.within(host.namespace(), "route add default dev eth1");
            }
        }
    },

    IPV6_ONLY("IPv6 only, and cards with different names", "[fd00:77::1]", "[fd00:77:0:0:0:0:0:%d]") {
        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String lan = site.lan("lan");
            for (Host host : hosts) {
                site.plug(host, lan, "ens" + host.number(), "fd00:77::" + host.number() + "/64");
            }
        }
    },

    DEAD_ADDRESS(
            "a contact whose name has an IPv6 address that nobody answers at, and an IPv4 address",
            "seed",
            "10.1.0.%d") {
        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String lan = site.lan("lan");
            for (Host host : hosts) {
                String number = Integer.toString(host.number());
                site.plug(host, lan, "eth0", "10.1.0." + number + "/24", "fd00:77::" + number + "/64");
                site.within(host.namespace(), "route add default dev eth0");
                try {
                    host.etc("hosts", "127.0.0.1 localhost\nfd00:77::99 seed\n10.1.0.1 seed\n");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    },

    LATE_NETWORK("a network that comes up after the nodes have started", "10.1.0.1", "10.1.0.%d") {
        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            // Nothing yet.
        }

        @Override
        void change(NetworkTopology site, List<Host> hosts) {
            String lan = site.lan("lan");
            for (Host host : hosts) {
                site.plug(host, lan, "eth0", "10.1.0." + host.number() + "/24");
                site.within(host.namespace(), "route add default dev eth0");
            }
        }
    },

    NEW_ADDRESS("another address for a node that runs", "10.1.0.1", "10.1.0.%d") {
        @Override
        @Nullable
        String odd(int host) {
            return host == 2 ? "10.1.0.77" : null;
        }

        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            LATE_NETWORK.change(site, hosts);
        }

        @Override
        void change(NetworkTopology site, List<Host> hosts) {
            site.within(
                    hosts.get(1).namespace(),
                    "address delete 10.1.0.2/24 dev eth0",
                    "address add 10.1.0.77/24 dev eth0",
                    "route add default dev eth0");
        }
    },

    TUNNEL("a tunnel of 1,280 bytes that drops what is larger, and ICMP", "10.1.0.1", "10.2.0.%d") {
        @Override
        @Nullable
        String odd(int host) {
            return host == 1 ? "10.1.0.1" : null;
        }

        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String near = site.lan("near");
            String far = site.lan("far");
            site.within(near, "address add 10.1.0.254/24 dev lan");
            site.within(far, "address add 10.2.0.254/24 dev lan");
            site.tunnel(near, "10.3.0.1/24", far, "10.3.0.2/24", 1_280);
            site.within(near, "route add 10.2.0.0/24 via 10.3.0.2");
            site.within(far, "route add 10.1.0.0/24 via 10.3.0.1");
            for (Host host : hosts) {
                boolean isNear = host.number() == 1;
                String lan = isNear ? "10.1.0." : "10.2.0.";
                site.plug(host, isNear ? near : far, "eth0", lan + host.number() + "/24");
                site.within(host.namespace(), "route add default via " + lan + "254");
            }
        }
    },

    NAT("a node behind a router that translates addresses", "203.0.113.1", "203.0.113.%d") {
        @Override
        @Nullable
        String odd(int host) {
            return host == 2 ? "192.168.1.2" : null;
        }

        @Override
        void lay(NetworkTopology site, List<Host> hosts) {
            String open = site.lan("open");
            String home = site.lan("home");
            site.within(home, "address add 192.168.1.254/24 dev lan");
            site.tunnel(open, "10.3.0.1/24", home, "10.3.0.2/24", 1_500);
            site.within(open, "address add 203.0.113.254/24 dev lan");
            site.within(home, "route add default via 10.3.0.1");
            site.sh(
                    home,
                    "nft add table ip nat && nft add chain ip nat out '{ type nat hook postrouting priority 100 ; }'"
                            + " && nft add rule ip nat out oifname tunnel masquerade");
            for (Host host : hosts) {
                boolean isHome = host.number() == 2;
                String lan = isHome ? "192.168.1." : "203.0.113.";
                site.plug(host, isHome ? home : open, "eth0", lan + host.number() + "/24");
                site.within(host.namespace(), "route add default via " + lan + "254");
            }
        }
    };

    private final String text;
    private final String contact;
    private final String addresses;

    HostSetup(String text, String contact, String addresses) {
        this.text = text;
        this.contact = contact;
        this.addresses = addresses;
    }

    /** Where the first node is found. */
    String contact() {
        return contact + ":" + NodeProcess.PORT;
    }

    /** What a node has to advertise in the end, by the number of its host. */
    final String address(int host) {
        String other = odd(host);
        return (other == null ? addresses.formatted(host) : other) + ":" + NodeProcess.PORT;
    }

    /** The address of a host that has another one than its number implies. */
    @Nullable
    String odd(int host) {
        return null;
    }

    /** Lays the network, as it is when the nodes start. */
    abstract void lay(NetworkTopology site, List<Host> hosts);

    /** What happens while they run; nothing unless a situation overrides it. */
    void change(NetworkTopology site, List<Host> hosts) {}

    /** Its description. */
    @Override
    public String toString() {
        return text;
    }
}
