package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

/** Applications with whole nodes at their first synchronization. */
class FirstSynchronizationTests {

    @ConfigurationProperties("shop")
    static class Shop {

        private final List<Integer> inRunner = new ArrayList<>();
        private volatile int limit = 1;

        public void setLimit(int limit) {
            this.limit = limit;
        }
    }

    @ImportAutoConfiguration({
        P2pAutoConfiguration.class,
        P2pCapabilitiesAutoConfiguration.class,
        ConfigurationPropertiesRebinderAutoConfiguration.class
    })
    @EnableConfigurationProperties(Shop.class)
    static class App {

        @Bean
        ApplicationRunner runner(Shop shop) {
            return arguments -> shop.inRunner.add(shop.limit);
        }
    }

    @Test
    void propertiesOfTheMapAreBoundBeforeTheRunnersAlsoUnderVirtualTime() {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            CompletableFuture<Void> written = cluster.node(0)
                    .p2p()
                    .maps()
                    .map("properties", MapFormat.TEXT, MapFormat.TEXT)
                    .put("shop.limit", "7")
                    .toCompletableFuture();
            cluster.advanceUntil(written::isDone, Duration.ofMinutes(1));
            TestNode joiner = cluster.add();
            assertThat(joiner.p2p().synchronization().status().hasBeenSynchronized())
                    .isFalse();

            try (ConfigurableApplicationContext context = new SpringApplicationBuilder(App.class)
                    .web(WebApplicationType.NONE)
                    .initializers(starting -> {
                        starting.getBeanFactory().registerSingleton("barrelP2p", joiner.p2p());
                        // The cluster starts and stops its nodes.
                        starting.getBeanFactory().registerSingleton("p2pEngineLifecycle", new Object());
                        starting.getBeanFactory().registerSingleton("p2pLeaveLifecycle", new Object());
                    })
                    .run("--spring.main.banner-mode=off", "--barrel.p2p.map.properties=shop")) {
                assertThat(context.getBean(Shop.class).inRunner).containsExactly(7);
            }
        }
    }

    @Test
    @Tag("long")
    void applicationWithoutStateIsReadyWhileItsContactIsSilentAndAnswersForNoState(@TempDir Path directory)
            throws SocketException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                NodeApplication application = NodeApplication.start(
                        directory,
                        "barrel.p2p.contact-nodes=127.0.0.1:" + silent.getLocalPort(),
                        "barrel.p2p.claim.arrival-timeout=2m")) {
            JsonNode sync = application.json("/p2p/sync");

            assertThat(sync.path("state").asString()).isEqualTo("waiting");
            assertThat(sync.path("maxBytes").asLong()).isPositive();
            assertThat(application.json("/p2p").path("sync")).isEqualTo(sync);
            assertThat(application.json("/health/readiness").path("status").asString())
                    .isEqualTo("UP");
            for (String path : List.of("/p2p/maps/flags", "/p2p/reminders/trials", "/p2p/schedules/invoices")) {
                HttpResponse<String> answer = application.send("GET", path, null);
                assertThat(answer.statusCode()).isEqualTo(503);
                assertThat(answer.body()).contains("not_synchronized");
            }
        }
    }
}
