package io.barrel.p2p.spring.boot.access;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Namespaces;
import io.barrel.testsupport.Release;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications on two hosts, which are network namespaces with the addresses 10.9.0.1 and 10.9.0.2. */
class PublicCookieIT {

    private static final String TODAY = System.getProperty("java.class.path");
    private static final String SECRET = "barrel.p2p.cookie=a secret of this test";
    private static final String PORT = "barrel.p2p.listen-port=9100";
    private static final String SEEDS = "barrel.p2p.contact-nodes=10.9.0.1:9100,10.9.0.2:9100";

    private final String prefix = Namespaces.newPrefix();
    private final List<ChildProcess> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void connectHosts() {
        Namespaces.assumePermitted();
        Stream.of(1, 2).forEach(host -> Namespaces.ip("netns", "add", prefix + host));
        Namespaces.ipWithin(prefix + 1, List.of("link add eth0 type veth peer name eth0 netns " + prefix + 2));
        Stream.of(1, 2)
                .forEach(host -> Namespaces.ipWithin(
                        prefix + host,
                        List.of("link set lo up", "address add 10.9.0." + host + "/24 dev eth0", "link set eth0 up")));
    }

    @AfterEach
    void removeHosts() {
        processes.forEach(ChildProcess::close);
        if (!processes.isEmpty()) {
            Namespaces.removeAll(prefix);
        }
    }

    @Test
    void anotherHostCannotJoinANodeWithoutASecret() throws IOException {
        ChildProcess shop = start(TODAY, 1, "shop", PORT, "CLUSTER_SECRET=", "barrel.p2p.cookie=${CLUSTER_SECRET}");
        assertThat(ask(shop, "alice")).isEqualTo("stored");

        ChildProcess stranger = start(released(), 2, "stranger", "barrel.p2p.contact-nodes=10.9.0.1:9100");

        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> stranger.output().contains("not_joined")
                        || !ask(stranger, "keys").equals("[]"));
        assertThat(ask(stranger, "keys")).isEqualTo("[]");
        assertThat(ask(shop, "address")).isEqualTo("127.0.0.1:9100");
    }

    @Test
    void cookieThatIsStillAReferenceJoinsNoHosts() {
        ChildProcess first = start(TODAY, 1, "first", PORT, SEEDS, "barrel.p2p.cookie=$(CLUSTER_SECRET)");
        ChildProcess second = start(TODAY, 2, "second", PORT, SEEDS, "barrel.p2p.cookie=$CLUSTER_SECRET");

        assertRefused(first, "is a reference that nothing has expanded");
        assertRefused(second, "is a reference that nothing has expanded");
    }

    @Test
    void discoveryDirectoryJoinsTheInstancesOfAnOfflineHostAndRefusesAnotherHost() throws IOException {
        String shared = "barrel.p2p.discovery.dir=" + directory.resolve("discovery");
        Namespaces.ipWithin(prefix + 1, List.of("link delete eth0"));
        ChildProcess first = start(TODAY, 1, "first", shared);
        awaitAnswer(start(TODAY, 1, "second", shared), "members", "2");

        assertRefused(start(TODAY, 2, "third", shared), "a node of another host has written");
        assertThat(ask(first, "members")).isEqualTo("2");
    }

    @Test
    @Tag("extended")
    void runningClusterMovesToASecretInTwoRollingUpdates() throws IOException {
        List<ChildProcess> cluster = new ArrayList<>(
                List.of(start(released(), 1, "1", PORT, SEEDS), start(released(), 2, "2", PORT, SEEDS)));
        awaitAnswer(cluster.get(0), "members", "2");
        List<String> written = new ArrayList<>();

        for (String previous : List.of("barrel_p2p", "")) {
            for (int host = 1; host <= 2; host++) {
                cluster.get(host - 1).input().close();
                assertThat(cluster.get(host - 1).awaitExit()).isZero();
                String key = "key" + written.size();
                assertThat(ask(cluster.get(2 - host), key)).isEqualTo("stored");
                written.add(key);
                ChildProcess next =
                        start(TODAY, host, "" + host, PORT, SEEDS, SECRET, "barrel.p2p.previous-cookies=" + previous);
                cluster.set(host - 1, next);
                awaitAnswer(next, "members", "2");
                awaitAnswer(next, "keys", written.toString());
            }
        }

        ChildProcess stranger = start(released(), 2, "stranger", SEEDS);
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> stranger.output().contains("cookie_mismatch"));
        assertThat(ask(cluster.get(0), "members")).isEqualTo("2");
    }

    private String released() throws IOException {
        return Release.classPath(directory, Map.of("core", BarrelP2p.class, "starter", P2pMaps.class));
    }

    private ChildProcess start(String classPath, int host, String name, String... properties) {
        ChildProcess process = Command.of("ip", "netns", "exec", prefix + host, Command.JAVA, "-cp", classPath)
                .args(Command.LIGHT_JVM)
                .args(HostApplication.class.getName(), "--barrel.p2p.data-dir=" + directory.resolve(name))
                .args(Stream.concat(PatientNodes.PROPERTIES.stream(), Stream.of(properties))
                        .map("--"::concat)
                        .toList())
                .interactive()
                .start(directory.resolve(processes.size() + ".log"));
        processes.add(process);
        return process;
    }

    private static String ask(ChildProcess application, String request) throws IOException {
        application.input().println(request);
        String answer = application.reader().readLine();
        assertThat(answer).as(application::output).isNotNull();
        return answer;
    }

    private static void awaitAnswer(ChildProcess application, String request, String answer) {
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ask(application, request), answer::equals);
    }

    private static void assertRefused(ChildProcess application, String cause) {
        // An application that has started ends with its input, and without an error.
        application.input().close();
        assertThat(application.awaitExit()).as(application::output).isOne();
        assertThat(application.output()).contains("APPLICATION FAILED TO START", cause);
    }
}
