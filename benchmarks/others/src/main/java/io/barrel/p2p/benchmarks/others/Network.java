package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;

/**
 * Hosts, by their numbers from 0, around a router that can delay every IP packet. Each is a network namespace, and
 * nothing connects them to the machine's network. Needs root, {@code ip}, {@code sysctl} and {@code cc}.
 */
final class Network implements AutoCloseable {

    private static final String ROUTER = "bench-" + ProcessHandle.current().pid();
    private static final String GATEWAY = "10.0.0.254";
    private static final int FIRST_PORT = 7_000;

    private final Deque<String> created = new ConcurrentLinkedDeque<>();

    /** Namespaces outlive a process that is interrupted, and so does redis-server, which ignores its input. */
    private final Thread atExit;

    private final Child line;

    /** Begins without a delay. The delay line is one of the children, and ends with them. */
    Network(int hosts, Children children) throws IOException {
        atExit = new Thread(() -> {
            children.kill();
            delete();
        });
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            line = startRouter(children);
            IntStream.range(0, hosts).forEach(this::connect);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Child startRouter(Children children) throws IOException {
        Path program = children.directory().resolve("delay-line");
        try (InputStream source = Network.class.getResourceAsStream("delay-line.c")) {
            Files.copy(source, Path.of(program + ".c"));
        }
        run("cc", "-O2", "-o", program.toString(), program + ".c");
        add(ROUTER);
        // The reverse path filter would drop what comes back from the line.
        ip("netns exec " + ROUTER
                + " sysctl net.ipv4.ip_forward=1 net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0");
        Child started = children.start(new ProcessBuilder("ip", "netns", "exec", ROUTER, program.toString()));
        started.ask("0");
        ip(ROUTER, "link set line up txqueuelen 10000"); // the default queue drops packets of a bulk transfer
        ip(ROUTER, "rule add priority 2 not iif line lookup 1");
        return started;
    }

    private void connect(int host) {
        String name = name(host);
        add(name);
        ip(ROUTER, "link add name veth" + host + " up type veth peer name eth0 netns " + name);
        ip(ROUTER, "address add " + GATEWAY + " peer " + ipAddress(host) + " dev veth" + host);
        ip(name, "address add " + ipAddress(host) + " peer " + GATEWAY + " dev eth0");
        ip(name, "link set eth0 up");
        ip(name, "link set lo up");
        ip(name, "route add 10.0.0.0/24 via " + GATEWAY);
    }

    private void add(String name) {
        ip("netns add " + name);
        created.push(name);
    }

    /** Applies to open connections too. Without a delay, packets bypass the line, which takes CPU time for each. */
    void set(Delay delay) {
        line.ask(Long.toString(delay.micros()));
        ip(ROUTER, "route replace " + (delay.equals(Delay.NONE) ? "throw default" : "default dev line") + " table 1");
    }

    /** Exempts the packets between two hosts from every delay. */
    void shareZone(int one, int other) {
        ip(ROUTER, "rule add priority 1 from " + ipAddress(one) + " to " + ipAddress(other) + " lookup main");
        ip(ROUTER, "rule add priority 1 from " + ipAddress(other) + " to " + ipAddress(one) + " lookup main");
    }

    /** A host's address, with a port that no other host uses. */
    static InetSocketAddress address(int host) {
        return new InetSocketAddress(ipAddress(host), FIRST_PORT + host);
    }

    /** Changes a command so that it runs on that host. */
    static ProcessBuilder on(int host, ProcessBuilder command) {
        command.command().addAll(0, List.of("ip", "netns", "exec", name(host)));
        return command;
    }

    private static String ipAddress(int host) {
        return "10.0.0." + (host + 1);
    }

    private static String name(int host) {
        return ROUTER + "-" + host;
    }

    @Override
    public void close() {
        delete();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private synchronized void delete() {
        for (String name = created.poll(); name != null; name = created.poll()) {
            ip("netns delete " + name);
        }
    }

    private static void ip(String namespace, String arguments) {
        ip("-n " + namespace + " " + arguments);
    }

    private static void ip(String arguments) {
        run(("ip " + arguments).split(" ", -1));
    }

    private static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + ": " + output.strip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
