package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A network namespace for each member, so that the kernel limits the rate of ICMP as between hosts. Their bridge has a
 * namespace too, so nothing connects them to the machine's network. Needs root and {@code ip}.
 */
final class Namespaces implements Network {

    static final boolean CHOSEN = Boolean.getBoolean("bench.namespaces");

    private static final String BRIDGE = "bench-" + ProcessHandle.current().pid();
    private static final int FIRST_PORT = 7_000;

    private final Deque<String> created = new ConcurrentLinkedDeque<>();

    /** Namespaces outlive a process that is interrupted. */
    private final Thread atExit = new Thread(this::delete);

    private Namespaces() {}

    static Namespaces create(int members) {
        Namespaces namespaces = new Namespaces();
        Runtime.getRuntime().addShutdownHook(namespaces.atExit);
        try {
            namespaces.connect(members);
            return namespaces;
        } catch (RuntimeException e) {
            namespaces.close();
            throw e;
        }
    }

    private void connect(int members) {
        add(BRIDGE);
        ip("-n " + BRIDGE + " link add name switch up type bridge");
        for (int member = 0; member < members; member++) {
            String name = name(member);
            add(name);
            ip("-n " + BRIDGE + " link add name veth" + member + " master switch up type veth peer name eth0 netns "
                    + name);
            ip("-n " + name + " address add " + address(member).getHostString() + "/24 dev eth0");
            ip("-n " + name + " link set eth0 up");
            ip("-n " + name + " link set lo up");
        }
    }

    private void add(String name) {
        ip("netns add " + name);
        created.push(name);
    }

    private static String name(int member) {
        return BRIDGE + "-" + member;
    }

    @Override
    public InetSocketAddress address(int member) {
        return new InetSocketAddress("10.0.0." + (member + 1), FIRST_PORT + member);
    }

    @Override
    public List<String> launcher(int member) {
        return List.of("ip", "netns", "exec", name(member));
    }

    @Override
    public void close() {
        delete();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    private void delete() {
        for (String name = created.poll(); name != null; name = created.poll()) {
            ip("netns delete " + name);
        }
    }

    private static void ip(String arguments) {
        String command = "ip " + arguments;
        try {
            Process process = new ProcessBuilder(command.split(" ", -1))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(command + ": " + output.strip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
