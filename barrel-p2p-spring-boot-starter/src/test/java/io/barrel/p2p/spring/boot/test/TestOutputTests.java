package io.barrel.p2p.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.FileSystemResource;

class TestOutputTests {

    @ParameterizedTest
    @CsvSource({
        "Maven,    target/test-classes,     target/test-classes,  target/classes",
        "Gradle,   build/classes/java/test, build/resources/test, build/resources/main",
        "IntelliJ, out/test/classes,        out/test/resources,   out/production/resources"
    })
    void filesOfTheTestsAreDistinguishedFromThoseOfTheApplication(
            String build, Path classes, Path ofTests, Path ofApplication) {
        Path project = Path.of("project").toAbsolutePath();
        TestOutput output = TestOutput.beside(project.resolve(classes));

        assertThat(output.holds(file(project.resolve(ofTests)))).as(build).isTrue();
        assertThat(output.holds(file(project.resolve(ofApplication)))).as(build).isFalse();
        assertThat(output.holds(file(project.resolve("config")))).as(build).isFalse();
    }

    @Test
    void whatIsInNoFileIsNotOfTheTests() {
        TestOutput output = TestOutput.of(TestOutputTests.class);

        assertThat(output.holds(null)).isFalse();
        assertThat(output.holds(new TextResourceOrigin(new ByteArrayResource(new byte[0]), null)))
                .isFalse();
    }

    private static Origin file(Path directory) {
        return new TextResourceOrigin(new FileSystemResource(directory.resolve("application.yaml")), null);
    }
}
