package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.FileModes.assertMode;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The operations of {@code /actuator/p2p} on a real node, over real HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class NodeOperationsTests {

    private @Nullable NodeApplication readOnlyApplication;
    private @Nullable NodeApplication application;
    private @Nullable Path data;

    @BeforeAll
    void start(@TempDir Path directory) {
        data = directory.resolve("unrestricted");
        readOnlyApplication =
                NodeApplication.start(directory.resolve("read-only"), "barrel.p2p.node-name=orders@read-only");
        application = NodeApplication.start(
                data, "barrel.p2p.node-name=orders@host", "management.endpoint.p2p.access=unrestricted");
    }

    @AfterAll
    void stop() {
        node().close();
        readOnly().close();
    }

    @Test
    void rotationNeedsMoreThanTheDefaultAccess() {
        String fingerprint = fingerprint(readOnly());

        assertThat(readOnly().send("POST", "/p2p/rotate/identity", null).statusCode())
                .isEqualTo(405);
        assertThat(fingerprint(readOnly())).isEqualTo(fingerprint);
    }

    @Test
    void rotatedIdentityIsInForceAtOnceAndTheOldOneIsKept() throws IOException {
        byte[] oldKey = Files.readAllBytes(data().resolve("keys/node.key"));
        byte[] oldPublic = Files.readAllBytes(data().resolve("keys/node.pub"));
        String oldFingerprint = fingerprint(node());

        JsonNode rotation = NodeApplication.json(node().send("POST", "/p2p/rotate/identity", null));

        Path backup = Path.of(rotation.path("backupDir").asString());
        assertThat(backup.getParent()).isEqualTo(data().resolve("keys/backups"));
        assertMode(backup, "rwx------");
        assertMode(backup.resolve("node.key"), "rw-------");
        assertMode(backup.resolve("node.pub"), "rw-------");
        assertThat(backup.resolve("node.key")).hasBinaryContent(oldKey);
        assertThat(backup.resolve("node.pub")).hasBinaryContent(oldPublic);
        assertThat(Path.of(rotation.path("keyFile").asString())).isEqualTo(data().resolve("keys/node.key"));
        assertThat(Files.readAllBytes(data().resolve("keys/node.key"))).isNotEqualTo(oldKey);
        assertThat(rotation.path("restartRequired").asBoolean()).isFalse();
        assertThat(fingerprint(node()))
                .isEqualTo(rotation.path("fingerprint").asString())
                .isNotEqualTo(oldFingerprint);
    }

    @Test
    void rotatedCertificateIsInForceAtOnce() {
        String old = certificate();

        JsonNode rotation = NodeApplication.json(node().send("POST", "/p2p/rotate/certificate", null));

        assertThat(rotation.path("restartRequired").asBoolean()).isFalse();
        assertThat(certificate())
                .isEqualTo(rotation.path("fingerprint").asString())
                .isNotEqualTo(old);
        assertThat(Path.of(rotation.path("backupDir").asString()).resolve("node.crt"))
                .exists();
    }

    @Test
    void pinIsMadeAndRemovedOnDiskToo() {
        String key = Base64.getEncoder().encodeToString(new byte[32]);

        JsonNode pin =
                NodeApplication.json(node().send("POST", "/p2p/trust/far@away", "{\"publicKey\": \"" + key + "\"}"));
        assertThat(pin.path("source").asString()).isEqualTo("operator");
        assertThat(data().resolve("keys/trusted/far@away.pub")).exists();

        assertThat(node().send("DELETE", "/p2p/trust/far@away", null).statusCode())
                .isEqualTo(204);
        assertThat(data().resolve("keys/trusted/far@away.pub")).doesNotExist();
        assertThat(node().send("DELETE", "/p2p/trust/far@away", null).statusCode())
                .isEqualTo(404);
    }

    @Test
    void contactThatCannotBeReadIsABadRequest() {
        assertFailure(join("nowhere"), 400, "malformed_input");
    }

    @Test
    void contactThatDoesNotAnswerIsUnavailable() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertFailure(join("127.0.0.1:" + silent.getLocalPort()), 503, "join_failed");
        }
    }

    @Test
    void nodeJoinsAndLeavesOnRequest() {
        JsonNode joined = NodeApplication.json(join(readOnly().contact()));
        assertThat(joined.path("active").path(0).path("node").asString()).isEqualTo("orders@read-only");
        await().atMost(AWAIT_TIMEOUT).until(() -> readOnly().sees(node()));

        JsonNode left = NodeApplication.json(node().send("POST", "/p2p/membership/leave", null));

        assertThat(left.path("active").isEmpty()).isTrue();
        assertThat(node().json("/p2p").path("node").path("state").asString()).isEqualTo("left");
        assertThat(node().json("/p2p").path("views").path("active").isEmpty()).isTrue();
        await().atMost(AWAIT_TIMEOUT).until(() -> !readOnly().sees(node()));
    }

    @Test
    void keysAreSearchedAndPaged() {
        Map<String, String> entries = new HashMap<>();
        IntStream.range(1_000, 2_100).forEach(i -> entries.put("Key-" + i, "secret"));
        node().node()
                .maps()
                .map("many", MapFormat.TEXT, MapFormat.TEXT)
                .putAll(entries)
                .toCompletableFuture()
                .join();

        JsonNode page = node().json("/p2p/maps/many?search=kEY-20&offset=98&limit=5");

        assertThat(page).hasToString("""
        {"map":"many","entries":[{"key":"Key-2098","value":"******"},{"key":"Key-2099","value":"******"}],\
        "total":1100,"matching":100,"keysShown":true,"valuesShown":false}""");
        assertThat(node().json("/p2p/maps/many").path("entries")).hasSize(1_000);
        assertThat(node().json("/p2p/maps/many?search=secret").path("entries")).isEmpty();
        assertThat(node().json("/p2p/maps/many?key=Key-20").path("entries")).isEmpty();
        assertThat(node().json("/p2p/maps?search=few")).hasToString("{\"maps\":[],\"total\":1,\"matching\":0}");
        for (String query : List.of("limit=1001", "offset=-1", "offset=9999999999", "limit=1&limit=2")) {
            assertFailure(node().send("GET", "/p2p/maps/many?" + query, null), 400, "malformed_input");
        }
    }

    @Test
    void remindersAreSearchedFilteredAndPaged() {
        Reminders reminders = node().node().reminders();
        Instant now = Instant.now();
        Map.of("order-1", 3, "order-2", 2, "order-3", 1, "trial-1", -1)
                .forEach((name, days) -> reminders
                        .schedule("t", name, Reminder.at(now.plus(Duration.ofDays(days))))
                        .toCompletableFuture()
                        .join());

        assertThat(reminders("search=order&offset=1")).containsExactly("order-2", "order-1");
        assertThat(reminders("limit=2")).containsExactly("trial-1", "order-3");
        assertThat(reminders("state=overdue")).containsExactly("trial-1");
        assertThat(reminders("reminder=order-2")).containsExactly("order-2");
        assertFailure(node().send("GET", "/p2p/reminders/t?state=late", null), 400, "malformed_input");
    }

    private List<String> reminders(String query) {
        return node().json("/p2p/reminders/t?" + query).path("reminders").findValuesAsString("reminder");
    }

    private HttpResponse<String> join(String contact) {
        return node().send("POST", "/p2p/membership/join", "{\"contact\": \"" + contact + "\"}");
    }

    private static void assertFailure(HttpResponse<String> response, int status, String error) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).startsWith("{\"error\":\"" + error + "\",\"reason\":\"");
    }

    private static String fingerprint(NodeApplication application) {
        return application.json("/p2p").path("node").path("fingerprint").asString();
    }

    private String certificate() {
        return node().json("/p2p/auth").path("certificate").path("fingerprint").asString();
    }

    private NodeApplication node() {
        return Objects.requireNonNull(application);
    }

    private NodeApplication readOnly() {
        return Objects.requireNonNull(readOnlyApplication);
    }

    private Path data() {
        return Objects.requireNonNull(data);
    }
}
