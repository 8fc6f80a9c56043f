package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the files docs/how-to/secrets.md lists, and their modes, against a running node, and runs its commands. */
@Requires(HostFeature.POSIX_MODES)
@Tag("long")
@Tag("extended")
class SecretsPageTests {

    private static final String PAGE = "how-to/secrets.md";
    private static final String OF_THE_UMASK = "";

    private static final Map<String, String> MODES = Map.of("rwx------", "0700", "rw-------", "0600");

    @TempDir
    private Path directory;

    @Test
    void filesAndModesAreThoseOfARunningNode() throws IOException {
        Map<String, String> rows = new TreeMap<>();
        for (List<String> row : Page.of(PAGE).rows("The data directory")) {
            List<String> mode = Page.code(row.get(1));
            for (String pattern : Page.code(row.get(0))) {
                rows.put(pattern, mode.isEmpty() ? OF_THE_UMASK : mode.get(0));
            }
        }
        Set<String> unseen = new TreeSet<>(rows.keySet());

        Path data = directory.resolve("data");
        try (NodeApplication node = start(data);
                NodeApplication peer = start(directory.resolve("peer"), "barrel.p2p.contact-nodes=" + node.contact())) {
            await().atMost(AWAIT_TIMEOUT).until(() -> node.sees(peer) && peer.sees(node));
            node.node().membership().join(peer.contact());
            node.send("POST", "/p2p/rotate/identity", null);
            node.send("POST", "/p2p/rotate/certificate", null);
            node.node()
                    .trustStore()
                    .pinNext(peer.name(), peer.node().keyRotation().prepareIdentity());
            node.send("POST", "/p2p/revocations/gone@elsewhere", "{\"reason\":\"a test\"}");
            node.node().schedules().schedule("job", Recurrence.every(Duration.ofHours(1)), occurrence -> {});
            await().atMost(AWAIT_TIMEOUT).until(() -> node.node().store().entries() == 1);
            await().atMost(AWAIT_TIMEOUT).until(() -> Files.exists(data.resolve("node.manual-join")));

            for (Path file : finishedFiles(data)) {
                String name = file.equals(data) ? "." : data.relativize(file).toString();
                String row = rows.keySet().stream()
                        .filter(pattern -> matches(pattern, name))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(name + " is not on the page"));
                unseen.remove(row);
                if (!OF_THE_UMASK.equals(rows.get(row))) {
                    assertThat(mode(file)).as(name).isEqualTo(rows.get(row));
                }
            }
        }
        assertThat(unseen).isEmpty();
    }

    /** All there are at a moment at which the node writes none: a new file has another name until it is complete. */
    private static List<Path> finishedFiles(Path data) {
        return await().atMost(AWAIT_TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Stream<Path> files = Files.walk(data)) {
                                return files.toList();
                            }
                        },
                        files ->
                                files.stream().noneMatch(file -> file.toString().endsWith(".tmp")));
    }

    private static boolean matches(String pattern, String name) {
        return FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(Path.of(name));
    }

    private static String mode(Path file) throws IOException {
        String letters = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        return MODES.getOrDefault(letters, letters);
    }

    @Test
    void restoredNodeIsTheSameOne() throws IOException, InterruptedException {
        Iterator<String> command = Page.of(PAGE).commands().iterator();
        String name;
        String fingerprint;
        try (NodeApplication node =
                start(Files.createDirectories(directory.resolve("orders-1")).resolve("data"))) {
            name = node.name().value();
            fingerprint = node.info().fingerprint();
            new Shell(directory).run(command.next());
        }
        new Shell(directory).run(command.next());
        assertThat(command).isExhausted();
        try (NodeApplication restored = start(directory.resolve("restored"))) {
            assertThat(restored.name().value()).isEqualTo(name);
            assertThat(restored.info().fingerprint()).isEqualTo(fingerprint);
        }
    }

    @Test
    void cookiesAreReadFromMountedFilesWithoutTheirLineBreaks() throws IOException {
        Path secrets = Files.createDirectory(directory.resolve("secrets"));
        Files.writeString(secrets.resolve("barrel.p2p.cookie"), "the new one\n");
        Files.writeString(secrets.resolve("barrel.p2p.previous-cookies"), "the old one\n");
        Path yaml = directory.resolve("application.yaml");
        Files.writeString(yaml, Page.of(PAGE).blocks("yaml").get(1).replace("/etc/secrets", secrets.toString()));

        try (NodeApplication node = start(directory.resolve("data"), "spring.config.additional-location=" + yaml)) {
            String contact = "barrel.p2p.contact-nodes=" + node.contact();
            for (String cookie : List.of("the new one", "the old one")) {
                try (NodeApplication peer = start(directory.resolve(cookie), contact, "barrel.p2p.cookie=" + cookie)) {
                    await().atMost(AWAIT_TIMEOUT).until(() -> node.sees(peer) && peer.sees(node));
                }
            }
        }
    }

    private static NodeApplication start(Path data, String... more) {
        return NodeApplication.start(
                data,
                Stream.concat(Stream.of("management.endpoint.p2p.access=unrestricted"), Stream.of(more))
                        .toArray(String[]::new));
    }
}
