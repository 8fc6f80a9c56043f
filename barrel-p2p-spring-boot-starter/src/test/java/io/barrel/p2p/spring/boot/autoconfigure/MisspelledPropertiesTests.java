package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Every property in every wrong spelling, from each kind of source: it is bound, or named with the right spelling. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
@Tag("extended")
class MisspelledPropertiesTests {

    private static final String PREFIX = "barrel.p2p.";

    @TempDir
    Path tree;

    enum Source {
        FILE,
        VARIABLES,
        CONFIG_TREE
    }

    enum Spelling {
        DOTS_FOR_DASHES(name -> PREFIX + name.replace('-', '.')),
        DASHES_FOR_DOTS(name -> PREFIX + name.replace('.', '-')),
        UNDERSCORES(name -> PREFIX + name.replaceAll("[.-]", "_")),
        AS_A_VARIABLE(name -> (PREFIX + name).replaceAll("[.-]", "_").toUpperCase(Locale.ROOT)),
        ONE_DASH_LEFT_OUT(name -> PREFIX + name.replaceFirst("-", "")),
        WITHOUT_SEPARATORS(name -> PREFIX + name.replaceAll("[.-]", "")),
        LETTER_DOUBLED(name -> PREFIX + name.charAt(0) + name),
        LETTER_LEFT_OUT(name -> PREFIX + name.charAt(0) + name.substring(2)),
        BELOW_SPRING(name -> "spring." + PREFIX + name),
        BELOW_TWO_LEVELS(name -> "spring.application." + PREFIX + name),
        BELOW_MANAGEMENT(name -> "management." + PREFIX + name),
        PREFIX_TWICE(name -> PREFIX + PREFIX + name),
        PREFIX_WITH_A_DASH(name -> "barrel-p2p." + name),
        PREFIX_WITH_AN_UNDERSCORE(name -> "barrel_p2p." + name),
        PREFIX_IN_ONE_WORD(name -> "barrelp2p." + name),
        PREFIX_WITH_A_TYPO(name -> "barell.p2p." + name),
        PREFIX_WITH_SWAPPED_LETTERS(name -> "barrel.pp2." + name);

        @SuppressWarnings("ImmutableEnumChecker")
        final UnaryOperator<String> of;

        Spelling(UnaryOperator<String> of) {
            this.of = of;
        }
    }

    /** A start that fails logs all keys at once; a running node logs ten a minute. */
    private static void startAndFail(PropertySource<?> source) {
        start(source, "barrel.p2p.listen-port=none");
    }

    private static void start(PropertySource<?> source, String... properties) {
        runner(source, properties).run(context -> {});
    }

