package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.error.NodeStartException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.mock.env.MockEnvironment;

/** {@code src/it/pre-release/boot-3.5} shows the same on Spring Boot 3 itself. */
class SpringBootVersionFilterTests {

    private final MockEnvironment environment = new MockEnvironment();

    private boolean[] match(@Nullable String version) {
        SpringBootVersionFilter filter = new SpringBootVersionFilter(version);
        filter.setEnvironment(environment);
        @Nullable String[] candidates = {"com.example.Other", null, P2pAutoConfiguration.class.getName()};
        return filter.match(candidates, mock(AutoConfigurationMetadata.class));
    }

    @Test
    void springBootFindsIt() {
        assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(AutoConfigurationImportFilter.class))
                .hasAtLeastOneElementOfType(SpringBootVersionFilter.class);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"4.0.0", "4.2.0-SNAPSHOT", "10.0.0"})
    void laterOrUnknownVersionPasses(@Nullable String version) {
        assertThat(match(version)).containsOnly(true);
    }

    @ParameterizedTest
    @CsvSource({"4.0.0, true", "4.0.0-RC1, true", "4.0.3, true", "4.0.4, false", "4.0.10, false", "4.1.0, false"})
    @ExtendWith(OutputCaptureExtension.class)
    void releasesBefore404GetAWarning(String version, boolean warned, CapturedOutput output) {
        assertThat(match(version)).containsOnly(true);

        assertThat(output.getAll().contains("Spring Boot " + version + " is too old"))
                .isEqualTo(warned);
    }

    @Test
    void springBoot3FailsWithBothVersions() {
        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> match("3.5.7"))
                .withMessageContainingAll("Spring Boot 4", "3.5.7");
    }

    @Test
    void springBoot3StartsWithoutOurAutoConfigurationsIfTheNodeIsOff() {
        environment.setProperty("barrel.p2p.enabled", "false");

        assertThat(match("3.5.7")).containsExactly(true, true, false);
    }
}
