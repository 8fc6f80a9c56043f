package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * A real DNS server (dnsmasq) on a host of a network. It knows the addresses of one name, none at first, for which it
 * returns NXDOMAIN; nobody may cache a response. Used by one thread.
 */
final class DnsServer implements AutoCloseable {

    /** As in a cluster of Kubernetes: the short name is written, and completed by the resolver of the host. */
    static final String NAME = "peers";

    private static final String DOMAIN = "default.svc.cluster.local";
    private static final String RESOLVER = "nameserver %s%nsearch " + DOMAIN + " svc.cluster.local cluster.local%n"
            + "options ndots:5 timeout:1 attempts:3%n";

    private final NamespaceNetwork.Host host;
    private final Path records;
    private final Path log;
    private ChildProcess process;

    /** Starts one; the files it reads and writes are in the directory. */
    DnsServer(NamespaceNetwork.Host host, Path directory) throws IOException {
        this.host = host;
        this.records = Files.writeString(directory.resolve("records"), "");
        this.log = directory.resolve("dns.log");
        this.process = launch();
    }

    /** Makes a host query this server, and no other. */
    void serve(NamespaceNetwork.Host asking) throws IOException {
        asking.etc("resolv.conf", RESOLVER.formatted(host.address()));
        asking.etc("hosts", "127.0.0.1 localhost\n");
    }

    /** These are the addresses from now on; with none, the name does not exist. */
    void publish(Collection<String> addresses) throws IOException {
        String lines = addresses.stream()
                .map(address -> address + " " + NAME + "." + DOMAIN + "\n")
                .collect(Collectors.joining());
        Files.writeString(records, lines);
        process.signal("HUP");
    }

    /** Ends the server: its port answers nobody. */
    void stop() {
        process.stop(AWAIT_TIMEOUT);
    }

    /** Starts it again with what was published last. */
    void start() {
        process = launch();
    }

    /** Whether a host queried the server for the name since it first started. */
    boolean wasQueriedBy(NamespaceNetwork.Host asking) {
        try {
            return Files.exists(log)
                    && Files.readString(log).contains("query[A] " + NAME + "." + DOMAIN + " from " + asking.address());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ChildProcess launch() {
        Command command = Command.of(host.exec())
                .args(
                        "dnsmasq",
                        "--keep-in-foreground",
                        "--conf-file=/dev/null",
                        "--user=root",
                        "--pid-file=",
                        "--no-resolv",
                        "--no-hosts",
                        "--local=/" + DOMAIN.substring(DOMAIN.indexOf("cluster")) + "/",
                        "--addn-hosts=" + records,
                        "--log-queries",
                        "--log-facility=" + log);
        ChildProcess launched = command.start(log.resolveSibling("dnsmasq.out"));
        await().atMost(AWAIT_TIMEOUT).until(() -> isUp(launched));
        return launched;
    }

    private boolean isUp(ChildProcess launched) {
        launched.requireAlive();
        return !Command.of(host.exec())
                .args("ss", "-Hlnu", "sport = :53")
                .succeed()
                .isBlank();
    }

    @Override
    public void close() {
        process.close();
    }
}
