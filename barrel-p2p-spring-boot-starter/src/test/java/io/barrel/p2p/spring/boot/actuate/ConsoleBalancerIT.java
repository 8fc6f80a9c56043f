package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.event.EventListener;

/** The console behind a load balancer with nodes on Spring MVC and WebFlux, judged by each node's audit events. */
@Tag("pre-release")
class ConsoleBalancerIT extends InBrowserTest {

    private final List<NodeApplication> nodes = new ArrayList<>();
    private Balancer balancer;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        for (String name : List.of("a", "b", "c")) {
            nodes.add(NodeApplication.start(
                    name.equals("b") ? WebApplicationType.REACTIVE : WebApplicationType.SERVLET,
                    List.of(Audit.class),
                    directory.resolve(name),
                    "barrel.p2p.node-name=orders@" + name,
                    "barrel.p2p.contact-nodes="
                            + (nodes.isEmpty() ? "" : nodes.get(0).contact()),
                    "barrel.p2p.map.show-values=true",
                    "management.endpoint.p2p.access=unrestricted"));
        }
        awaitPage(() -> assertThat(nodes)
                .allMatch(node -> node.json("/p2p").at("/members/alive").asInt() == 3));
        balancer = new Balancer(List.of());
    }

    @BeforeEach
    void reset() {
        balancer.backends = nodes.stream().map(node -> node.uri("/")).toList();
        balancer.losesAnswers = false;
        balancer.missingFile = "";
        nodes.forEach(node -> audit(node).clear());
    }

    @AfterEach
    void leave() {
        page().leave();
        // The open row of the deleted job may be polled once more.
        assertThat(browser().complaints())
                .allMatch(text -> text.matches(".*(status of (409|421|504)|name=old.*status of 404).*"));
    }

    @AfterAll
    void stop() {
        if (balancer != null) {
            balancer.close();
        }
        nodes.forEach(NodeApplication::close);
    }

    @Test
    void hundredOperationsHappenOnceOnTheNodeThatThePageNames() {
        map("counts").put("count", new byte[0]).toCompletableFuture().join();
        page().open(balancer.uri("/actuator/p2p/"));
        for (int round = 0; round < 4; round++) {
            NodeApplication shown = nodes.get(round % 3);
            choose(shown);
            page().show("security");
            for (int i = 0; i < 25; i++) {
                if (i == 6) {
                    page().show("data");
                    page().openRow("maps", "counts");
                }
                balancer.otherTraffic(i % 4);
                page().operate(i < 6 ? "Rotate identity" : "Edit count");

                assertThat(browser().text("#node")).isEqualTo(shown.name().value());
                assertThat(audit(shown)).containsExactly(i < 6 ? "P2P_KEY_ROTATED" : "P2P_MAP_CHANGED");
                audit(shown).clear();
                assertThat(nodes).allMatch(node -> audit(node).isEmpty());
                if (i < 6) {
                    String key = page().fact("keys", "Fingerprint");
                    assertThat(nodes)
                            .filteredOn(node -> !node.equals(shown))
                            .noneMatch(node -> node.info().fingerprint().equals(key));
                }
            }
        }
        assertThat(balancer.misdirectedWrites).hasValueGreaterThan(30);
        page().assertAccessible();
    }

    @Test
    void leaderThatThePageNamesResigns() {
        nodes.get(0).node().leaders().campaign("feed");
        open("leaders");

        page().operate("Resign from feed");

        assertThat(nodes).map(node -> audit(node).size()).containsExactly(1, 0, 0);
        awaitPage(() ->
                assertThat(nodes.get(1).json("/p2p/leaders/feed").has("leader")).isFalse());
    }

    @Test
    void unknownOutcomeIsNotRepeated() {
        open("security");
        balancer.losesAnswers = true;

        assertFails("Rotate identity", "not confirmed");

        assertThat(nodes).map(node -> audit(node).size()).containsExactly(1, 0, 0);
    }

    @Test
    void pageSaysWhyItCannotReachItsNodeAndFindsItAgain() {
        open("security");
        balancer.backends = List.of(nodes.get(1).uri("/"));

        assertFails("Rotate identity", "not done. orders@a was not reached: only orders@b answered");

        awaitPage(() -> assertThat(page().status()).contains("gone", "sticky"));
        assertThat(nodes).allMatch(node -> audit(node).isEmpty());
        reset();
        awaitPage(() -> assertThat(page().status()).isEqualTo("Live"));
        assertThat(browser().text("#node")).isEqualTo("orders@a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"console.js", "panel-maps.js", ".js"})
    void hintAppearsOnlyOnceAScriptHasFailed(String file) {
        balancer.missingFile = file;
        browser().open(balancer.uri("/actuator/p2p/"));

        awaitPage(() ->
                assertThat(browser().find(By.id("load-failure")).getText()).contains("two releases"));
        assertThat(browser().complaints()).isNotEmpty().allMatch(text -> text.contains("404"));

        browser().run("document.documentElement.classList.add('loading')");
        assertThat(browser().find(By.id("load-failure")).isDisplayed()).isFalse();
        balancer.missingFile = "";
        open("overview");
        assertThat(browser().run("return document.documentElement.classList.contains('loading')"))
                .isEqualTo(true);
    }

    @Test
    void editKeepsBytesAndExpiry() {
        Map<String, byte[]> values = Map.of(
                "binary",
                new byte[] {0, -1, 13, -128},
                "crlf",
                "a\r\nb\r\n".getBytes(UTF_8),
                "mixed",
                "\u00e4\r\nb\n\r".getBytes(UTF_8),
                "number",
                "\n{\"id\": 9007199254740993, \"x\": 1.10} ".getBytes(UTF_8));
        values.forEach((key, value) -> map("edits")
                .put(key, value, Duration.ofHours(1))
                .toCompletableFuture()
                .join());
        List<String> before = exported();
        open("data");
        page().openRow("maps", "edits");

        values.keySet().forEach(key -> page().operate("Edit " + key));

        assertThat(exported()).hasSize(4).isEqualTo(before).allMatch(line -> line.contains("expires"));
        page().operate("Edit crlf", "c\n");
        assertThat(map("edits").get("crlf").orElseThrow()).asString(UTF_8).contains("c\r\n", "a\r\nb\r\n");
        page().ask("Edit crlf");
        map("edits").remove("crlf").toCompletableFuture().join();
        page().confirm();
        awaitPage(() -> assertThat(browser().text("dialog .error")).contains("has expired or was removed"));
        assertThat(nodes.get(0).json("/p2p/problems").toString()).doesNotContain("calls_failing");
    }

    @Test
    void jobShowsItsCausesAndIsDeletedOnceNoNodeHasIt() {
        ScheduledJob job = nodes.get(2)
                .node()
                .schedules()
                .schedule(
                        "old",
                        Recurrence.every(Duration.ofDays(1)),
                        JobOptions.builder().attempts(1).build(),
                        run -> {
                            throw new IllegalStateException("no invoice ".repeat(80), new IOException("disk full"));
                        });
        open("jobs");
        page().operate("Run old now");
        page().openRow("jobs", "old");
        awaitPage(() -> assertThat(page().fact("jobs", "Error")).endsWith("Caused by java.io.IOException: disk full"));
        assertThat(nodes.get(0).send("DELETE", "/p2p/schedules/old", null).body())
                .contains("job_declared");

        job.close();
        page().operate("Delete old");

        awaitPage(() -> assertThat(nodes)
                .allMatch(node -> node.node().schedules().jobs().isEmpty()));
    }

    private void open(String view) {
        page().open(balancer.uri("/actuator/p2p?onNode=orders@a"));
        page().show(view);
    }

    private void choose(NodeApplication node) {
        String name = node.name().value();
        if (!browser().text("#node").equals(name)) {
            awaitPage(() -> assertThat(browser().strings("return [...document.querySelectorAll('#others a')]"))
                    .hasSize(2));
            page().click(By.xpath("//*[@id='others']/a[.='" + name + "']"));
            awaitPage(() -> assertThat(browser().text("#node")).isEqualTo(name));
        }
    }

    private void assertFails(String operation, String text) {
        page().ask(operation);
        page().confirm();
        awaitPage(() -> assertThat(browser().text("dialog .error")).contains(text));
    }

    private ReplicatedMap<String, byte[]> map(String name) {
        return nodes.get(0).node().maps().map(name, MapFormat.TEXT, MapFormat.BYTES);
    }

    /** The edited entries, without what each write changes. */
    private List<String> exported() {
        return nodes.get(0)
                .send("POST", "/p2p/store/export", null)
                .body()
                .lines()
                .filter(line -> line.contains("\"edits\""))
                .map(line -> line.replaceAll("\"version\":\"[^\"]*\"", ""))
                .sorted()
                .toList();
    }

    private static List<String> audit(NodeApplication node) {
        return node.context.getBean(Audit.class).types;
    }

    /** The operations that a node has carried out. */
    static class Audit {

        final List<String> types = new CopyOnWriteArrayList<>();

        @EventListener
        void on(AuditApplicationEvent event) {
            if (event.getAuditEvent().getPrincipal().equals("anonymous")) {
                types.add(event.getAuditEvent().getType());
            }
        }
    }
}
