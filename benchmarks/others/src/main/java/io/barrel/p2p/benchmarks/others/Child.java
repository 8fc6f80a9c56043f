package io.barrel.p2p.benchmarks.others;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process that answers in lines, as {@link Worker} does. */
final class Child implements AutoCloseable {

    private static final int PATIENCE_SECONDS = 10;

    /** What Hazelcast's documentation tells to pass to Java 17; the others do not mind. */
    static final List<String> ACCESS = List.of(
            "--add-modules=java.se",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private final Process process;
    private final BufferedReader answers;
    private final PrintWriter requests;
    private final Path log;

    private Child(Process process, Path log) {
        this.process = process;
        this.answers = process.inputReader(StandardCharsets.UTF_8);
        this.requests = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        this.log = log;
    }

    /**
     * Starts a process.
     *
     * @param log file to which it appends what it logs
     */
    static Child start(ProcessBuilder builder, Path log) throws IOException {
        Files.createDirectories(log.toAbsolutePath().getParent());
        builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("HZ_PHONE_HOME_ENABLED", "false"); // beside the property in Hazelcast's configuration
        return new Child(builder.start(), log);
    }

    /** Sends a request. */
    void tell(String request) {
        requests.println(request);
    }

    /** Waits for the answer to the earliest request without one. */
    String hear() {
        try {
            String answer = answers.readLine();
            if (answer == null) {
                throw new IllegalStateException("A process has ended; see " + log);
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String ask(String request) {
        tell(request);
        return hear();
    }

    /** The directory in which Linux describes it. */
    Path proc() {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    /** Includes threads that have ended. Linux reports it in steps of 10 ms. */
    Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Does as {@code kill -9}. */
    void kill() {
        process.destroyForcibly();
    }

    /** Kills it, and waits until it has ended. */
    @Override
    public void close() {
        kill();
        try {
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("A process did not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
