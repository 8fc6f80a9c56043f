package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

class TwoInstancesTests {

    private static final List<String> RUNS = new CopyOnWriteArrayList<>();

    @Test
    void eachTickRunsOnOneInstance(@TempDir Path directory) {
        try (QuicCluster cluster = TestCluster.quic(1);
                ConfigurableApplicationContext first = start(cluster, directory.resolve("first"));
                ConfigurableApplicationContext second = start(cluster, directory.resolve("second"))) {
            RUNS.clear();
            cluster.await(() -> RUNS.size() >= 4, Duration.ofSeconds(30));

            assertThat(List.copyOf(RUNS)).doesNotHaveDuplicates();
        }
    }

    private static ConfigurableApplicationContext start(QuicCluster cluster, Path directory) {
        return new SpringApplicationBuilder(ShopApplication.class, Ticker.class)
                .run(
                        "--barrel.p2p.contact-nodes=" + String.join(",", cluster.contacts()),
                        "--barrel.p2p.cookie=" + TestCluster.COOKIE,
                        "--barrel.p2p.cluster-name=default",
                        "--barrel.p2p.bind-address=127.0.0.1",
                        "--barrel.p2p.listen-port=0",
                        "--barrel.p2p.data-dir=" + directory.resolve("data"),
                        "--barrel.p2p.discovery.dir=" + directory.resolve("discovery"),
                        "--server.port=0");
    }

    static class Ticker {

        @P2pScheduled(name = "tick", fixedRate = "1s")
        void tick(Occurrence occurrence) {
            RUNS.add(occurrence.id());
        }
    }
}
