package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Names that paths and queries mangle, on a real node. */
@Tag("long")
@Tag("extended")
class EndpointNamesTests {

    private static final List<String> FRAGMENTS = List.of(
            "a",
            "/",
            "\\",
            ".",
            "..",
            "%",
            "%2F",
            ";",
            "+",
            " ",
            "&name=a",
            "?",
            "#",
            ",",
            "{}",
            "\u6771",
            "\ud83d\ude00",
            "maps",
            "backup",
            "console");

    private static final Set<String> NAMES = names();

    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    Path directory;

    /** Each fragment, names that collapse into each other, and random sequences of fragments. */
    private static Set<String> names() {
        Set<String> names = new LinkedHashSet<>(FRAGMENTS);
        names.addAll(List.of("maps/a", "maps/maps", "a/a", "a//a", "a/", "/a", "a;a", "a ", "a/../a", "a/./a"));
        Random random = new Random(47);
        while (names.size() < 45) {
            names.add(random.ints(2 + random.nextInt(3), 0, FRAGMENTS.size())
                    .mapToObj(FRAGMENTS::get)
                    .collect(Collectors.joining()));
        }
        return names;
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void everyNameIsAddressedAndNoPathYieldsAnother(WebApplicationType type) throws JMException {
        try (NodeApplication application = NodeApplication.start(
                type,
                List.of(),
                directory,
                "management.endpoint.p2p.access=unrestricted",
                "spring.jmx.enabled=true",
                "management.endpoints.jmx.exposure.include=p2p")) {
            fill(application.node());
            for (String name : NAMES) {
                isReadByParameter(application, name);
                isReadByPathOrRefused(application, name);
                isReadOverJmx(application, name);
                isWrittenByParameter(application, name);
            }
            parametersDoNotReplaceThePath(application);
        }
    }

    private static void fill(BarrelP2p node) {
        node.synchronization().whenSynchronized().toCompletableFuture().join();
        Duration day = Duration.ofDays(1);
        for (String name : NAMES) {
            node.schedules().schedule(name, Recurrence.every(day), occurrence -> {});
            node.leaders().campaign(name);
        }
        NAMES.stream()
                .map(name -> CompletableFuture.allOf(
                        map(node, name).put(name, "old").toCompletableFuture(),
                        node.reminders().schedule(name, name, Reminder.in(day)).toCompletableFuture()))
                .toList()
                .forEach(CompletableFuture::join);
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> node.schedules().jobs().size() == NAMES.size()
                        && node.leaders().elections().size() == NAMES.size());
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node, String name) {
        return node.maps().map(name, MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void isReadByParameter(NodeApplication application, String name) {
        String encoded = URLEncoder.encode(name, UTF_8);
        JsonNode map = application.json("/p2p/maps?name=" + encoded + "&key=" + encoded);
        JsonNode topic = application.json("/p2p/reminders?name=" + encoded + "&reminder=" + encoded);

        assertThat(List.of(
                        map.at("/map"),
                        map.at("/entries/0/key"),
                        topic.at("/topic"),
                        topic.at("/reminders/0/reminder")))
                .extracting(JsonNode::asString)
                .containsOnly(name);
    }

    /** Slashes and semicolons stay as they are, as in a path that somebody types. */
    private static void isReadByPathOrRefused(NodeApplication application, String name) {
        String path = URLEncoder.encode(name, UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/")
                .replace("%3B", ";");
        HttpResponse<String> response = application.send("GET", "/p2p/maps/" + path, null);

        if (name.matches("[^;\\\\/]+(/[^;\\\\/]+)*")) {
            assertThat(response.statusCode()).as(name).isEqualTo(200);
        }
        if (response.statusCode() != 400) {
            assertThat(NodeApplication.json(response).path("map").asString()).isEqualTo(name);
        }
    }

    private static void isReadOverJmx(NodeApplication application, String name) throws JMException {
        Object found = application
                .context
                .getBean(MBeanServer.class)
                .invoke(
                        new ObjectName("org.springframework.boot:type=Endpoint,name=P2p"),
                        "findKeys",
                        new Object[] {name, name, "", "", ""},
                        null);

        assertThat(found).asString().contains("map=" + name + ",", "key=" + name + ",");
    }

    private static void isWrittenByParameter(NodeApplication application, String name) {
        BarrelP2p node = application.node();

        post(application, "maps", name, Map.of("key", name, "value", "new"));
        post(application, "reminders", name, Map.of("reminder", name, "change", "cancel"));
        post(application, "schedules", name, Map.of("change", "pause"));
        JsonNode election = post(application, "leaders", name, null);

        assertThat(map(node, name).snapshot()).isEqualTo(Map.of(name, "new"));
        assertThat(node.reminders().find(name, name)).isEmpty();
        assertThat(node.schedules().jobs())
                .anyMatch(job -> job.name().equals(name) && job.pausedSince().isPresent());
        assertThat(election.path("election").asString()).isEqualTo(name);
    }

    private static JsonNode post(
            NodeApplication application, String section, String name, @Nullable Map<String, String> body) {
        return NodeApplication.json(application.send(
                "POST",
                "/p2p/" + section + "?name=" + URLEncoder.encode(name, UTF_8),
                body == null ? null : JSON.writeValueAsString(body)));
    }

    private static void parametersDoNotReplaceThePath(NodeApplication application) {
        String write = "{\"key\": \"k\", \"value\": \"v\"%s}";

        assertThat(List.of(
                        application.send("GET", "/p2p/maps/a?name=maps", null),
                        application.send("GET", "/p2p/maps?name=a&name=maps", null),
                        application.send("GET", "/p2p/maps/", null),
                        application.send("POST", "/p2p/maps/a?name=maps", write.formatted("")),
                        application.send("POST", "/p2p/maps/a", write.formatted(", \"name\": \"maps\"")),
                        application.send("POST", "/p2p/maps?name=a&key=k&value=other", write.formatted(""))))
                .extracting(HttpResponse::statusCode)
                .containsOnly(400);
        assertThat(application.send("POST", "/p2p/store?name=backup", null).statusCode())
                .isEqualTo(404);
        JsonNode withPath = application.json("/p2p/maps/a?path=maps&path=maps");
        assertThat(withPath.path("map").asString()).isEqualTo("a");
        assertThat(application.json("/p2p/maps/a?section=schedules").has("map")).isTrue();

        String file = NodeApplication.json(application.send("POST", "/p2p/store/backup", null))
                .path("file")
                .asString();
        assertThat(application.send("DELETE", "/p2p/store?name=" + file, null).statusCode())
                .isEqualTo(204);
        assertThat(application.node().backups().files()).isEmpty();
    }
}
