package io.barrel.p2p.sample.deploy;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.sample.deploy.KubernetesManifests.Workload;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pods of the Deployment as processes: they find each other by the name of the headless service, and the probes tell
 * those that have joined from those that have not.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "each pod has a loopback address of its own")
@Tag("pre-release")
class KubernetesIT {

    private static final String PEERS = "barrel-p2p-peers";

    @TempDir
    private Path directory;

    private final KubernetesManifests manifests = new KubernetesManifests(Workload.DEPLOYMENT);
    private String test = "";
    private final List<Container> pods = new ArrayList<>();

    /** The last of each name. */
    private final Map<String, Container> running = new HashMap<>();

    @BeforeEach
    void name(TestInfo info) {
        test = info.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void end() {
        pods.forEach(Container::close);
    }

    @Test
    void podIsReadyOnceItHasAPeerAndStaysSoWhateverHappensToThat() throws IOException, InterruptedException {
        Image image = Image.build(Files.createDirectory(directory.resolve("image")));
        List<String> names = List.of(name(0), name(1));
        List<Host> hosts = Host.make(directory.resolve("hosts"), names, PEERS);

        Container first = start(image, names.get(0), hosts.get(0));
        awaitProbes(first, 200, 200, 503);

        Container second = start(image, names.get(1), hosts.get(1));
        awaitPeer(first, second);
        awaitPeer(second, first);
        for (Container pod : pods) {
            awaitProbes(pod, 200, 200, 200);
            assertThat(components(pod, "liveness")).doesNotContain("p2p");
            assertThat(components(pod, "readiness")).contains("p2p");
        }

        second.stop(Duration.ofSeconds(manifests.pod().getTerminationGracePeriodSeconds()));
        await().atMost(PROCESS_TIMEOUT)
                .until(() -> first.json("/actuator/p2p/views").path("active").isEmpty());
        assertThat(probes(first)).containsExactly(200, 200, 200);

        Container again = start(image, names.get(1), hosts.get(1));
        awaitProbes(again, 200, 200, 200);
        again.close();
        await().atMost(PROCESS_TIMEOUT)
                .until(() -> first.json("/actuator/p2p/views").path("active").isEmpty());
        awaitProbes(first, 200, 200, 200);

        Container silent = start(image, names.get(1), hosts.get(1));
        awaitProbes(silent, 200, 200, 200);
        silent.signal("STOP");
        await().atMost(PROCESS_TIMEOUT)
                .until(() -> first.json("/actuator/health")
                        .at("/components/p2p/details/state")
                        .asString()
                        .equals("isolated"));
        assertThat(probes(first)).containsExactly(200, 200, 200);
    }

    /** The headless service does not list the pods without the starter. */
    @Test
    void firstPodWithTheStarterBecomesReadyAndIsReplaced() throws IOException, InterruptedException {
        Image image = Image.withClassArchive(Files.createDirectory(directory.resolve("image")));
        Path dns = directory.resolve("hosts");

        Container first =
                start(image, name(0), Host.make(dns, List.of(name(0)), PEERS).get(0));
        awaitProbes(first, 200, 200, 200);

        Container next = start(
                image, name(1), Host.make(dns, List.of(name(0), name(1)), PEERS).get(1));
        await().atMost(PROCESS_TIMEOUT).until(() -> {
            assertThat(probes(first)).containsExactly(200, 200, 200);
            return probes(next).equals(List.of(200, 200, 200));
        });
        awaitPeer(next, first);
        assertThat(first.warnings()).isEmpty();

        first.stop(Duration.ofSeconds(manifests.pod().getTerminationGracePeriodSeconds()));
        assertThat(probes(next)).containsExactly(200, 200, 200);
    }

    /** The commands of docs/how-to/kubernetes.md, but for kubectl: the test does what an update does to the pods. */
    @Test
    void newCookieReachesEveryPodAndNothingIsLost() throws IOException, InterruptedException {
        Image image = Image.withClassArchive(Files.createDirectory(directory.resolve("image")));
        List<String> names = List.of(name(0), name(1), name(2));
        List<Host> hosts = Host.make(directory.resolve("hosts"), names, PEERS);
        List<String> commands = commandsOfThePage();
        Files.createDirectories(directory.resolve("deploy/kubernetes"));
        run(commands.get(0));
        Map<String, String> first = secret();
        assertThat(first).containsOnlyKeys("BARREL_P2P_COOKIE");
        for (int i = 0; i < names.size(); i++) {
            start(image, names.get(i), hosts.get(i), first);
        }
        for (Container pod : running.values()) {
            awaitProbes(pod, 200, 200, 200);
        }

        try (Clients clients = new Clients(running.values())) {
            run(commands.get(1));
            run(commands.get(2));
            Map<String, String> both = secret();
            assertThat(both)
                    .containsEntry("BARREL_P2P_PREVIOUSCOOKIES_0", first.get("BARREL_P2P_COOKIE"))
                    .doesNotContainEntry("BARREL_P2P_COOKIE", first.get("BARREL_P2P_COOKIE"));
            update(clients, image, names, hosts, both);

            run(commands.get(3));
            Map<String, String> last = secret();
            assertThat(last).containsExactly(Map.entry("BARREL_P2P_COOKIE", both.get("BARREL_P2P_COOKIE")));
            update(clients, image, names, hosts, last);

            assertThat(clients.failures()).isEmpty();
            assertThat(clients.served()).isGreaterThan(names.size());
        }
        for (Container pod : pods) {
            assertThat(pod.warnings())
                    .noneMatch(line -> line.contains("Authentication") && !line.matches(".*handshake[-_]timeout.*"));
        }
    }

    /** As a stateful set does: from the last pod to the first, each when the one before is ready. */
    private void update(Clients clients, Image image, List<String> names, List<Host> hosts, Map<String, String> secret)
            throws IOException, InterruptedException {
        for (int i = names.size() - 1; i >= 0; i--) {
            Container old = requireNonNull(running.get(names.get(i)));
            clients.leave(old);
            assertThat(failedHandshakes(old)).isZero();
            old.stop(Duration.ofSeconds(manifests.pod().getTerminationGracePeriodSeconds()));
            Container pod = start(image, names.get(i), hosts.get(i), secret);
            awaitProbes(pod, 200, 200, 200);
            clients.come(pod);
        }
    }

    /**
     * Those that the alert BarrelP2pAuthFailures would report, but for the ones of a machine that has no time for them.
     */
    private static double failedHandshakes(Container pod) {
        return pod.text("/actuator/prometheus")
                .lines()
                .filter(line -> line.startsWith("barrel_p2p_dist_auth_failures_total")
                        && !line.contains("\"handshake_timeout\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static List<String> commandsOfThePage() {
        return DeployFiles.text(DeployFiles.PROJECT.resolve("docs").resolve("how-to/kubernetes.md"))
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("$ ") && line.contains("deploy/kubernetes/cookie.env"))
                .map(line -> line.substring(2))
                .toList();
    }

    private void run(String command) throws IOException {
        assertThat(Command.of("bash", "-c", command).directory(directory).succeed())
                .isBlank();
    }

    /** What the pods get of the generated secret. */
    private Map<String, String> secret() throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (String line : Files.readAllLines(directory.resolve("deploy/kubernetes/cookie.env"))) {
            int equals = line.indexOf('=');
            variables.put(line.substring(0, equals), line.substring(equals + 1));
        }
        return variables;
    }

    private Container start(Image image, String pod, Host host) throws IOException {
        return start(image, pod, host, Map.of("BARREL_P2P_COOKIE", "only-for-this-test"));
    }

    private Container start(Image image, String pod, Host host, Map<String, String> secret) throws IOException {
        Map<String, String> environment = new HashMap<>(manifests.environment(host.address()));
        environment.putAll(secret);
        Path log = Path.of("target/it-logs/KubernetesIT-" + test, pods.size() + "-" + pod + ".log")
                .toAbsolutePath();
        Container started = Container.start(image, host, directory.resolve(pod), environment, log);
        pods.add(started);
        running.put(pod, started);
        return started;
    }

    private static String name(int ordinal) {
        return "barrel-p2p-" + ordinal;
    }

    private void awaitProbes(Container pod, Integer... expected) {
        assertThat(pod.port()).isPositive(); // a start may take longer than the rest
        await().atMost(PROCESS_TIMEOUT)
                .untilAsserted(() -> assertThat(probes(pod)).containsExactly(expected));
    }

    /** What the probes get: start, liveness, readiness. */
    private List<Integer> probes(Container pod) {
        return Stream.of(
                        manifests.container().getStartupProbe(),
                        manifests.container().getLivenessProbe(),
                        manifests.container().getReadinessProbe())
                .map(probe -> pod.status(probe.getHttpGet().getPath()))
                .toList();
    }

    private void awaitPeer(Container pod, Container peer) {
        String name = peer.json("/actuator/p2p").at("/node/id").asString();
        await().atMost(PROCESS_TIMEOUT)
                .untilAsserted(() -> assertThat(pod.json("/actuator/p2p/views")
                                .path("active")
                                .valueStream()
                                .map(active -> active.path("node").asString()))
                        .containsExactly(name));
    }

    private static Collection<String> components(Container pod, String group) {
        return pod.json("/actuator/health/" + group).path("components").propertyNames();
    }
}
