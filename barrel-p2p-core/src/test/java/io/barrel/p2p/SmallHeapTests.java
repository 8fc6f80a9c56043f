package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes in processes of 256 MiB, as containers have, and more messages than fit. */
@Tag("pre-release")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SmallHeapTests {

    /** What classes and conversations that were not there before may take, in bytes. */
    private static final long HEAP_MARGIN = 16 << 20;

    @TempDir
    private Path directory;

    private Process server;
    private BufferedReader responses;
    private String contact;

    /** The heap of the server before the storm, in bytes. */
    private long baselineHeap;

    @BeforeEach
    void startServer() throws IOException {
        server = start("serve");
        responses = server.inputReader(StandardCharsets.UTF_8);
        contact = responses.readLine();
        assertThat(contact).isNotNull();
        baselineHeap = query("heap");
    }

    @AfterEach
    void stopServer() {
        server.destroyForcibly();
    }

    private Process start(String role, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseG1GC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapMain.class.getName(),
                role,
                directory.toString()));
        command.addAll(Arrays.asList(more));
        return new ProcessBuilder(command)
                .redirectError(directory.resolve(role + ".log").toFile())
                .start();
    }

    private List<String> outcomes(String role) throws IOException {
        Process client = start(role, contact);
        try (BufferedReader lines = client.inputReader(StandardCharsets.UTF_8)) {
            return lines.lines().toList();
        } finally {
            client.destroyForcibly();
        }
    }

    @Test
    void messagesToManyAddressesAreAnsweredOrRefusedAndLeaveNothingBehind() throws IOException {
        List<String> outcomes = outcomes("spread");

        assertThat(outcomes).contains("afterwards 200 ok", "nothing is taken");
        assertThat(outcomes)
                .filteredOn(line -> !line.startsWith("afterwards") && !line.startsWith("nothing"))
                .allSatisfy(line -> assertThat(line).matches("\\d+ (ok|no memory)"))
                .anySatisfy(line -> assertThat(line).endsWith(" ok"));
        assertBackAtBaseline();
    }

    @Test
    void callersThatWaitForTheirAnswersAreServedInTurn() throws IOException {
        assertThat(outcomes("callers")).containsExactly("320 ok", "nothing is taken");
        assertBackAtBaseline();
    }

    /** Its requests would wait for a minute. */
    @Test
    void callerThatIsKilledInTheMiddleLeavesNoReplies() throws IOException {
        Process client = start("callers", contact);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> query("taken") > 1 << 20);
        } finally {
            client.destroyForcibly();
        }

        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(query("taken")).isLessThan(64 << 10));
        assertThat(query("heap")).isLessThan(baselineHeap + HEAP_MARGIN);
    }

    private long query(String question) throws IOException {
        Writer questions = server.outputWriter(StandardCharsets.UTF_8);
        questions.write(question + '\n');
        questions.flush();
        return Long.parseLong(responses.readLine());
    }

    private void assertBackAtBaseline() {
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(query("heap")).isLessThan(baselineHeap + HEAP_MARGIN));
        // Without the last receipt of a caller that has ended, a small reply is kept until the deadline of its
        // request.
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(query("taken")).isZero());
    }
}
