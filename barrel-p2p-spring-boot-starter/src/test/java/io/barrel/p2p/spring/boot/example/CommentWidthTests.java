package io.barrel.p2p.spring.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The formatter wraps code, but not Javadoc. */
class CommentWidthTests {

    private static final Pattern TOO_WIDE = Pattern.compile("(?= *(?:/?\\*|//)).{121,}");

    @ParameterizedTest
    @ValueSource(strings = {"barrel-p2p-core", "barrel-p2p-spring-boot-starter", "barrel-p2p-test", "sample-app"})
    void commentsHaveAtMost120Columns(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Page.PROJECT.resolve(module).resolve("src"))) {
            List<Path> sources =
                    files.filter(file -> file.toString().endsWith(".java")).toList();
            for (Path source : sources) {
                assertThat(Files.readAllLines(source))
                        .as("%s", source)
                        .filteredOn(TOO_WIDE.asMatchPredicate())
                        .isEmpty();
            }
        }
    }
}
