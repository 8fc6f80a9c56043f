package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.wire.AuthFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs every command of docs/how-to/rotate-keys.md against two nodes. */
@Tag("long")
@Tag("extended")
class RotateKeysPageTests {

    private static final String STRICT = "barrel.p2p.auth.trust-mode=strict";

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void commandsDoWhatThePageSays(@TempDir Path directory, CapturedOutput log) throws IOException {
        Path data = directory.resolve("data");
        String rotateCertificate = commands("## Certificate").get(0);
        List<String> rollback = commands("## Rollback");
        String old;
        try (NodeApplication second = start("orders-2", directory.resolve("other"))) {
            String contact = "barrel.p2p.contact-nodes=" + second.contact();
            String identity;
            String certificate;
            try (NodeApplication first = start("orders-1", data, contact)) {
                awaitLink(first, second);
                Shell shell = new Shell(directory).host("orders-1", first).host("orders-2", second);

                JsonNode rotated = json(shell.run(rotateCertificate));
                assertThat(rotated.path("restartRequired").asBoolean(true)).isFalse();
                assertThat(certificate(first))
                        .isEqualTo(rotated.path("fingerprint").asString());

                old = first.info().fingerprint();
                identity = fingerprint(shell.run(commands("## Identity").get(0)));
                assertThat(identity).isEqualTo(first.info().fingerprint()).isNotEqualTo(old);
                assertThat(log).contains("Rotated the identity: its fingerprint is now " + identity);
                certificate = fingerprint(shell.run(rotateCertificate)); // as the page says, to make them meet at once
                String trust = commands("## Identity").get(1);
                await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertPin(shell.run(trust), identity, "succession"));

                List<String> pin = commands("### Pin a new key");
                shell.replace(
                        "PUBLIC_KEY",
                        json(shell.run(pin.get(0))).at("/identity/publicKey").asString());
                assertPin(shell.run(pin.get(1)), identity, "operator");

                assertThat(fingerprint(shell.run(rollback.get(0)))).isEqualTo(old);
                assertThat(log).contains("Rolled back the identity: its fingerprint is now " + old);
                assertThat(fingerprint(shell.run(rollback.get(1)))).isEqualTo(certificate(first));
                await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
                    assertPin(shell.run(trust), old, "succession");
                    assertThat(first.json("/p2p/events").toString()).contains("key_rolled_back");
                });

