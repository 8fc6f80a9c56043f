package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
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

    @AutoClose
    private ChildProcess server;

    private String contact;

    /** The heap of the server before the storm, in bytes. */
    private long baselineHeap;

    @BeforeEach
    void startServer() throws IOException {
        server = start("serve");
        contact = server.reader().readLine();
        assertThat(contact).isNotNull();
        baselineHeap = query("heap");
    }

    private ChildProcess start(String role, String... more) {
        return Command.java("-Xmx256m", "-XX:+UseG1GC")
                .args(SmallHeapMain.class.getName(), role, directory.toString())
                .args(more)
                .interactive()
                .start(directory.resolve(role + ".log"));
    }

    private List<String> outcomes(String role) {
        try (ChildProcess client = start(role, contact)) {
            return client.reader().lines().toList();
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
    void callersThatWaitForTheirAnswersAreServedFairly() throws IOException {
        assertThat(outcomes("callers")).containsExactly("320 ok", "nothing is taken");
        assertBackAtBaseline();
    }

    /** Its requests would wait for a minute. */
    @Test
    void callerThatIsKilledInTheMiddleLeavesNoReplies() throws IOException {
        ChildProcess client = start("callers", contact);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> query("taken") > 1 << 20);
        } finally {
            client.kill();
        }

        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(query("taken")).isLessThan(64 << 10));
        assertThat(query("heap")).isLessThan(baselineHeap + HEAP_MARGIN);
    }

    private long query(String question) throws IOException {
        server.input().println(question);
        return Long.parseLong(server.reader().readLine());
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
