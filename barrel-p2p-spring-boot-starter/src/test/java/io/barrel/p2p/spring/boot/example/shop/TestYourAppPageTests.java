package io.barrel.p2p.spring.boot.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the tests that docs/guide/12-testing.md and test-kit.md show to the projects that run them. */
class TestYourAppPageTests {

    @ParameterizedTest
    @CsvSource({
        "guide/12-testing.md, slices, FeatureFlagsTests",
        "guide/12-testing.md, slices, PriceControllerTests",
        "guide/12-testing.md, slices, PriceRepositoryTests",
        "guide/12-testing.md, slices, WithoutNodeTests",
        "how-to/test-kit.md, kit, ShopTests",
        "how-to/test-kit.md, kit, TwoInstancesTests"
    })
    void springExampleIsTheOneThatRuns(String page, String name, String test) throws IOException {
        Path project = Path.of("../src/it/test-" + name);
        String source = Files.readString(project.resolve("src/test/java/com/example/" + name + "/" + test + ".java"));

        assertThat(Files.readString(Path.of("../docs", page)))
                .contains("```java\n" + source.substring(source.indexOf("import ")) + "```");
        assertThat(Files.readString(project.resolve("verify.groovy"))).contains("'" + test + "'");
    }
}
