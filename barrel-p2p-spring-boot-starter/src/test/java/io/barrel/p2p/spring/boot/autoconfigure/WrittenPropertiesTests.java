package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.security.Cookie;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/** What people write into {@code application.yaml}, environment variables and Compose files, and what comes of it. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class WrittenPropertiesTests {

    /** No node is started. */
    @Configuration(proxyBeanMethods = false)
    static class NoNode {

        @Bean
        String p2pEngineLifecycle() {
            return "none";
        }

        @Bean
        String p2pLeaveLifecycle() {
            return "none";
        }
    }

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(NoNode.class)
            .withConfiguration(NodeAutoConfigurations.all());

    private BarrelP2pConfig configured(ApplicationContextRunner with) {
        BarrelP2pConfig[] config = new BarrelP2pConfig[1];
        with.run(context -> config[0] = context.getBean(BarrelP2pConfig.class));
        return config[0];
    }

    private BarrelP2pConfig configured(String... properties) {
        return configured(runner.withPropertyValues(properties));
    }

    @ParameterizedTest
    @CsvSource({
        "max-pins=9, auth.max-pins",
        "active-size=3, membership.active-size",
        "dist-cookie=secret, cookie",
        "listenPorts=1, listen-port"
    })
    void unknownPropertyIsWarnedOfWithTheOneThatIsMeant(String written, String meant, CapturedOutput output) {
        configured("barrel.p2p." + written);
        assertThat(output)
                .contains("barrel.p2p." + written.substring(0, written.indexOf('='))
                        + " is not a property of this version")
                .contains("did you mean barrel.p2p." + meant + "?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-5", "none"})
    void unknownPropertyIsNamedOnceEvenIfTheStartFails(String port, CapturedOutput output) {
        runner.withPropertyValues("barrel.p2p.max-pins=9", "barrel.p2p.listen-port=" + port)
                .run(context -> assertThat(context.getStartupFailure() == null).isEqualTo(port.equals("0")));

        assertThat(output).containsOnlyOnce("barrel.p2p.max-pins is not a property");
    }

    @Test
    void knownPropertyIsNotWarnedOf(CapturedOutput output) {
        configured(runner.withPropertyValues(
                        "barrel.p2p.auth.trustMode=strict",
                        "barrel.p2p.contact-nodes[0]=a:9100",
                        "barrel.p2p.metadata.zone=a",
                        "barrel.p2p.discovery.static.contacts=b:9100",
                        "barrel.p2p.cloud.order=1",
                        "barrel.p2p.service.timeout=5s")
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addLast(new SystemEnvironmentPropertySource(
                                "variables-systemEnvironment",
                                Map.of(
                                        "BARREL_P2P_MEMBERSHIP_ACTIVE_SIZE",
                                        "4",
                                        "BARREL_P2P_CONTACTNODES_1",
                                        "c:9100",
                                        "BARREL_P2P_SERVICE_HOST",
                                        "10.0.0.1",
                                        "BARREL_P2P_PORT",
                                        "udp://10.0.0.1:9100",
                                        "BARREL_P2P_PORT_9100_UDP_PROTO",
                                        "udp")))));
        assertThat(output).doesNotContain("is not a property");
    }

    @Test
    void unknownVariableOfTheEnvironmentIsWarnedOf(CapturedOutput output) {
        configured(runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        "variables-systemEnvironment", Map.of("BARREL_P2P_MAX_PINS", "9")))));
        assertThat(output)
                .contains("BARREL_P2P_MAX_PINS is not a property")
                .contains("did you mean barrel.p2p.auth.max-pins?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth.timestamp-window=30",
                "membership.shuffle-period=10",
                "membership.base-backoff=1",
                "channel-gc.min-age=300",
                "roster.dead-retention=86400"
            })
    void numberThatCanOnlyBeOneOfSecondsIsWarnedOf(String written, CapturedOutput output) {
        runner.withPropertyValues("barrel.p2p." + written).run(context -> {});
        assertThat(output)
                .contains("barrel.p2p." + written + " means ")
                .contains("Write " + written.substring(written.indexOf('=') + 1) + "s for seconds");
    }

    @Test
    void commentInAValueIsWarnedOfOnce(CapturedOutput output) {
        List<String> names = List.of("cluster-name", "scope");

        BarrelP2pConfig config = configured(
                names.stream().map(name -> "barrel.p2p." + name + "=a # b").toArray(String[]::new));

        assertThat(config.clusterName()).isEqualTo("a # b");
        names.forEach(name -> assertThat(output).containsOnlyOnce("barrel.p2p." + name + " is 'a # b'"));
    }

    @Test
    void commentInTheApplicationsNameIsWarnedOfIfItIsTheScope(CapturedOutput output) {
        configured("spring.application.name=a #b", "barrel.p2p.scope=application");

        assertThat(output).contains("barrel.p2p.scope is 'a #b'");
    }

    @Test
    void numberSignThatIsNoCommentIsAccepted(CapturedOutput output) {
        configured(
                "barrel.p2p.cluster-name=Plant #2",
                "barrel.p2p.data-dir=c#/data",
                "barrel.p2p.metadata.chat=ask in #ops",
                "barrel.p2p.cookie=a # b");

        assertThat(output).doesNotContain("comment");
    }

    @Test
    void numberOfMillisecondsIsAccepted(CapturedOutput output) {
        assertThat(configured("barrel.p2p.link.idle-timeout=1200").link().idleTimeout())
                .hasMillis(1_200);
        assertThat(output).doesNotContain("s for seconds");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cookie",
                "previous-cookies",
                "previous-cookies[0]",
                "node-name",
                "contact-nodes",
                "data-dir",
                "cluster-name",
                "metadata.zone"
            })
    void variableThatNobodySetStopsTheStart(String property) {
        runner.withPropertyValues("barrel.p2p." + property + "=${CLUSTER_SECRET}")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationException.class)
                        .hasMessageStartingWith(property + "=${CLUSTER_SECRET} refers to a variable that is not set"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"${shop.home}/node-${shop.slot}", "${shop.data}"})
    void errorNamesTheVariableThatIsNotSetAndNoOther(String value) {
        runner.withPropertyValues("shop.home=/srv", "shop.data=/srv/${shop.slot}", "barrel.p2p.data-dir=" + value)
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageContaining("not set: set shop.slot,"));
    }

    @Test
    void emptyValueIsAsIfNothingWasSet() {
        BarrelP2pConfig empty = configured(
                "barrel.p2p.node-name=",
                "barrel.p2p.cluster-name=",
                "barrel.p2p.bind-address=",
                "barrel.p2p.listen-port=",
                "barrel.p2p.advertise-address=",
                "barrel.p2p.data-dir=",
                "barrel.p2p.contact-nodes=",
                "barrel.p2p.cookie=",
                "barrel.p2p.previous-cookies=",
                "barrel.p2p.auth.key-dir=",
                "barrel.p2p.auth.revokers=",
                "barrel.p2p.tls.cert-dir=",
                "barrel.p2p.tls.ssl-bundle=",
                "barrel.p2p.discovery.dir=",
                "barrel.p2p.discovery.static.file=",
                "barrel.p2p.discovery.dns.names=",
                "barrel.p2p.roster.suspicion-timeout=",
                "barrel.p2p.gossip.max-broadcast=");
        assertThat(empty)
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*\\.random")
                .isEqualTo(configured());
    }

    @Test
    void pathsMayBeObjects() {
        BarrelP2pConfig config = configured(runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "objects",
                        Map.of(
                                "barrel.p2p.data-dir",
                                Path.of("/here/node"),
                                "barrel.p2p.auth.key-dir",
                                new File("/here/keys"))))));

        assertThat(config.dataDir()).isEqualTo(Path.of("/here/node"));
        assertThat(config.keyDir()).isEqualTo(Path.of("/here/keys"));
    }

    @Test
    void blanksAroundAValueAreIgnored() {
        BarrelP2pConfig config = configured(
                "barrel.p2p.node-name=orders@host1\u00A0",
                "barrel.p2p.advertise-address=\uFEFF10.0.0.7:9100 ",
                "barrel.p2p.contact-nodes= a:9100 , b:9100 ,");
        assertThat(config.nodeName()).hasToString("orders@host1");
        assertThat(config.advertiseHost()).isEqualTo("10.0.0.7");
        assertThat(config.contactNodes()).hasSize(2);
    }

    @Test
    void previousSecretsStayAsTheyAre() {
        assertThat(previous(Map.of("barrel.p2p.previous-cookies", "s3cret\n"))).containsExactly(Cookie.of("s3cret\n"));
        assertThat(previous(Map.of("barrel.p2p.previous-cookies", "${OLD}", "OLD", " s3cret")))
                .containsExactly(Cookie.of(" s3cret"));
        assertThat(previous(Map.of("barrel.p2p.previous-cookies[0]", "a, b ", "barrel.p2p.previous-cookies[1]", "c")))
                .containsExactly(Cookie.of("a, b "), Cookie.of("c"));
    }

    @Test
    void previousSecretsMayComeFromTheEnvironment() {
        assertThat(previous(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of("BARREL_P2P_PREVIOUSCOOKIES_0", "s3cret", "BARREL_P2P_PREVIOUSCOOKIES_1", ""))))
                .containsExactly(Cookie.of("s3cret"));
        assertThat(previous(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("BARREL_P2P_PREVIOUSCOOKIES_0", ""))))
                .isEmpty();
        assertThat(previous(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("BARREL_P2P_PREVIOUSCOOKIES", "s3cret"))))
                .containsExactly(Cookie.of("s3cret"));
    }

    private List<Cookie> previous(Map<String, Object> values) {
        return previous(new MapPropertySource("secrets", values));
    }

    private List<Cookie> previous(MapPropertySource source) {
        return configured(runner.withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(source)))
                .auth()
                .previousCookies();
    }

    @Test
    void secretStaysAsItIs() {
        BarrelP2pConfig config = configured(runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("secrets", Map.of("barrel.p2p.cookie", "s3cret\n")))));
        assertThat(config.auth().cookie()).isEqualTo(Cookie.of("s3cret\n"));
    }

    @Test
    void keysOfMetadataMayBeInEveryLanguage() {
        String yaml = """
                barrel:
                  p2p:
                    metadata: {größe: 7, zone: a, 東京: yes-it-is, "Straße.Süd": b, grt: stays, "a:b": c, ab: d, k8s.io/name: e}
                """;
        BarrelP2pConfig config = configured(runner.withInitializer(context -> {
            try {
                new YamlPropertySourceLoader()
                        .load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
                        .forEach(context.getEnvironment().getPropertySources()::addLast);
            } catch (java.io.IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }));
        assertThat(config.metadata())
                .containsOnly(
                        Map.entry("größe", "7"),
                        Map.entry("zone", "a"),
                        Map.entry("東京", "yes-it-is"),
                        Map.entry("Straße.Süd", "b"),
                        Map.entry("grt", "stays"),
                        Map.entry("a:b", "c"),
                        Map.entry("ab", "d"),
                        Map.entry("k8s.io/name", "e"));
    }

    @Test
    void shadowedValueIsNotRead() {
        BarrelP2pConfig config = configured(runner.withPropertyValues("barrel.p2p.data-dir=here")
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addLast(new MapPropertySource("below", Map.of("barrel.p2p.data-dir", "${NOBODY_SET_IT}")))));
        assertThat(config.dataDir()).isEqualTo(Path.of("here"));
    }
}
