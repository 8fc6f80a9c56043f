package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.NodeApplication.json;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Backup, export and import over HTTP and JMX, with real nodes. */
@Tag("long")
class BackupOperationsTests {

    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final String UNRESTRICTED = "management.endpoint.p2p.access=unrestricted";
    private static final String LINE = "{\"map\":\"m\",\"key\":\"k\",\"value\":\"v\"}";

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private HttpResponse<String> post(NodeApplication node, String path, String type, String body)
            throws IOException, InterruptedException {
        return post(node, path, type, body, "*/*");
    }

    private HttpResponse<String> post(NodeApplication node, String path, String type, String body, String accept)
            throws IOException, InterruptedException {
        String port = node.context.getEnvironment().getProperty("local.management.port");
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://localhost:" + port + "/actuator/p2p/store/" + path))
                .header("Content-Type", type)
                .header("Accept", accept)
                .POST(BodyPublishers.ofString(body))
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    private static ReplicatedMap<String, String> map(NodeApplication node) {
        return node.node().maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
    }

    @ParameterizedTest
    @CsvSource({"SERVLET, management.server.port=0", "REACTIVE, server.port=0"})
    @Tag("extended")
    void linesOfAnySizeAreImportedAndExported(WebApplicationType type, String port)
            throws IOException, InterruptedException {
        String value = "Gr\u00fc\u00dfe \"\\\n\u2028 \ud83d\ude00" + "x".repeat(1_000);
        JsonMapper mapper = new JsonMapper();
        String lines = IntStream.range(0, 3_000)
                .mapToObj(i -> mapper.writeValueAsString(Map.of("map", "m", "key", "k" + i, "value", value)))
                .collect(Collectors.joining("\r\n", "\ufeff", "\n\nnot JSON"));
        try (NodeApplication node = NodeApplication.start(type, List.of(), directory, UNRESTRICTED, port)) {
            awaitSynchronized(node);
            List<String> audited = new CopyOnWriteArrayList<>();
            ApplicationListener<?> listener = event -> {
                if (event instanceof AuditApplicationEvent audit) {
                    audited.add(audit.getAuditEvent().getType());
                }
            };
            node.context.addApplicationListener(listener);

            JsonNode imported = incomplete(post(node, "import?overwrite=true", LINES, lines));
            assertThat(imported.path("imported").asInt()).isEqualTo(3_000);
            assertThat(imported.path("refusals").findValues("line"))
                    .extracting(JsonNode::asInt)
                    .containsExactly(3_002);
            assertThat(map(node).get("k2999")).contains(value);

            HttpResponse<String> export = post(node, "export", JSON, "{\"marks\":false}");
            assertThat(export.headers().firstValue("Content-Type")).contains(LINES);
            assertThat(export.body()
                            .lines()
                            .map(line -> mapper.readTree(line).path("value").asString()))
                    .hasSize(3_000)
                    .containsOnly(value);
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> node.node().backups().files().isEmpty());
            assertThat(json(post(node, "import", LINES, export.body()))
                            .path("unchanged")
                            .asInt())
                    .isEqualTo(3_000);
            assertThat(audited).containsExactly("P2P_ENTRIES_IMPORTED", "P2P_ENTRIES_EXPORTED", "P2P_ENTRIES_IMPORTED");

            String backup =
                    json(post(node, "backup?force=true", JSON, "")).path("file").asString();
            map(node).clear().toCompletableFuture().join();
            String marked = post(node, "export?file=" + backup, JSON, "").body();
            String cut = marked.lines().limit(2_000).collect(Collectors.joining("\n"));
            assertRefused(post(node, "import?overwrite=true", LINES, cut), 409, "unreadable_file");
            assertThat(map(node).size()).isZero();
            assertThat(post(node, "import", LINES, "").body()).contains("\"refused\":1", "is empty");
            assertThat(post(node, "import?overwrite=true", LINES, marked).body())
                    .contains("\"imported\":3000", "\"refused\":0");

            assertRefused(post(node, "export", JSON, "{\"file\":\"../keys/node.key\"}"), 404, "unknown_file");
            assertRefused(post(node, "export", JSON, "{\"from\":\"a.db\"}"), 400, "malformed_input");
            assertRefused(post(node, "import?overwrite=yes", LINES, LINE), 400, "malformed_input");
            assertRefused(post(node, "import", JSON, "{\"upload\":\"1\"}"), 400, "malformed_input");
            assertRefused(post(node, "import", JSON, "{}"), 400, "missing_parameter");

            for (String accept : List.of(LINES, "application/jsonl", "text/plain, " + LINES + ";q=0.9")) {
                HttpResponse<String> asked = post(node, "export", JSON, "", accept);
                assertThat(asked.headers().firstValue("Content-Type"))
                        .as(accept)
                        .contains(LINES);
                assertThat(asked.body()).hasLineCount(3_002);
            }
            assertRefused(post(node, "export", JSON, "{\"file\":\"a.db\"}", LINES), 404, "unknown_file");
            assertThat(post(node, "import?overwrite=true", LINES, LINE, LINES).body())
                    .contains("\"imported\":1");
        }
    }

