package io.barrel.p2p.spring.boot.autoconfigure;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** Real applications that are put together in other ways than most. */
@Tag("long")
@Tag("extended")
class BesideOthersTests {

    @TempDir
    private Path directory;

    @Test
    void applicationWithoutANodeMayNameItsHealthInAGroup() {
        try (NodeApplication application = NodeApplication.start(
                directory,
                "barrel.p2p.enabled=false",
                "management.endpoint.health.group.readiness.include=readinessState,p2p")) {
            assertThat(application
                            .json("/health/readiness")
                            .at("/components/p2p/details/state")
                            .asString())
                    .isEqualTo("disabled");
        }
    }

    @ParameterizedTest
    @CsvSource({"true,SERVLET", "false,NONE"})
    void beansOfAChildListenAndServe(boolean configured, WebApplicationType web) {
        try (NodeApplication other =
                        NodeApplication.start(WebApplicationType.NONE, List.of(), directory.resolve("other"));
                ConfigurableApplicationContext parent = new SpringApplicationBuilder(Parent.class)
                        .web(WebApplicationType.NONE)
                        .run(
                                "--barrel.p2p.bind-address=127.0.0.1",
                                "--barrel.p2p.data-dir=" + directory.resolve("parent"),
                                "--barrel.p2p.contact-nodes=" + other.contact())) {
            try (ConfigurableApplicationContext child = new SpringApplicationBuilder(
                            configured ? Child.class : Desk.class)
                    .parent(parent)
                    .web(web)
                    .run("--server.port=0")) {
                assertThat(child.getBean(BarrelP2p.class)).isSameAs(parent.getBean(BarrelP2p.class));
                assertThatDeskListensAndServes(child, other);
            }
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> !other.node().services().services().contains("greeting"));
            assertThat(parent.getBean(BarrelP2p.class).node()).isPresent();
        }
    }

    @Test
    void lazyBeansListenAndServe() {
        try (NodeApplication other =
                        NodeApplication.start(WebApplicationType.NONE, List.of(), directory.resolve("other"));
                NodeApplication lazy = NodeApplication.start(
                        WebApplicationType.SERVLET,
                        List.of(Desk.class, NodeApplication.AllAutoConfigurations.class),
                        directory.resolve("lazy"),
                        "spring.main.lazy-initialization=true",
                        "spring.application.name=lazy",
                        "barrel.p2p.contact-nodes=" + other.contact())) {
            assertThatDeskListensAndServes(lazy.context, other);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(lazy.events()).hasAtLeastOneElementOfType(PeerUp.class));
            DiscoveryClient discovery = other.context.getBean(DiscoveryClient.class);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(discovery.getInstances("lazy")).hasSize(1));
        }
    }

    private static void assertThatDeskListensAndServes(ConfigurableApplicationContext context, NodeApplication other) {
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> other.node().services().services().contains("greeting"));

        other.node().gossip().publish("news", "hello".getBytes(StandardCharsets.UTF_8));
        String greeting = other.context
                .getBean(P2pClients.class)
                .client(Greeting.class, "greeting")
                .greet("Ada");

        assertThat(greeting).isEqualTo("Hello, Ada");
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(
                        () -> assertThat(context.getBean(Desk.class).received).contains("hello"));
    }

    @EnableAutoConfiguration
    static class Parent {}

    @EnableAutoConfiguration
    @Import(Desk.class)
    static class Child {}

    interface Greeting {

        String greet(String name);
    }

    @P2pService("greeting")
    static class Desk implements Greeting {

        final List<String> received = new CopyOnWriteArrayList<>();

        @Override
        public String greet(String name) {
            return "Hello, " + name;
        }

        @P2pListener("news")
        void on(String text) {
            received.add(text);
        }
    }
}
