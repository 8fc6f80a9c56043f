package io.barrel.p2p.spring.boot.map;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;

/** Neither a placeholder nor an expression comes from the map of live properties. */
@Tag("long")
class LiveTextTests {

    @TempDir
    static Path directory;

    private static NodeApplication application;

    @ConfigurationProperties("shop")
    static class Shop {

        private final Map<String, String> texts = new ConcurrentHashMap<>();

        public Map<String, String> getTexts() {
            return texts;
        }
    }

    @EnableConfigurationProperties(Shop.class)
    @ImportAutoConfiguration(ConfigurationPropertiesRebinderAutoConfiguration.class)
    static class App {}

    @BeforeAll
    static void start() {
        application = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(App.class),
                directory,
                "barrel.p2p.map.properties=shop",
                "database.password=secret");
    }

    @AfterEach
    void clear() {
        map().snapshot().keySet().forEach(LiveTextTests::remove);
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static ReplicatedMap<String, String> map() {
        return application.node().maps().map(LiveProperties.MAP, MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void put(String property, String value) {
        assertThat(map().put(property, value)).succeedsWithin(AWAIT_TIMEOUT);
        application.context.getBean(LiveProperties.class).catchUp();
    }

    private static void remove(String property) {
        assertThat(map().remove(property)).succeedsWithin(AWAIT_TIMEOUT);
        application.context.getBean(LiveProperties.class).catchUp();
    }

    private static Map<String, String> texts() {
        return application.context.getBean(Shop.class).getTexts();
    }

    /** What a new bean gets for {@code @Value}. */
    private static @Nullable String injected(String template) {
        return new EmbeddedValueResolver(application.context.getBeanFactory()).resolveStringValue(template);
    }

    private static Stream<String> reported() {
        return application.node().problems().snapshot().stream()
                .filter(problem -> problem.code() == ProblemCode.CONFIGURATION_IGNORED)
                .map(Problem::subject);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${database.password}", "Only \\${database.password}", "#{6 * 7}", "a #{"})
    void placeholderOrExpressionIsReportedUntilItIsCorrected(String value) {
        put("shop.texts.banner", "Sale");

        put("shop.texts.banner", value);

        assertThat(texts()).containsEntry("banner", "Sale");
        assertThat(injected("${shop.texts.banner}")).isEqualTo("Sale");
        assertThat(reported()).containsExactly("shop.texts.banner");
        put("shop.texts.banner", "Sale");
        assertThat(reported()).isEmpty();
    }

    @Test
    void storedPlaceholderIsNotAppliedAfterARestartAndIsReportedUntilItIsRemoved() {
        put("shop.texts.banner", "${database.password}");

        stop();
        start();

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(reported()).contains("shop.texts.banner"));
        assertThat(texts()).isEmpty();
        remove("shop.texts.banner");
        assertThat(reported()).isEmpty();
    }

    @Test
    void keyIsText() {
        put("shop.texts[${database.password}]", "Sale");

        assertThat(texts()).containsOnlyKeys("${database.password}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ${shop.a:x}${shop.b:y}         | #  | {6 * 7}                                      | xy
            ${shop.a:x}${shop.b:y}         | $  | {database.password}                          | xy
            "#${shop.b:fff}"               | "" | {environment['database.password']}           | #fff
            "#{'${shop.b:y}'.trim()}"      | "" | ' + environment['database.password'] + '     | y
            "#{${shop.b:1} + 1}"           | "" | T(java.lang.ProcessHandle).current().pid()   | 2
            "#{${shop.b:1}}"               | "" | {environment['database.password']}           | 1
            "#{'${shop.b:y}'}"             | "" | it's                                         | y
            """)
    void valueThatWouldBecomeCodeIsLeftOut(String template, String a, String b, String expected) {
        put("shop.a", a);
        put("shop.b", b);

        assertThat(injected(template)).isEqualTo(expected);
        assertThat(reported()).contains("shop.b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "#{${shop.${shop.a}} * 2}"         | b     | 100                 | 200
            ${shop.a} ${shop.b}                | C#    | {0} it's            | C# {0} it's
            "#{'${shop.a}'.split(',')[1]}"     | x,y   | ""                  | y
            "#{${shop.a} ? ${shop.b} * 2 : 0}" | true  | -1.5                | -3.0
            "#{${shop.a}['k']} ${shop.b}"      | {k:7} | it's                | 7 it's
            ${shop.absent:#{6 * 7}}            | ""    | ""                  | 42
            """)
    void textAndLiteralsAreApplied(String template, String a, String b, String expected) {
        put("shop.a", a);
        put("shop.b", b);

        assertThat(injected(template)).isEqualTo(expected);
        assertThat(reported()).isEmpty();
    }
}
