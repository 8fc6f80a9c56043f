package io.barrel.p2p.spring.boot.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.flag.FlagConfig;
import io.barrel.p2p.flag.FlagRaised;
import io.barrel.p2p.flag.Flags;
import io.barrel.p2p.flag.FlagsClient;
import io.barrel.p2p.flag.OnePartNode;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.FlagConfiguration;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/** A capability appears wherever the others do, with nothing changed but what it brings itself. */
@Tag("long")
@Tag("extended")
class AddedCapabilityTests {

    private final HttpClient client = HttpClient.newHttpClient();
    private final MockNode mock = new MockNode();

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void itsSectionOperationsAndLineAreThereOverHttp(WebApplicationType type) throws Exception {
        try (ConfigurableApplicationContext context = start(type)) {
            assertThat(send(context, "POST", "/flags/sale")).isEqualTo("200 {\"raised\":[\"sale\"]}");
            assertThat(send(context, "GET", ""))
                    .startsWith("200 {\"node\":{\"id\":\"orders@a\",")
                    .endsWith(",\"connections\":1,\"flags\":1,\"access\":\"unrestricted\"}");
            assertThat(send(context, "GET", "/flags")).isEqualTo("200 {\"raised\":[\"sale\"]}");
            assertThat(send(context, "POST", "/flags/frost"))
                    .startsWith("409 {\"error\":\"wrong_state\"")
                    .contains("this node has raised 1 flags, and may raise no more");
            assertThat(send(context, "DELETE", "/flags/sale")).isEqualTo("204 ");
            assertThat(send(context, "GET", "/flags")).isEqualTo("200 {\"raised\":[]}");
            assertThat(send(context, "GET", "/nonsense")).contains("connections, events, flags, gossip");
            assertThat(send(context, "POST", "/rotate/nonsense")).contains("and flags/{flag}.");
            assertThat(context.getBean(Mast.class).raised).containsExactly(new FlagRaised("sale", MockNode.SELF));
        }
    }

    @Test
    void itsOperationsAreThereOverJmx() throws JMException {
        try (ConfigurableApplicationContext context = start(WebApplicationType.NONE)) {
            assertThat(invoke(context, "raiseFlag", "sale")).isEqualTo("{raised=[sale]}");
            assertThat(invoke(context, "flags")).isEqualTo("{raised=[sale]}");
            assertThat(invoke(context, "summary")).contains("flags=1");
        }
    }

    @Test
    void twoOfOneNameAreRefused() {
        EndpointContributor flags = new FlagContributor(mock.node, mock());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EndpointOperations.of(Stream.of(flags, flags)))
                .withMessageContaining("'flags'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EndpointOperations.of(
                        Stream.of(flags, endpoint -> endpoint.removal("banners/{flag}", "lowerFlag", flag -> {}))))
                .withMessageContaining("banners/{flag}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EndpointOperations.of(
                        Stream.of(endpoint -> endpoint.operation("a/b", "c", call -> null, "name"))))
                .withMessageContaining("a/b");
    }

    private ConfigurableApplicationContext start(WebApplicationType type) {
        ApplicationContextInitializer<GenericApplicationContext> node = context -> {
            context.registerBean(BarrelP2p.class, () -> mock.node);
            context.registerBean(MockNode.class, () -> mock);
        };
        return new SpringApplicationBuilder(App.class)
                .web(type)
                .initializers(node)
                .run(
                        "--server.port=0",
                        "--spring.jmx.enabled=" + (type == WebApplicationType.NONE),
                        "--management.endpoints.web.exposure.include=p2p",
                        "--management.endpoints.jmx.exposure.include=p2p",
                        "--management.endpoint.p2p.access=unrestricted",
                        "--barrel.p2p.flag.max-raised=1");
    }

    private String send(ConfigurableApplicationContext context, String method, String path)
            throws IOException, InterruptedException {
        String port = context.getEnvironment().getRequiredProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/actuator/p2p" + path))
                .method(method, BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private static String invoke(ConfigurableApplicationContext context, String operation, String... arguments)
            throws JMException {
        String[] signature =
                Stream.of(arguments).map(argument -> String.class.getName()).toArray(String[]::new);
        return context.getBean(MBeanServer.class)
                .invoke(
                        new ObjectName("org.springframework.boot:type=Endpoint,name=P2p"),
                        operation,
                        arguments,
                        signature)
                .toString();
    }

    /** The second line stands for the beans in the starter, and the bean here for {@code BarrelP2p.flags()}. */
    @EnableAutoConfiguration
    @ImportAutoConfiguration(FlagConfiguration.class)
    @Import(Mast.class)
    static class App {

        @Bean
        Flags flags(BarrelP2pConfig config, MockNode mock) {
            FlagConfig options =
                    PartConfigs.find(config.parts(), FlagConfig.class).orElseThrow();
            OnePartNode node = new OnePartNode(MockNode.SELF, options, mock::publish);
            return new FlagsClient(
                    () -> Optional.of(node), new NotRunning(LoggerFactory.getLogger(App.class), Optional::empty));
        }
    }

    static class Mast {

        final List<FlagRaised> raised = new CopyOnWriteArrayList<>();

        @EventListener
        void on(FlagRaised event) {
            raised.add(event);
        }
    }
}
