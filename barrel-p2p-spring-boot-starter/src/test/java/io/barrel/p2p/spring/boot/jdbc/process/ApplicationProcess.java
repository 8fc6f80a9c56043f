package io.barrel.p2p.spring.boot.jdbc.process;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A Spring Boot application with {@link Commands}, in a process of its own. Thread-safe. */
public final class ApplicationProcess extends ChildProcess {

    /** The id of the answer that an application gives unasked, when it has started. */
    static final long STARTED = 0;

    private final String name;
    private final AtomicLong ids = new AtomicLong(STARTED);
    private final CompletableFuture<String> started = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<String>> pending = new ConcurrentHashMap<>(Map.of(STARTED, started));
    private volatile boolean ended;

    /** Starts one and returns at once. It works in the directory, and logs to {@code <name>.log} there. */
    public ApplicationProcess(String mainClass, Path directory, String name, List<String> properties) {
        this(System.getProperty("java.class.path"), mainClass, directory, name, properties);
    }

    /** The same with another class path than that of the tests. */
    public ApplicationProcess(
            String classPath, String mainClass, Path directory, String name, List<String> properties) {
        super(
                Command.lightJava("-Xms256m", "-Xmx256m", "-cp", classPath)
                        .args("-Dspring.main.web-application-type=none", "-Dspring.main.banner-mode=off")
                        .args(mainClass, "--process=" + name)
                        .args(properties.stream().map("--"::concat).toList())
                        .directory(directory)
                        .interactive(),
                directory.resolve(name + ".log"));
        this.name = name;
        // A paused process would not notice the end of its input.
        Runtime.getRuntime().addShutdownHook(new Thread(handle()::destroyForcibly));
        Thread reader = new Thread(this::readAnswers, name);
        reader.setDaemon(true);
        reader.start();
    }

    private void readAnswers() {
        IOException end = new IOException(name + " has ended");
        try (BufferedReader answers = reader()) {
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                String[] words = line.split(" ", 3);
                CompletableFuture<String> answer = pending.remove(Long.valueOf(words[0]));
                if (words[1].equals("ok")) {
                    answer.complete(words[2]);
                } else {
                    answer.completeExceptionally(new IllegalStateException(name + ": " + words[2]));
                }
            }
        } catch (IOException e) {
            end.initCause(e);
        }
        ended = true;
        pending.values().forEach(answer -> answer.completeExceptionally(end));
    }

    /** Sends a command. The future fails if the command does, or if the process ends before it has answered. */
    public CompletableFuture<String> send(String command) {
        long id = ids.incrementAndGet();
        CompletableFuture<String> answer = new CompletableFuture<>();
        pending.put(id, answer);
        if (ended) {
            answer.completeExceptionally(new IOException(name + " has ended"));
        } else {
            input().println(id + " " + command);
        }
        return answer;
    }

    /** Sends a command and waits for its answer. */
    public String ask(String command) {
        return send(command)
                .orTimeout(PROCESS_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    public String name() {
        return name;
    }

    /** How many commands have no answer yet. */
    public int pending() {
        return pending.size();
    }

    public boolean hasStarted() {
        return started.isDone() && !started.isCompletedExceptionally();
    }

    public void awaitStart() {
        assertThat(started).as("the start of %s", name).succeedsWithin(PROCESS_TIMEOUT);
    }
}