                shell.run(rollback.get(2));
                shell.run(rollback.get(3));
            }
            try (NodeApplication first = start("orders-1", data, contact)) {
                assertThat(first.info().fingerprint()).isEqualTo(identity);
                assertThat(certificate(first)).isEqualTo(certificate);
                awaitLink(first, second);
                assertNoRefusal(first, second);
            }

            new Shell(directory).run(rollback.get(2));
            try (NodeApplication first = start("orders-1", data, contact)) {
                assertThat(first.info().fingerprint()).isEqualTo(old);
                assertThat(refusal(second).path("cause").asString()).contains("an earlier key");
                pinAsAdvised(first, second);
            }
        }
    }

    @Test
    void noHandshakeFailsInAStrictCluster(@TempDir Path directory) throws IOException {
        List<String> steps = commands("### In a strict cluster");
        Path data = directory.resolve("data");
        try (NodeApplication first = start("orders-1", data, STRICT)) {
            Shell shell = new Shell(directory).host("orders-1", first);
            String previous = first.info().fingerprint();
            JsonNode next = json(shell.run(steps.get(0)));
            String fingerprint = next.path("fingerprint").asString();
            shell.replace("NEXT_KEY", next.path("publicKey").asString());
            try (NodeApplication second = start("orders-2", directory.resolve("other"), STRICT)) {
                shell.host("orders-2", second);
                assertThat(shell.run(steps.get(1))).contains("Pin the present key");
                pin(first, second);
                pin(second, first);
                assertThat(json(shell.run(steps.get(1))).path("nextFingerprint").asString())
                        .isEqualTo(fingerprint);
                join(first, second);
                assertNoRefusal(second);
            }
            try (NodeApplication second = start("orders-2", directory.resolve("other"), STRICT)) {
                shell.host("orders-2", second);
                JsonNode rotated = json(shell.run(steps.get(2)));
                assertThat(rotated.path("fingerprint").asString()).isEqualTo(fingerprint);
                join(first, second);
                assertPin(second.json("/p2p/trust/" + first.name()).toString(), fingerprint, "succession");
                assertPin(shell.run(steps.get(3)), fingerprint, "operator");

                Shell backup = new Shell(Path.of(rotated.path("backupDir").asString()));
                shell.replace("NEXT_KEY", backup.run("base64 < node.pub").strip());
                shell.run(steps.get(1));
                shell.run(commands("## Rollback").get(2));
                await().atMost(AWAIT_TIMEOUT)
                        .until(() -> first.info().fingerprint().equals(previous));
                shell.run(commands("## Certificate").get(0));
                await().atMost(AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertPin(
                                second.json("/p2p/trust/" + first.name()).toString(), previous, "succession"));
                assertPin(shell.run(steps.get(3)), previous, "operator");
                assertNoRefusal(first, second);
            }
        }
    }

    /** The second refusal follows the runbook of the original: leave, rotate, restart, and pin only then. */
    @Test
    void adviceOfAStrictRefusalWorks(@TempDir Path directory) {
        Path data = directory.resolve("data");
        try (NodeApplication second = start("orders-2", directory.resolve("other"), STRICT)) {
            String certificate;
            try (NodeApplication first = start("orders-1", data, STRICT)) {
                pin(second, first);
                for (int attempt = 0; attempt < 2; attempt++) {
                    requestJoin(first, second);
                }
                assertThat(refusal(second).path("cause").asString()).contains("no key is pinned");
                pinAsAdvised(first, second);

                first.send("POST", "/p2p/membership/leave", null);
                first.send("POST", "/p2p/rotate/identity", null);
                certificate = fingerprint(
                        first.send("POST", "/p2p/rotate/certificate", null).body());
            }
            try (NodeApplication first =
                    start("orders-1", data, STRICT, "barrel.p2p.contact-nodes=" + second.contact())) {
                assertThat(certificate(first)).isEqualTo(certificate);
                for (NodeApplication node : List.of(first, second)) {
                    assertThat(refusal(node).toString())
                            .contains("key_mismatch")
                            .doesNotContain("node-name");
                }
                pinAsAdvised(first, second);
            }
        }
    }

    private static JsonNode refusal(NodeApplication node) {
        return await().atMost(AWAIT_TIMEOUT)
                .until(
                        () -> node.json("/p2p/problems")
                                .path("problems")
                                .valueStream()
                                .filter(problem -> problem.toString().contains("authentication_failing"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void pinAsAdvised(NodeApplication refused, NodeApplication member) {
        assertThat(refusal(member).path("action").asString())
                .contains("identity.publicKey from its /actuator/p2p/auth", "publicKey to /actuator/p2p/trust/{node}");
        pin(refused, member);
        join(refused, member);
    }

    private static void pin(NodeApplication node, NodeApplication on) {
        JsonNode key = node.json("/p2p/auth").at("/identity/publicKey");
        NodeApplication.json(on.send("POST", "/p2p/trust/" + node.name(), "{\"publicKey\":" + key + "}"));
    }

    private static void requestJoin(NodeApplication node, NodeApplication contact) {
        node.send("POST", "/p2p/membership/join", "{\"contact\":\"" + contact.contact() + "\"}");
    }

    private static void join(NodeApplication node, NodeApplication contact) {
        requestJoin(node, contact);
        awaitLink(node, contact);
    }

    private static void awaitLink(NodeApplication one, NodeApplication other) {
        await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other) && other.sees(one));
    }

    private static void assertNoRefusal(NodeApplication... nodes) {
        for (NodeApplication node : nodes) {
            assertThat(node.events())
                    .noneMatch(event -> event instanceof AuthenticationFailed failed
                            && failed.reason() == AuthFailure.KEY_MISMATCH);
        }
    }

    /** The commands between a heading and the next one. */
    private static List<String> commands(String heading) throws IOException {
        String text = Page.of("how-to/rotate-keys.md").text();
        int begin = text.indexOf(heading + "\n");
        return new Page(text.substring(begin, text.indexOf("\n#", begin))).commands();
    }

    private static String certificate(NodeApplication node) {
        return node.json("/p2p/auth").at("/certificate/fingerprint").asString();
    }

    private static String fingerprint(String answer) {
        return json(answer).path("fingerprint").asString();
    }

    @Test
    void cookieIsChangedNodeByNode(@TempDir Path directory) throws IOException {
        String both = Page.of("how-to/rotate-keys.md").blocks("properties").stream()
                .filter(block -> block.contains("previous-cookies"))
                .findFirst()
                .orElseThrow()
                .replace("${NEW_COOKIE}", "the new one")
                .replace("${OLD_COOKIE}", "the old one");
        String last = both.lines().findFirst().orElseThrow();
        NodeApplication[] nodes = new NodeApplication[2];
        try {
            for (String cookies : List.of("barrel.p2p.cookie=the old one", both, last)) {
                for (int i = 0; i < nodes.length; i++) {
                    restart(nodes, i, directory, cookies);
                }
            }
        } finally {
            Stream.of(nodes).filter(Objects::nonNull).forEach(NodeApplication::close);
        }
    }

    /** Goes on when the two have met, and were not refused. */
    private static void restart(NodeApplication[] nodes, int index, Path directory, String cookies) {
        NodeApplication other = nodes[1 - index];
        if (nodes[index] != null) {
            nodes[index].close();
        }
        String contact = other == null ? "" : other.contact();
        String host = "orders-" + (index + 1);
        NodeApplication node = start(
                host,
                directory.resolve(host),
                Stream.concat(cookies.lines(), Stream.of("barrel.p2p.contact-nodes=" + contact))
                        .toArray(String[]::new));
        nodes[index] = node;
        if (other != null) {
            await().atMost(AWAIT_TIMEOUT).until(() -> node.sees(other) && other.sees(node));
            assertThat(other.events()).noneMatch(AuthenticationFailed.class::isInstance);
            assertThat(node.events()).noneMatch(AuthenticationFailed.class::isInstance);
        }
    }

    private static void assertPin(String answer, String fingerprint, String source) {
        assertThat(json(answer).path("fingerprint").asString()).isEqualTo(fingerprint);
        assertThat(json(answer).path("source").asString()).isEqualTo(source);
    }

    private static JsonNode json(String answer) {
        return new JsonMapper().readTree(answer);
    }

    private static NodeApplication start(String host, Path data, String... more) {
        String[] properties = new String[more.length + 2];
        properties[0] = "barrel.p2p.node-name=orders@" + host;
        properties[1] = "management.endpoint.p2p.access=unrestricted";
        System.arraycopy(more, 0, properties, 2, more.length);
        return NodeApplication.start(data, properties);
    }
}
