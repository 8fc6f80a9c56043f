package io.barrel.p2p.test.faults;

import io.barrel.testsupport.Command;
import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Hosts in network namespaces, each joined by a cable (veth) to one router, which is a namespace too. The router
 * forwards between all of them, but for what is cut: it drops such packets silently, as a broken network does.
 *
 * <p>Hosts are numbered from 1. Used by one thread, and by a shutdown hook that removes everything.
 */
final class NamespaceNetwork implements AutoCloseable {

    private static final int MAX_HOSTS = 250;

    /** The routing table by which the router takes a packet as its own. It has no open port. */
    private static final int REJECT_TABLE = 7;

    private final String prefix = Namespaces.newPrefix();
    private final String router = prefix + "router";
    private final List<Host> hosts;
    private final Deque<Change> undo = new ArrayDeque<>();
    private final Thread removal = new Thread(() -> Namespaces.removeAll(prefix), "namespace-removal");

    /** A host: its namespace, and the address others reach it at. */
    record Host(int number, String namespace, String address) {

        /** What to write before a program to run it here. */
        List<String> exec() {
            return List.of("ip", "netns", "exec", namespace);
        }

        /** Gives programs that are run here later a file of their own in the place of one below {@code /etc}. */
        void etc(String name, String text) throws IOException {
            Path directory = Files.createDirectories(Namespaces.etc(namespace));
            Files.writeString(directory.resolve(name), text);
        }
    }

    private record Change(String namespace, List<String> lines) {}

    /** A network of that many hosts. Fails if namespaces are not permitted: see {@link Namespaces#assumePermitted}. */
    NamespaceNetwork(int hosts) {
        if (hosts < 1 || hosts > MAX_HOSTS) {
            throw new IllegalArgumentException("not a number of hosts: " + hosts);
        }
        this.hosts = IntStream.rangeClosed(1, hosts)
                .mapToObj(number -> new Host(number, prefix + "host" + number, "10.77." + number + ".2"))
                .toList();
        Runtime.getRuntime().addShutdownHook(removal);
        try {
            build();
        } catch (RuntimeException e) {
            close();
            throw new IllegalStateException("The network could not be made", e);
        }
    }

    private void build() {
        Namespaces.ip("netns", "add", router);
        Namespaces.ipWithin(router, List.of("link set lo up"));
        for (Host host : hosts) {
            Namespaces.ip("netns", "add", host.namespace());
            String cable = cable(host);
            String gateway = "10.77." + host.number() + ".1";
            Namespaces.ipWithin(
                    router,
                    List.of(
                            "link add " + cable + " type veth peer name eth0 netns " + host.namespace(),
                            "address add " + gateway + "/24 dev " + cable,
                            "link set " + cable + " up"));
            Namespaces.ipWithin(
                    host.namespace(),
                    List.of(
                            "link set lo up",
                            "address add " + host.address() + "/24 dev eth0",
                            "link set eth0 up",
                            "route add default via " + gateway));
        }
        // Without accept_local, a router that rejects packets in both directions takes their senders for forged.
        String forward = "echo 1 > /proc/sys/net/ipv4/ip_forward && echo 1 > /proc/sys/net/ipv4/conf/all/accept_local";
        Namespaces.ip("netns", "exec", router, "sh", "-c", forward);
    }

    Host host(int number) {
        return hosts.get(number - 1);
    }

    List<Host> hosts() {
        return hosts;
    }

    /** Silently drops all packets between two hosts from now on. */
    void cut(int one, int other) {
        split(List.of(one), List.of(other));
    }

    /** What {@code from} sends to {@code to} is dropped silently; the other direction works. */
    void cutOneWay(int from, int to) {
        drop(List.of(flow(from, to)));
    }

    /** What {@code from} sends to {@code to} is refused by its own kernel: the call that sends fails. */
    void refuseOneWay(int from, int to) {
        String route = " blackhole " + host(to).address() + "/32";
        change(host(from).namespace(), List.of("route add" + route), List.of("route delete" + route));
    }

    /** Silently drops all packets between the hosts on the left and those on the right. */
    void split(List<Integer> left, List<Integer> right) {
        List<String> flows = new ArrayList<>();
        for (int one : left) {
            for (int other : right) {
                flows.add(flow(one, other));
                flows.add(flow(other, one));
            }
        }
        drop(flows);
    }

    /** The router answers what {@code from} sends to {@code to} with ICMP "port unreachable", like a REJECT rule. */
    void rejectOneWay(int from, int to) {
        String rule = " priority 200 " + flow(from, to) + " ipproto udp table " + REJECT_TABLE;
        String address = host(to).address() + "/32 dev lo";
        change(
                router,
                List.of(
                        "route replace local default dev lo table " + REJECT_TABLE,
                        "rule add" + rule,
                        // The router answers only from an address that it has. Other packets to it are still forwarded.
                        "address replace " + address,
                        "route flush table local match " + address + " scope host"),
                List.of("rule delete" + rule));
    }

    /**
     * As {@link #rejectOneWay}, but for the packets from a node's own port: its links work, and its probes get forged
     * refusals.
     */
    void forgeRefusals(int from, int to) {
        String rule = " priority 100 " + flow(from, to) + " ipproto udp sport " + NodeProcess.PORT + " table main";
        change(router, List.of("rule add" + rule), List.of("rule delete" + rule));
        rejectOneWay(from, to);
    }

    /**
     * The router runs these lines of {@code nft}; false if that program or the kernel's support is missing. Not undone
     * by {@link #restore}.
     */
    boolean nft(String lines) {
        return Command.of("ip", "netns", "exec", router, "nft", "-f", "-")
                        .run(lines + "\n")
                        .code()
                == 0;
    }

    /** How many ICMP messages "destination unreachable" a host has received since the network was made. */
    long refusals(int host) {
        List<List<String>> icmp = Namespaces.ip("netns", "exec", host(host).namespace(), "cat", "/proc/net/snmp")
                .lines()
                .filter(line -> line.startsWith("Icmp:"))
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
        return Long.parseLong(icmp.get(1).get(icmp.get(0).indexOf("InDestUnreachs")));
    }

    /** Pulls the host's cable: its interface loses the carrier. */
    void unplug(int host) {
        String link = "link set " + cable(host(host));
        change(router, List.of(link + " down"), List.of(link + " up"));
    }

    /** Bytes that a host sent since the network was made, all headers included. */
    long sent(int host) {
        return Long.parseLong(Namespaces.ip(
                "netns", "exec", host(host).namespace(), "cat", "/sys/class/net/eth0/statistics/tx_bytes"));
    }

    /** Ends all faults. */
    void restore() {
        while (!undo.isEmpty()) {
            Change change = undo.pop();
            Namespaces.ipWithin(change.namespace(), change.lines());
        }
    }

    private void drop(List<String> flows) {
        change(
                router,
                flows.stream().map(flow -> "rule add " + flow + " blackhole").toList(),
                flows.stream().map(flow -> "rule delete " + flow + " blackhole").toList());
    }

    private void change(String namespace, List<String> lines, List<String> inverse) {
        Namespaces.ipWithin(namespace, lines);
        undo.push(new Change(namespace, inverse));
    }

    private String flow(int from, int to) {
        return "from " + host(from).address() + " to " + host(to).address();
    }

    private static String cable(Host host) {
        return "cable" + host.number();
    }

    /** Ends every process that runs on a host, and removes the namespaces. */
    @Override
    public void close() {
        Namespaces.removeAll(prefix);
        Runtime.getRuntime().removeShutdownHook(removal);
    }
}
