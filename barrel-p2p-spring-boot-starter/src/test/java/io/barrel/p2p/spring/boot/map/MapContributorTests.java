package io.barrel.p2p.spring.boot.map;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.ParameterizedTypeReference;

/** Maps of a real node with their types, and how an operator changes them. */
class MapContributorTests {

    private record Price(int cents, String currency) {}

    private static HttpResponse<String> post(NodeApplication node, String map, String json) {
        return node.send("POST", "/p2p/maps/" + map, json);
    }

    @Test
    @Tag("long")
    void entryIsWrittenAsTheApplicationReadsIt(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(
                data, "management.endpoint.p2p.access=unrestricted", "barrel.p2p.map.show-values=true")) {
            P2pMaps maps = node.context.getBean(P2pMaps.class);
            ReplicatedMap<String, Price> prices = maps.map("prices", String.class, Price.class);
            ReplicatedMap<LocalDate, Map<String, Integer>> days =
                    maps.map("days", LocalDate.class, new ParameterizedTypeReference<Map<String, Integer>>() {});

            assertThat(post(node, "prices", """
                    {"key": "apple", "value": "{\\"cents\\": 120, \\"currency\\": \\"EUR\\"}"}""").statusCode()).isEqualTo(200);
            assertThat(prices.get("apple")).contains(new Price(120, "EUR"));
            assertThat(post(node, "days", """
                    {"key": "2026-12-24", "value": "{\\"hours\\": 4}"}""").statusCode()).isEqualTo(200);
            assertThat(days.snapshot()).isEqualTo(Map.of(LocalDate.of(2026, 12, 24), Map.of("hours", 4)));
            HttpResponse<String> refused = post(node, "prices", """
                    {"key": "pear", "value": "cheap"}""");
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("malformed_input").contains("Price");
            assertThat(prices.get("pear")).isEmpty();

            assertThat(node.json("/p2p/maps/prices").toString())
                    .contains("\"key\":\"apple\"")
                    .contains("120");
            assertThat(post(node, "prices", """
                    {"key": "apple", "remove": true}""").statusCode()).isEqualTo(200);
            assertThat(prices.snapshot()).isEmpty();
        }
    }

    @Test
    void emptyMapIsListedOnlyIfTheApplicationHasOpenedIt(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(data, "management.endpoint.p2p.access=unrestricted")) {
            node.context.getBean(P2pMaps.class).map("prices", String.class, Price.class);
            assertThat(post(node, "typo", "{\"key\": \"a\", \"remove\": true}").statusCode())
                    .isEqualTo(200);

            await().untilAsserted(() -> assertThat(node.json("/p2p/maps").path("maps"))
                    .hasToString("[{\"map\":\"prices\",\"entries\":0,\"hidden\":0}]"));
            assertThat(node.send("GET", "/p2p/maps/prices", null).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void optionsOfPropertiesHold(@TempDir Path data) {
        try (NodeApplication node = NodeApplication.start(
                data,
                "barrel.p2p.map.maps.shop.small:1.max-entries=1",
                "barrel.p2p.map.maps.shop.small:1.time-to-live=1h")) {
            ReplicatedMap<String, String> small =
                    node.context.getBean(P2pMaps.class).map("shop.small:1", String.class, String.class);
            assertThat(small.put("a", "1").toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(small.put("b", "1").toCompletableFuture())
                    .failsWithin(AWAIT_TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("max-entries");
            assertThat(node.node()
                            .maps()
                            .map("shop.small:1", MapFormat.TEXT, MapFormat.TEXT)
                            .get("a"))
                    .contains("1");
        }
    }
}
