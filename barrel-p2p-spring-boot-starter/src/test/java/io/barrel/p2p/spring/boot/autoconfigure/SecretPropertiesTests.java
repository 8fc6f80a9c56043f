package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

/** However a cookie is written, no part of it is in the log, an exception or a failure analysis. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
@Tag("extended")
class SecretPropertiesTests {

    /** Stands between all special characters of a secret, so that every quoted part contains it. */
    private static final String MARK = "Zq7";

    private static final List<String> SPECIAL = List.of("", "${", "}", ":", "\\${", ",", " # ", "${SECRET}");

    @ImportAutoConfiguration(P2pAutoConfiguration.class)
    static class Application {}

    @ParameterizedTest
    @ValueSource(strings = {"cookie", "previous-cookies", "previous-cookies[0]"})
    void noCombinationOfSpecialCharactersIsQuoted(String property, CapturedOutput output) {
        List<String> secrets = SPECIAL;
        for (int i = 0; i < 2; i++) {
            secrets = secrets.stream()
                    .flatMap(start -> SPECIAL.stream().map(end -> start + MARK + end))
                    .toList();
        }
        int refused = 0;
        for (String secret : secrets) {
            for (String written : List.of(secret, "${SECRET}", "${UNSET:${SECRET}}", "${SECRET}${UNSET}")) {
                MockEnvironment environment = new MockEnvironment()
                        .withProperty("SECRET", secret)
                        .withProperty("barrel.p2p." + property, written);
                Throwable failure = catchThrowable(
                        () -> PropertyBindHandler.binder(environment).bind(P2pProperties.PREFIX, P2pProperties.class));
                if (failure != null) {
                    refused++;
                    assertThat(Throwables.getStackTrace(failure)).as(secret).doesNotContainIgnoringCase(MARK);
                }
            }
        }
        assertThat(refused).isGreaterThan(secrets.size());
        assertThat(output).doesNotContainIgnoringCase(MARK);
    }

    static Stream<PropertySource<?>> mistakes() throws IOException {
        List<PropertySource<?>> sources = new ArrayList<>();
        for (String key : List.of("cookie", "previous-cookies")) {
            for (String rest : List.of(
                    ": a${Zq7}b",
                    ":Zq7: Zq7",
                    ": {Zq7: Zq7}",
                    ": [{Zq7: Zq7}]",
                    ": [Zq7, Zq7, Zq7, Zq7]",
                    ": " + MARK.repeat(400),
                    "z: Zq7",
                    ": Zq7\n  metadata: none",
                    ": Zq7\n  metadata.zone: ${UNSET}")) {
                byte[] yaml = ("barrel.p2p:\n  " + key + rest).getBytes(StandardCharsets.UTF_8);
                sources.addAll(new YamlPropertySourceLoader().load("file", new ByteArrayResource(yaml)));
            }
            sources.add(new MapPropertySource("argument", Map.of("barrel.p2p." + key + ":Zq7", "=")));
            sources.add(new MapPropertySource("object", Map.of("barrel.p2p." + key, Map.of(MARK, MARK))));
            sources.add(new MapPropertySource("gap", Map.of("barrel.p2p." + key + "[1]", MARK)));
        }
        return sources.stream();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void mistakeIsReportedWithoutTheSecret(PropertySource<?> source, CapturedOutput output) {
        MockEnvironment environment = new MockEnvironment();
        environment.getPropertySources().addFirst(source);
        int before = output.length();

        Throwable failure = catchThrowable(
                () -> new SpringApplicationBuilder(WrittenPropertiesTests.NoNode.class, Application.class)
                        .web(WebApplicationType.NONE)
                        .bannerMode(Banner.Mode.OFF)
                        .environment(environment)
                        .run()
                        .close());

        assertThat(output.toString().substring(before) + (failure == null ? "" : Throwables.getStackTrace(failure)))
                .containsAnyOf("APPLICATION FAILED TO START", "has no effect")
                .doesNotContainIgnoringCase(MARK);
    }
}
