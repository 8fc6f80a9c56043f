package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.jdbc.core.JdbcTemplate;

@SpringBootTest
class EventRegistryTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Autowired
    private ApplicationEventMulticaster multicaster;

    @Autowired
    private Orders orders;

    @Autowired
    private News news;

    @Autowired
    private BarrelP2p node;

    @Autowired
    private JdbcTemplate database;

    @Test
    void eventsOfTheApplicationAreRegisteredAndCompleted() {
        assertThat(multicaster.getClass().getName()).startsWith("org.springframework.modulith.");

        orders.complete("tea");

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(news.received()).contains("completed tea"));
        await().atMost(PATIENCE)
                .until(() -> 1
                        == database.queryForObject(
                                "select count(*) from event_publication where completion_date is not null",
                                Integer.class));
    }

    @Test
    void eventsOfTheNodeArriveThoughAListenerFails() {
        String here = node.node().orElseThrow().self().address().toString();
        try (BarrelP2p other = BarrelP2p.create(BarrelP2pConfig.builder()
                .bindAddress("127.0.0.1")
                .nodeName(NodeId.of("other@test"))
                .dataDir(Path.of("target/other"))
                .contactNodes(List.of(here))
                .build())) {
            other.start();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(news.received()).contains("up other@test"));
        }
    }
}
