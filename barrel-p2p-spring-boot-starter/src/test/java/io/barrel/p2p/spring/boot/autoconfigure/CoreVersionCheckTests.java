package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.runtime.engine.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class CoreVersionCheckTests {

    @Test
    void springBootFindsTheCheck() {
        assertThat(new SpringApplication().getInitializers()).hasAtLeastOneElementOfType(CoreVersionCheck.class);
    }

    @Test
    void coreOfThisBuildPasses() {
        assertThatNoException().isThrownBy(() -> CoreVersionCheck.check(Version.current()));
    }

    @Test
    void otherReleaseFailsEvenWithTheSameCoordinates() {
        String core = Version.current().replaceFirst("\\+.*", "");

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> CoreVersionCheck.check(core))
                .withMessageContainingAll("starter " + Version.current(), "core " + core)
                .satisfies(failure -> assertThat(failure.remedy()).contains("barrel-p2p-bom"));
    }

    /** Each release has left its data. */
    @Test
    void releaseNumberFollowsThoseOfEarlierReleases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../barrel-p2p-core/src/test/resources/released"))) {
            long earlier =
                    files.filter(file -> file.toString().endsWith(".zip")).count();

            assertThat(Version.current()).endsWith("+" + (earlier + 1));
        }
    }
}
