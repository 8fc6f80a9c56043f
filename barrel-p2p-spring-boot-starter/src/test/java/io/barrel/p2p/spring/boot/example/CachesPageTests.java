package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.JsonNode;

/** Does what docs/guide/09-caches.md says, with the class that it shows. */
@Tag("long")
class CachesPageTests {

    @Test
    void typeIsTheOneThatIsCompiledHere() throws IOException {
        assertThat(Page.of("guide/09-caches.md").blocks("java")).containsExactly(Page.source("Articles"));
        assertThat(Page.of("reference/caches.md").blocks("java"))
                .containsExactly(Page.source("RenamedArticles"), Page.source("OwnCacheManager"));
    }

    @Test
    void evictionsReachTheOtherNode(@TempDir Path directory) {
        try (NodeApplication one = start(directory.resolve("one"), List.of(OwnCacheManager.class));
                NodeApplication other =
                        start(directory.resolve("other"), List.of(), "barrel.p2p.contact-nodes=" + one.contact())) {
            await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other) && other.sees(one));
            assertThat(title(one)).isEqualTo("unknown");
            assertThat(one.json("/p2p/caches").path("caches")).singleElement().satisfies(cache -> {
                assertThat(cache.path("cache").asString()).isEqualTo("articles");
                assertThat(cache.path("entries").asInt()).isOne();
            });

            other.context.getBean(Articles.class).rename(1, "New");

            await().atMost(AWAIT_TIMEOUT).until(() -> entries(one) == 0);
            title(one);
            other.context.publishEvent(new RenamedArticles.Renamed(1));
            await().atMost(AWAIT_TIMEOUT).until(() -> entries(one) == 0);
            title(one);
            title(other);
            assertThat(other.send("POST", "/p2p/caches/articles", "{\"key\": \"1\"}")
                            .statusCode())
                    .isEqualTo(200);
            await().atMost(AWAIT_TIMEOUT).until(() -> entries(one) == 0);
            title(one);
            assertThat(other.send("POST", "/p2p/caches/articles", null).statusCode())
                    .isEqualTo(200);
            await().atMost(AWAIT_TIMEOUT).until(() -> entries(one) == 0);
            assertThat(other.context.getBean(Audited.class).events)
                    .containsExactly(Map.of("cache", "articles", "key", "1"), Map.of("cache", "articles"));
        }
    }

    @EnableCaching
    static class Caching {}

    static class Audited {

        final List<Map<String, Object>> events = new CopyOnWriteArrayList<>();

        @EventListener
        void on(AuditApplicationEvent event) {
            if (event.getAuditEvent().getType().equals("P2P_CACHE_EVICTED")) {
                events.add(event.getAuditEvent().getData());
            }
        }
    }

    private static String title(NodeApplication node) {
        return node.context.getBean(Articles.class).title(1);
    }

    private static int entries(NodeApplication node) {
        JsonNode cache = node.json("/p2p/caches/articles");
        return cache.path("entries").asInt();
    }

    private static NodeApplication start(Path data, List<Class<?>> more, String... properties) {
        String[] all = List.of(properties).toArray(new String[properties.length + 1]);
        all[properties.length] = "management.endpoint.p2p.access=unrestricted";
        List<Class<?>> sources = new ArrayList<>(
                List.of(Articles.class, RenamedArticles.class, ArticleRepository.class, Caching.class, Audited.class));
        sources.addAll(more);
        return NodeApplication.start(WebApplicationType.SERVLET, sources, data, all);
    }
}
