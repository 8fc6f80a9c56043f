package io.barrel.p2p.test.faults;

import io.barrel.testsupport.Namespaces;
import java.util.List;

/**
 * Hosts and the networks between them, each a namespace, laid by hand, so that they can be as odd as real ones are.
 * Used by one thread, and by a shutdown hook that removes everything.
 */
final class NetworkTopology implements AutoCloseable {

    private final String prefix = Namespaces.newPrefix();
    private final Thread removal = new Thread(() -> Namespaces.removeAll(prefix), "namespace-removal");
    private int cables;

    /** An empty one. Fails if namespaces are not permitted: see {@link Namespaces#assumePermitted}. */
    NetworkTopology() {
        Runtime.getRuntime().addShutdownHook(removal);
    }

    /** A host without any card but loopback. */
    NamespaceNetwork.Host host(int number) {
        NamespaceNetwork.Host host =
                new NamespaceNetwork.Host(number, prefix + "host" + number, NodeMain.ADDRESS_OF_THE_HOST);
        add(host.namespace());
        return host;
    }

    /** A network that hosts are plugged into; it is a router as well, once it has an address. */
    String lan(String name) {
        String lan = prefix + name;
        add(lan);
        within(lan, "link add lan type bridge", "link set lan up");
        sh(lan, "echo 1 > /proc/sys/net/ipv4/ip_forward");
        return lan;
    }

    private void add(String namespace) {
        Namespaces.ip("netns", "add", namespace);
        // An address that is probed first is of no use for a second or two.
        sh(namespace, "echo 0 > /proc/sys/net/ipv6/conf/default/accept_dad");
        within(namespace, "link set lo up");
    }

    /** Gives a host a card with those addresses, each with the length of its prefix. */
    void plug(NamespaceNetwork.Host host, String lan, String card, String... addresses) {
        String cable = "cable" + ++cables;
        within(
                lan,
                "link add " + cable + " type veth peer name " + card + " netns " + host.namespace(),
                "link set " + cable + " master lan up");
        within(host.namespace(), "link set " + card + " up");
        for (String address : addresses) {
            within(host.namespace(), "address add " + address + " dev " + card);
        }
    }

    /** A link between two networks that carries packets up to that size, and silently drops larger ones. */
    void tunnel(String lan, String address, String other, String otherAddress, int mtu) {
        within(
                lan,
                "link add tunnel mtu " + mtu + " type veth peer name tunnel mtu " + mtu + " netns " + other,
                "address add " + address + " dev tunnel",
                "link set tunnel up",
                "rule add ipproto icmp blackhole");
        within(
                other,
                "address add " + otherAddress + " dev tunnel",
                "link set tunnel up",
                "rule add ipproto icmp blackhole");
    }

    /** Runs lines of {@code ip} in a namespace. */
    void within(String namespace, String... lines) {
        Namespaces.ipWithin(namespace, List.of(lines));
    }

    /** Runs a line of the shell in a namespace. */
    void sh(String namespace, String line) {
        Namespaces.ip("netns", "exec", namespace, "sh", "-c", line);
    }

    /** Ends every process that runs on a host, and removes the namespaces. */
    @Override
    public void close() {
        Namespaces.removeAll(prefix);
        Runtime.getRuntime().removeShutdownHook(removal);
    }
}
