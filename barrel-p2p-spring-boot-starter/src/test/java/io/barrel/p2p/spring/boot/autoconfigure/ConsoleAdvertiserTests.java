package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** The console address in a node's metadata. */
class ConsoleAdvertiserTests {

    private final MockNode mock = new MockNode();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "server.address=0.0.0.0 | http://:8080/actuator/p2p",
                "server.port=80 server.servlet.context-path=/shop | http://:80/shop/actuator/p2p",
                "server.port=80 management.server.port=81 management.server.base-path=/ops | http://:81/ops/actuator/p2p",
                "management.endpoints.web.base-path=/ | http://:8080/p2p",
                "server.ssl.bundle=web | https://:8080/actuator/p2p",
                "barrel.p2p.metadata.console=https://ops.example/ | https://ops.example/"
            })
    void addressFollowsTheProperties(String properties, String address) {
        assertThat(metadata(properties.split(" "))).isEqualTo(Map.of("region", "eu", "console", address));
    }

    @ParameterizedTest
    @CsvSource({"server.port=0", "server.address=127.0.0.1", "management.server.port=-1"})
    void unreachableConsoleIsNotAdvertised(String property) {
        assertThat(metadata(property)).isEqualTo(Map.of("region", "eu"));
    }

    @Test
    void metadataAtItsSizeLimitIsUnchanged() {
        assertThat(metadata("barrel.p2p.metadata.note=" + "x".repeat(4080))).containsOnlyKeys("region", "note");
    }

    /** What a servlet application with these properties advertises. */
    private static Map<String, String> metadata(String... properties) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties).and("barrel.p2p.metadata.region=eu").applyTo(environment);
        P2pProperties bound = Binder.get(environment).bindOrCreate(P2pProperties.PREFIX, P2pProperties.class);
        BarrelP2pConfig.Builder builder = BarrelP2pConfig.builder().metadata(bound.metadata());
        ConsoleAdvertiser.customizer(environment, bound, ActuatorPaths.servlet(environment), "p2p")
                .customize(builder);
        return builder.build().metadata();
    }

    @Test
    void applicationAdvertisesItWhileItsEndpointIsExposed() {
        ReactiveWebApplicationContextRunner runner = new ReactiveWebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pEndpointAutoConfiguration.class,
                        EndpointAutoConfiguration.class))
                .withBean(BarrelP2p.class, () -> mock.node)
                .withPropertyValues("spring.webflux.base-path=shop");

        runner.withPropertyValues("management.endpoints.web.exposure.include=p2p")
                .run(context -> assertThat(
                                context.getBean(BarrelP2pConfig.class).metadata())
                        .isEqualTo(Map.of("console", "http://:8080/shop/actuator/p2p")));
        runner.withPropertyValues("management.endpoints.web.exposure.include=health")
                .run(context -> assertThat(
                                context.getBean(BarrelP2pConfig.class).metadata())
                        .isEmpty());
    }
}
