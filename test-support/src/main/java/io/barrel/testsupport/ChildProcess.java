package io.barrel.testsupport;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A process that a test has {@linkplain Command#start started}. Thread-safe. */
public class ChildProcess implements AutoCloseable {

    private final Process process;
    private final Path log;
    private final PrintStream input;

    protected ChildProcess(Command command, Path log) {
        this.process = command.launch(log);
        this.log = log;
        this.input = new PrintStream(process.getOutputStream(), true, UTF_8);
    }

    public final ProcessHandle handle() {
        return process.toHandle();
    }

    /** The content of its log so far, which may end within a character. */
    public final String output() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its standard input. Lines are flushed, and lost if the process has ended. */
    public final PrintStream input() {
        return input;
    }

    /** Its standard output, if the command was {@link Command#interactive}. */
    public final BufferedReader reader() {
        return process.inputReader(UTF_8);
    }

    public final boolean isAlive() {
        return process.isAlive();
    }

    /** Fails with its log if it has ended. */
    public final void requireAlive() {
        if (!isAlive()) {
            throw new IllegalStateException("Exit code " + process.exitValue() + "; " + log + ":\n" + output());
        }
    }

    /** Sends a signal, such as {@code STOP} or {@code CONT}, unless it has ended. Needs {@code sh}. */
    public final void signal(String signal) {
        if (isAlive()) {
            Command.Result result = Command.of("sh", "-c", "kill -" + signal + " " + process.pid())
                    .run();
            assertThat(result.code() == 0 || !handle().isAlive())
                    .as(result::output)
                    .isTrue();
        }
    }

    /** Sends SIGTERM and returns at once. */
    public final void terminate() {
        handle().destroy();
    }

    /** Sends SIGTERM and returns the exit code. */
    public final int stop(Duration timeout) {
        terminate();
        return awaitExit(timeout);
    }

    /** Sends SIGKILL and waits for the end. What it has written can still be read. */
    public final void kill() {
        handle().destroyForcibly();
        awaitExit();
    }

    public final int awaitExit() {
        return awaitExit(PROCESS_TIMEOUT);
    }

    /** Waits for the end and returns the exit code. */
    public final int awaitExit(Duration timeout) {
        assertThat(process.onExit())
                .as("the end of the process that writes %s", log)
                .succeedsWithin(timeout);
        return process.exitValue();
    }

    /** Kills it and the processes that it has started. */
    @Override
    public final void close() {
        if (isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            kill();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