    @Test
    void linesAreCheckedAgainstCronAndThePropertiesOfAMapThatIsNotOpen() throws IOException, InterruptedException {
        try (NodeApplication node = NodeApplication.start(
                directory,
                UNRESTRICTED,
                "spring.main.lazy-initialization=true",
                "barrel.p2p.map.maps.m.time-to-live=1h")) {
            awaitSynchronized(node);
            String lines = Stream.of("0 0 2 * * * UTC", "0 0 25 * * * UTC", "0 0 2 30 2 * UTC", "0 0 2 * * * Mars")
                    .map(cron ->
                            "{\"topic\":\"t\",\"name\":\"n\",\"at\":\"2099-01-01T00:00:00Z\",\"recurrence\":\"cron:"
                                    + cron + "\"}\n")
                    .collect(Collectors.joining("", "", LINE));
            assertThat(incomplete(post(node, "import?overwrite=true", LINES, lines))
                            .findValues("line"))
                    .extracting(JsonNode::asInt)
                    .containsExactly(2, 3, 4);
            assertThat(post(node, "export", JSON, "{}").body()).contains("expiresAt");
        }
    }

    @Test
    void exportThatIsCutShortIsNoSuccess() throws IOException, InterruptedException {
        try (NodeApplication node = NodeApplication.start(directory, UNRESTRICTED)) {
            awaitSynchronized(node);
            map(node).put("first", "v").toCompletableFuture().join();
            map(node).put("second", "v").toCompletableFuture().join();
            String export = post(node, "export", JSON, "{}").body();
            String half = export.lines().limit(export.lines().count() / 2).collect(Collectors.joining("\n", "", "\n"));

            assertRefused(post(node, "import", LINES, half), 409, "unreadable_file");
            assertThat(json(post(node, "import", LINES, export)).propertyNames())
                    .doesNotContain("error", "reason");
        }
    }

    /** Stands in for a cluster that has dropped tombstones, which takes minutes. */
    static class OldFile {

        @Bean
        Backups backups() {
            Backups backups = mock(Backups.class);
            given(backups.importFile("old.db", ImportMode.KEEP_VERSIONS))
                    .willReturn(new ImportResult(0, 1, 1, 1, 1, 0, List.of()));
            given(backups.importFile("old.db", ImportMode.INCLUDE_OUTDATED))
                    .willReturn(new ImportResult(1, 1, 1, 1, 0, 0, List.of()));
            return backups;
        }
    }

    @Test
    void outdatedLinesAreNoSuccessUntilTheyAreIncluded() throws IOException, InterruptedException {
        try (NodeApplication node =
                NodeApplication.start(WebApplicationType.SERVLET, List.of(OldFile.class), directory, UNRESTRICTED)) {
            JsonNode skipped = incomplete(post(node, "import?file=old.db", JSON, ""));
            assertThat(skipped.path("outdated").asInt()).isOne();
            assertThat(skipped.path("reason").asString()).contains("includeOutdated=true");

            assertThat(json(post(node, "import?file=old.db&includeOutdated=true", JSON, ""))
                            .path("imported")
                            .asInt())
                    .isOne();
        }
    }

    private static JsonNode incomplete(HttpResponse<String> response) {
        assertRefused(response, 422, "incomplete_import");
        return new JsonMapper().readTree(response.body());
    }

    private static void awaitSynchronized(NodeApplication node) {
        node.node().synchronization().whenSynchronized().toCompletableFuture().join();
    }

    private static void assertRefused(HttpResponse<String> response, int status, String error) {
        assertThat(response.body()).contains("\"error\":\"" + error + "\"");
        assertThat(response.statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"read-only, 405", "unrestricted, 403"})
    void exportAndUploadNeedTheAccessOfAnOperation(String access, int status) throws IOException, InterruptedException {
        try (NodeApplication node = NodeApplication.start(
                directory, "management.endpoint.p2p.access=" + access, "management.endpoint.p2p.roles=OPERATOR")) {
            assertThat(post(node, "export", JSON, "{}").statusCode()).isEqualTo(status);
            assertThat(post(node, "import?overwrite=true", LINES, LINE).statusCode())
                    .isEqualTo(status);
            assertThat(map(node).size()).isZero();
        }
    }

    @Test
    void exportOverJmxWritesAFile() throws JMException {
        try (NodeApplication node = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(),
                directory,
                UNRESTRICTED,
                "spring.jmx.enabled=true",
                "management.endpoints.jmx.exposure.include=p2p")) {
            awaitSynchronized(node);
            MBeanServer server = node.context.getBean(MBeanServer.class);
            ObjectName name = new ObjectName("org.springframework.boot:type=Endpoint,name=P2p");
            assertThat(server.invoke(name, "importEntries", new Object[] {"", LINE, "true"}, null))
                    .asString()
                    .contains("imported=1");
            assertThat(server.invoke(name, "exportEntries", new Object[] {"", ""}, null))
                    .asString()
                    .contains("lines=1", node.node().backups().files().get(0).name());
            Map<?, ?> marked = (Map<?, ?>) server.invoke(name, "exportWithOptions", new Object[] {"", "", ""}, null);
            assertThat(Path.of(String.valueOf(marked.get("path")))).content().hasLineCount(3);
            assertThat(server.invoke(
                            name, "importWithOptions", new Object[] {marked.get("file"), "", "", "true"}, null))
                    .asString()
                    .contains("unchanged=1", "outdated=0");
            assertThat(server.invoke(name, "backupWithOptions", new Object[] {"true"}, null))
                    .asString()
                    .contains("backup-")
                    .doesNotContain("partial");
        }
    }
}
