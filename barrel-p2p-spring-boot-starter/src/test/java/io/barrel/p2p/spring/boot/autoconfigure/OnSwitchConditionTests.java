package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.jdbc.JdbcProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

class OnSwitchConditionTests {

    private static final String STORE = "barrel.p2p.jdbc.store.enabled";

    @ConditionalOnSwitch(STORE)
    static class Store {}

    static Stream<Arguments> files() {
        return Stream.concat(
                Stream.of("true ", "TRUE", "yes", "on", "1", "true\t\r\n", "", "${UNSET:}")
                        .map(value -> Arguments.of(STORE + ": " + value, true)),
                Stream.concat(
                        Stream.of("false ", "False", "no", "off", "0", "${UNSET:off}")
                                .map(value -> Arguments.of(STORE + ": " + value, false)),
                        Stream.of(Arguments.of("\uFEFF" + STORE + ": false", false))));
    }

    @ParameterizedTest
    @MethodSource("files")
    void conditionAndBindingReadAFileAlike(String file, boolean on) throws IOException {
        for (PropertySourceLoader loader :
                List.of(new PropertiesPropertySourceLoader(), new YamlPropertySourceLoader())) {
            assertReads(
                    loader.load("file", new ByteArrayResource(file.getBytes(StandardCharsets.UTF_8)))
                            .get(0),
                    on);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', true", "' ', true", "'Yes ', true", "0, false"})
    void conditionAndBindingReadAVariableAlike(String value, boolean on) {
        assertReads(
                new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("BARREL_P2P_JDBC_STORE_ENABLED", value)),
                on);
    }

    private static void assertReads(PropertySource<?> source, boolean on) {
        new ApplicationContextRunner()
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(source))
                .withUserConfiguration(Store.class)
                .run(context -> {
                    assertThat(context.getBeanNamesForType(Store.class)).hasSize(on ? 1 : 0);
                    JdbcProperties bound = PropertyBindHandler.binder(context.getEnvironment())
                            .bindOrCreate("barrel.p2p.jdbc", JdbcProperties.class);
                    assertThat(bound.store().enabled()).isEqualTo(on);
                });
    }

    @Test
    void noConditionComparesTheTextOfOurProperties() throws IOException {
        Pattern bypass = Pattern.compile(
                "(?m)^\\s*@ConditionalOn(\\w*Property|Expression)\\((?!\\s*(name = )?\"(spring|management)\\.)"
                        + "|getProperty\\([^)]*(enabled\"|ENABLED|Switches)");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(bypass.matcher(Files.readString(file))
                                    .results()
                                    .map(MatchResult::group))
                            .isEmpty());
        }
    }
}
