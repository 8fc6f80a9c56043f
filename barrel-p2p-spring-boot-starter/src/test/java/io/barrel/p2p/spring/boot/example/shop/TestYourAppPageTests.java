package io.barrel.p2p.spring.boot.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Holds the example of a tested application in docs/how-to/test-your-app.md to the project that runs it. */
class TestYourAppPageTests {

    private static final Path PAGE = Path.of("../docs/how-to/test-your-app.md");
    private static final Path EXAMPLE = Path.of("../src/it/test-kit/src/test/java/com/example/kit/ShopTests.java");

    @Test
    void springExampleIsTheOneThatRuns() throws IOException {
        String source = Files.readString(EXAMPLE);

        assertThat(Files.readString(PAGE))
                .contains("```java\n" + source.substring(source.indexOf("@SpringBootTest")) + "```");
    }
}