    private static ApplicationContextRunner runner(PropertySource<?> source, String... properties) {
        return new ApplicationContextRunner()
                .withPropertyValues(properties)
                .withUserConfiguration(WrittenPropertiesTests.NoNode.class)
                .withConfiguration(NodeAutoConfigurations.all())
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(source));
    }

    private PropertySource<?> source(Source kind, Collection<String> keys, String directory) throws IOException {
        Map<String, Object> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, "1"));
        if (kind == Source.CONFIG_TREE) {
            Path root = Files.createDirectory(tree.resolve(directory));
            for (String key : keys) {
                Files.writeString(root.resolve(key), "1");
            }
            return new ConfigTreePropertySource("tree", root);
        }
        return kind == Source.FILE
                ? new MapPropertySource("file", values)
                : new SystemEnvironmentPropertySource("variables-systemEnvironment", values);
    }

    private static String variable(String key) {
        return key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }

    @ParameterizedTest
    @EnumSource
    void everySpellingOfEveryPropertyIsBoundOrNamed(Source kind, CapturedOutput output) throws IOException {
        int named = 0;
        for (Spelling spelling : Spelling.values()) {
            Map<String, String> meant = new LinkedHashMap<>();
            for (String name : KnownProperties.names()) {
                String entry = KnownProperties.type(name) == Map.class ? ".zone" : "";
                String key = spelling.of.apply(name) + entry;
                meant.put(kind == Source.VARIABLES ? variable(key) : key, PREFIX + name + entry);
            }
            PropertySource<?> source = source(kind, meant.keySet(), spelling.name());
            Binder binder = new Binder(ConfigurationPropertySources.from(source));
            int before = output.length();
            startAndFail(source);
            List<String> log = output.toString().substring(before).lines().toList();
            for (Map.Entry<String, String> key : meant.entrySet()) {
                String warning = log.stream()
                        .filter(line -> line.contains(" " + key.getKey() + " is not a property"))
                        .findFirst()
                        .orElse("");
                if (binder.bind(key.getValue(), String.class).isBound()) {
                    assertThat(warning).as(key.getKey()).isEmpty();
                } else {
                    named++;
                    assertThat(warning).as(key.getKey()).containsIgnoringCase("did you mean " + key.getValue() + "?");
                }
            }
        }
        assertThat(named).isGreaterThan(KnownProperties.names().size() * 10);
    }

    @Test
    void variableThatTheWarningNamesIsBound(CapturedOutput output) throws IOException {
        List<String> scalars = KnownProperties.names().stream()
                .filter(name -> KnownProperties.type(name) != Map.class)
                .toList();
        startAndFail(source(
                Source.VARIABLES,
                scalars.stream()
                        .map(name -> variable("spring." + PREFIX + name))
                        .toList(),
                ""));

        List<String> advised = Pattern.compile("Its environment variable is (\\w+)")
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .toList();
        Binder binder = new Binder(ConfigurationPropertySources.from(source(Source.VARIABLES, advised, "")));
        assertThat(scalars)
                .allMatch(name -> binder.bind(PREFIX + name, String.class).isBound());
    }

    @ParameterizedTest
    @CsvSource({
        "listen_port, listen-port",
        "active_size, membership.active-size",
        "passive_size, membership.passive-size",
        "arwl, membership.arwl",
        "prwl, membership.prwl",
        "shuffle_length, membership.shuffle-length",
        "shuffle_period, membership.shuffle-period",
        "max_fail_count, membership.max-fail-count",
        "base_backoff_ms, membership.base-backoff",
        "passive_max_age_ms, membership.passive-max-age",
        "auth_enabled, auth.enabled",
        "auth_trust_mode, auth.trust-mode",
        "auth_handshake_timeout, auth.handshake-timeout",
        "auth_timestamp_window, auth.timestamp-window",
        "auth_key_dir, auth.key-dir",
        "quic_cert_dir, tls.cert-dir",
        "cookie_only_nodes, auth.cookie-only-nodes",
        "dist_cookie, cookie",
        "dist_gc_sweep_period_ms, channel-gc.sweep-period",
        "dist_gc_min_age_ms, channel-gc.min-age",
        "pending_timeout_ms, membership.pending-timeout",
        "router_max_in_flight, router.max-in-flight",
        "proxy_cast_max_in_flight, proxy.cast-max-in-flight",
        "route_cache_sweep_period_ms, router.cache-sweep-period",
        "contact_nodes, contact-nodes",
        "discovery_backends, discovery.backends"
    })
    void keyOfTheErlangLibraryIsNamedWithItsProperty(String key, String property, CapturedOutput output)
            throws IOException {
        assertThat(Files.readString(Path.of("../docs/reference/from-erlang.md")))
                .contains("| `" + key + "` | `" + PREFIX + property + "` |");

        startAndFail(new MapPropertySource("file", Map.of("barrel_p2p." + key, "1", variable(PREFIX + key), "1")));

        assertThat(output.toString().lines().filter(line -> line.contains("is not a property")))
                .hasSize(2)
                .allMatch(line -> line.contains("did you mean " + PREFIX + property + "?"));
    }

    @ParameterizedTest
    @CsvSource({
        "barrel.p2p.port, listen-port",
        "barrel.p2p.seeds, contact-nodes",
        "barrel.p2p.contact-nodes.first, contact-nodes",
        "barrel.p2p.contact.nodes[0], contact-nodes",
        "barrel.p2p.maps.orders.max-entries, map.maps.orders.max-entries",
        "barrel.p2p.trust-mode, auth.trust-mode"
    })
    void guessedKeyIsNamedWithItsProperty(String key, String property, CapturedOutput output) {
        start(new MapPropertySource("file", Map.of(key, "1")));

        assertThat(output).contains(key + " is not a property").contains("did you mean " + PREFIX + property + "?");
    }

    @Test
    void wrongSpellingIsNamedAlthoughTheRightOneIsSetAndUsed(CapturedOutput output) {
        start(new MapPropertySource(
                "file",
                Map.of(
                        "barrel.p2p.cluster.name", "a",
                        "barrel.p2p.cluster-name", "b",
                        "shop.title", "${barrel.p2p.cluster-name}")));

        assertThat(output).containsOnlyOnce("has no effect").contains("barrel.p2p.cluster.name is not a property");
    }

    @ParameterizedTest
    @EnumSource
    void propertyBelowAPrefixOfTheApplicationIsNotNamed(Source kind, CapturedOutput output) throws IOException {
        List<String> keys = Stream.of("p2p.", "barrel.", "shop.p2p.", "parcel.p2p.", "barrel.app.", "info." + PREFIX)
                .flatMap(prefix -> KnownProperties.names().stream().map(prefix::concat))
                .map(key -> kind == Source.VARIABLES ? variable(key) : key)
                .toList();

        startAndFail(source(kind, keys, "others"));

        assertThat(output).doesNotContain("has no effect");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "VARIABLES"})
    void elementOfAListIsNotNamed(Source kind, CapturedOutput output) throws IOException {
        List<String> keys = KnownProperties.names().stream()
                .filter(name -> Collection.class.isAssignableFrom(KnownProperties.type(name)))
                .map(PREFIX::concat)
                .flatMap(name -> kind == Source.FILE
                        ? Stream.of(name + "[0]", name + ".1")
                        : Stream.of(variable(name) + "_0", variable(name.replace("-", "")) + "_1_"))
                .toList();

        startAndFail(source(kind, keys, ""));

        assertThat(output).doesNotContain("is not a property");
    }

    @ConfigurationProperties("barrel.p2p")
    record Extension(String ownLimit, Map<String, String> zones) {}

    @EnableConfigurationProperties(Extension.class)
    static class Shop {

        @Value("${barrel.p2p.in-field}")
        String field = "";

        @Bean
        String title(@Value("${shop.barrel.p2p.cluster-name}") String name) {
            return name + field;
        }
    }

    @ParameterizedTest
    @CsvSource({"FILE, false", "FILE, true", "VARIABLES, false"})
    void keyThatTheApplicationReadsIsNotNamed(Source kind, boolean lazy, CapturedOutput output) throws IOException {
        List<String> keys = Stream.of(
                        "barrel.p2p.own-limit",
                        "barrel.p2p.zones.east",
                        "barrel.p2p.in-field",
                        "barrel.p2p.in-value",
                        "shop.barrel.p2p.cluster-name",
                        "barrel.p2p.unread")
                .map(key -> kind == Source.VARIABLES ? variable(key) : key)
                .toList();

        runner(source(kind, keys, ""), "shop.title=${barrel.p2p.in-value}")
                .withUserConfiguration(Shop.class)
                .withInitializer(context -> {
                    if (lazy) {
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
                    }
                })
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsOnlyOnce("has no effect").containsIgnoringCase("unread is not a property");
    }

    @Test
    void prefixOfTheApplicationsVariablesIsRespected(CapturedOutput output) {
        class Prefixed extends SystemEnvironmentPropertySource implements PropertySourceInfo {
            Prefixed() {
                super(
                        "variables-systemEnvironment",
                        Map.of("SHOP_BARREL_P2P_METADATA_ZONE", "a", "SHOP_BARREL_P2P_TRUSTMODE", "strict"));
            }

            @Override
            public String getPrefix() {
                return "shop";
            }
        }

        start(new Prefixed());

        assertThat(output).containsOnlyOnce("has no effect").contains("variable is SHOP_BARREL_P2P_AUTH_TRUSTMODE");
    }

    @Test
    void oddKeysAndUnreadableValuesDoNotFailTheStart(CapturedOutput output) {
        Map<String, Object> values = Map.of(
                "barrel.p2p.", "1", "barrel.p2p._", "1", "barrel.p2p.x[", "1", "text", "${[} ${.} ${ä b}", "key", "");
        runner(
                        new MapPropertySource("encrypted", values) {
                            @Override
                            public @Nullable Object getProperty(String key) {
                                if (key.equals("key")) {
                                    throw new IllegalStateException("cannot decrypt");
                                }
                                return super.getProperty(key);
                            }
                        },
                        "barrel.p2p.unread=1")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("barrel.p2p.unread is not a property");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "logging.level.io.barrel.p2p.scope",
                "management.metrics.enable.barrel.p2p.cache",
                "management.endpoint.p2p.enabled",
                "management.health.p2p.enabled",
                "shop.barrel.p2p.timeout",
                "p2p.payment-limit",
                "barrel.volume",
                "barrel-p2p.version"
            })
    void keyOfSomebodyElseIsNotNamed(String key, CapturedOutput output) {
        start(new MapPropertySource("file", Map.of(key, "true")));

        assertThat(output).doesNotContain("has no effect");
    }

    @Test
    void keyThatAPlaceholderUsesOrThatIsEmptyIsNotNamed(CapturedOutput output) {
        start(new MapPropertySource(
                "file",
                Map.of(
                        "barrel.p2p.cookie", "${BARREL_P2P_SECRET}",
                        "BARREL_P2P_SECRET", "secret",
                        "barrel.p2p.cluster-name", "${CLUSTER:${p2p.cluster-name}}",
                        "p2p.cluster-name", "orders",
                        "barrel.p2p.auth", "")));

        assertThat(output).doesNotContain("has no effect");
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc.initialize-schema, always, Set barrel.p2p.jdbc.enabled to true",
        "stomp.local-prefixes, /local, Set barrel.p2p.stomp.enabled to true",
        "health.minimum-peers, 1, Add spring-boot-starter-actuator",
        "cloud.service-name, orders, Add spring-cloud-commons",
        "jdbc-fence.table, fence, Configure a DataSource"
    })
    void propertyOfAnInactiveFeatureIsNamed(String property, String value, String fix, CapturedOutput output) {
        start(new MapPropertySource("file", Map.of(PREFIX + property, value)));

        assertThat(output)
                .contains(PREFIX + property + " has no effect, because its feature is not active")
                .contains(fix);
    }

    @ParameterizedTest
    @CsvSource({
        "dns.names, localhost:9100, static, dns",
        "dir, target/nodes, static, file",
        "static.contacts, 127.0.0.1:9100, dns, static",
        "static.file, topology, dns, static"
    })
    void settingOfABackendThatIsNotListedIsNamed(
            String name, String value, String listed, String missing, CapturedOutput output) {
        String property = PREFIX + "discovery." + name;
        PropertySource<?> file =
                new MapPropertySource("file", Map.of(PREFIX + "discovery.backends", listed, property, value));

        start(file, property + "=");
        assertThat(output).doesNotContain("has no effect");

        start(file);
        assertThat(output)
                .contains(property + " has no effect", "Add " + missing + " to barrel.p2p.discovery.backends");
    }

    @Test
    void propertyOfAFeatureThatIsTurnedOffIsNotNamed(CapturedOutput output) {
        start(new MapPropertySource(
                "file",
                Map.of(
                        "barrel.p2p.jdbc.enabled", "false",
                        "barrel.p2p.jdbc.initialize-schema", "always",
                        "barrel.p2p.cloud.register", "false")));

        assertThat(output).doesNotContain("has no effect");
    }
}
