package io.barrel.p2p.test.faults;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.test.faults.NamespaceNetwork.Host;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three nodes come together in every {@link HostSetup}, each a process on a host of its own. How long that took, and
 * how many lines each logged, is kept in {@code target/faults/hosts.md}. {@link OrdinaryHostsIT} runs some of it in
 * every build.
 */
class OrdinaryHosts {

    private static final int NODES = 3;
    private static final Pattern LINE = Pattern.compile("\\d\\d:\\d\\d:\\d\\d\\.\\d{3} (INFO|WARN|ERROR) .*");
    private static final Path TABLE = Convergence.DIRECTORY.resolve("hosts.md");
    private static final List<String> rows = new ArrayList<>();

    /** Takes many datagrams of any size. */
    private static final String LARGE = "x".repeat(60_000);

    private final List<NodeProcess> nodes = new ArrayList<>();

    @TempDir
    private Path data;

    private NetworkTopology site;

    @BeforeEach
    void begin() {
        Namespaces.assumePermitted();
        site = new NetworkTopology();
    }

    @AfterEach
    void end() {
        nodes.forEach(NodeProcess::close);
        if (site != null) {
            site.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void nodesFormACluster(HostSetup situation) throws IOException {
        List<Host> hosts = IntStream.rangeClosed(1, NODES).mapToObj(site::host).toList();
        situation.lay(site, hosts);
        Path logs = Files.createDirectories(
                Convergence.DIRECTORY.resolve("hosts-" + situation.name().toLowerCase(Locale.ROOT)));
        for (Host host : hosts) {
            Path log = logs.resolve("n" + host.number() + ".log");
            Files.deleteIfExists(log);
            nodes.add(NodeProcess.start(
                    ProcessCluster.name(host.number()),
                    host,
                    data.resolve("n" + host.number()),
                    new NodeLog(log),
                    TimingProfile.DEFAULT,
                    List.of(situation.contact())));
        }
        nodes.forEach(NodeProcess::awaitStarted);
        if (situation == HostSetup.NEW_ADDRESS) {
            awaitTogether(Map.of());
            stream(0, 1);
            stream(1, 0);
        }
        situation.change(site, hosts);
        long begin = System.nanoTime();
        awaitTogether(hosts.stream()
                .collect(Collectors.toMap(
                        host -> ProcessCluster.name(host.number()), host -> situation.address(host.number()))));
        long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
        nodes.get(1).publish(LARGE);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(node.deliveries(LARGE)).containsExactly(1, 1)));
        if (situation == HostSetup.NEW_ADDRESS) {
            assertAllRead(0, 1);
            assertAllRead(1, 0);
        }
        report(situation, millis);
    }

    private void stream(int from, int to) {
        nodes.get(from).request("stream " + nodes.get(to).name(), "streaming");
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> !nodes.get(to).request("read", "read ").equals("0"));
    }

    /** Ends the stream: nothing of it was lost. */
    private void assertAllRead(int from, int to) {
        String written = nodes.get(from).request("end", "written ");
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(
                        () -> assertThat(nodes.get(to).request("read", "read ")).isEqualTo(written));
    }

    /** Waits until all are neighbours, and know each other at those addresses at least. */
    private void awaitTogether(Map<NodeId, String> addresses) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(nodes).allSatisfy(node -> {
                    assertThat(node.neighbours().active()).hasSize(NODES - 1);
                    assertThat(node.members()).hasSize(NODES).values().containsOnly("alive");
                    assertThat(node.addresses()).containsAllEntriesOf(addresses);
                }));
    }

    private void report(HostSetup situation, long millis) throws IOException {
        List<String> lines =
                nodes.stream().map(node -> Long.toString(lines(node))).toList();
        rows.add("| %s | %.1f s | %s |".formatted(situation, millis / 1_000.0, String.join(", ", lines)));
        Files.writeString(
                TABLE,
                "| Hosts with | Together after | Lines in the log of each node |\n|---|---|---|\n"
                        + String.join("\n", rows) + "\n");
    }

    private static long lines(NodeProcess node) {
        try {
            return Files.readAllLines(node.log().file()).stream()
                    .filter(line -> LINE.matcher(line).matches())
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
