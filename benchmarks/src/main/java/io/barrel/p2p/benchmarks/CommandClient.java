package io.barrel.p2p.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A child process that runs a {@link CommandServer}. One thread asks. */
public final class CommandClient {

    private final Map<String, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final Process process;
    private final PrintStream commands;

    private int questions;

    /** Starts a program, whose standard error goes to the log file. */
    public CommandClient(Class<?> program, List<String> options, List<String> arguments, Path log) throws IOException {
        this.process =
                Jvm.of(program, options, arguments).redirectError(log.toFile()).start();
        this.commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    /** Begins to read the output, on a thread that ends with the process. {@code others} gets what is no answer. */
    public void listen(Consumer<String> others) {
        Thread reader = new Thread(() -> {
            try (var lines = process.inputReader(StandardCharsets.UTF_8).lines()) {
                lines.forEach(line -> onLine(line, others));
            } finally {
                ended.completeExceptionally(new IOException("its process has ended"));
            }
        });
        reader.setDaemon(true);
        reader.start();
    }

    private void onLine(String line, Consumer<String> others) {
        String[] words = line.split(" ", 3);
        switch (words[0]) {
            case "answer" -> take(words[1]).complete(words[2]);
            case "failure" -> take(words[1]).completeExceptionally(new IOException(words[2]));
            default -> others.accept(line);
        }
    }

    private CompletableFuture<String> take(String id) {
        return Objects.requireNonNull(answers.remove(id), id);
    }

    /** Sends a command. The answer fails if the command does, or if the process ends. */
    public CompletableFuture<String> ask(String command) {
        String id = Integer.toString(++questions);
        CompletableFuture<String> answer = new CompletableFuture<>();
        answers.put(id, answer);
        commands.println(id + " " + command);
        return answer.applyToEither(ended, text -> text);
    }

    /** The process. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sends SIGKILL. What the process has printed until then is still read, which {@link Process} would prevent. */
    public void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
