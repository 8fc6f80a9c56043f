package io.barrel.p2p.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of docs/how-to/without-spring.md twice, as the page says. */
@Tag("long")
class WithoutSpringPageTests {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void programIsTheOneThatRunsHere() throws IOException {
        String source = Files.readString(Path.of("src/test/java/io/barrel/p2p/example/Chat.java"));

        assertThat(Files.readString(Path.of("../docs/how-to/without-spring.md")))
                .contains("```java\n" + source.substring(source.indexOf("public class ")) + "```");
    }

    @Test
    void whatIsTypedInOneRunIsReadInTheOther() throws IOException {
        Process first = run("data-1");
        Process second = run("data-2");
        try {
            awaitOutput("data-1", "PeerUp");
            awaitOutput("data-2", "PeerUp");
            try (Writer typed = second.outputWriter(UTF_8)) {
                typed.write("good morning\n");
                typed.flush();
                awaitOutput("data-1", " says good morning");
            }
            awaitOutput("data-1", "GRACEFUL");
        } finally {
            first.destroyForcibly();
            second.destroyForcibly();
        }
    }

    private Process run(String data) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Chat.class.getName(),
                        data)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output(data).toFile())
                .start();
    }

    private Path output(String data) {
        return directory.resolve(data + ".txt");
    }

    private void awaitOutput(String data, String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Files.readString(output(data))).contains(text));
    }
}
