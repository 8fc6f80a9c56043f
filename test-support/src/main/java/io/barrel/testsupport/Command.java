package io.barrel.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A command line that a test {@linkplain #run runs} to its end or {@linkplain #start starts}. Not thread-safe. */
public final class Command {

    /** The launcher of the JVM that runs the tests. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** Options of a JVM that is one of many on a small machine. */
    public static final List<String> LIGHT_JVM =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m");

    private final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>()).redirectErrorStream(true);
    private boolean appendLog;

    /** The exit code of a program, and what it wrote to both outputs. */
    public record Result(int code, String output) {}

    private Command() {}

    public static Command of(String... words) {
        return of(List.of(words));
    }

    public static Command of(List<String> words) {
        return new Command().args(words);
    }

    /** A JVM with the class path of the tests, unless a later {@code -cp} replaces it. */
    public static Command java(String... options) {
        return of(JAVA, "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"))
                .args(options);
    }

    /** As {@link #java}, with {@link #LIGHT_JVM}. */
    public static Command lightJava(String... options) {
        return java().args(LIGHT_JVM).args(options);
    }

    public static Stream<File> searchPath() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)).map(File::new);
    }

    public static boolean isInstalled(String program) {
        return searchPath()
                .anyMatch(place ->
                        new File(place, program).canExecute() || new File(place, program + ".exe").canExecute());
    }

    /** Skips the test unless the program is on the {@code PATH}. */
    public static void assumeInstalled(String program) {
        assumeTrue(isInstalled(program), program + " is needed");
    }

    public Command args(String... words) {
        return args(List.of(words));
    }

    public Command args(List<String> words) {
        builder.command().addAll(words);
        return this;
    }

    public Command directory(Path directory) {
        builder.directory(directory.toAbsolutePath().toFile());
        return this;
    }

    public Command environment(String name, String value) {
        builder.environment().put(name, value);
        return this;
    }

    /** Passes on no variable of the tests' environment. */
    public Command clearEnvironment() {
        builder.environment().clear();
        return this;
    }

    /** Leaves the standard output to {@link ChildProcess#reader}, so that the log has only the standard error. */
    public Command interactive() {
        builder.redirectErrorStream(false);
        return this;
    }

    /** Keeps what an earlier process wrote to the log. */
    public Command appendLog() {
        appendLog = true;
        return this;
    }

    public Result run() {
        return run("");
    }

    /** Runs it with that standard input, and waits for its end. */
    public Result run(String input) {
        try {
            // A pipe would break if the program ended without reading it.
            Path file = Files.writeString(Files.createTempFile("input", null), input);
            try {
                Process process = builder.redirectInput(file.toFile()).start();
                String output = new String(process.getInputStream().readAllBytes(), UTF_8);
                return new Result(process.onExit().join().exitValue(), output);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String succeed() {
        return succeed("");
    }

    /** As {@link #run(String)}, but returns the output, and fails unless the exit code is 0. */
    public String succeed(String input) {
        Result result = run(input);
        if (result.code() != 0) {
            throw new IllegalStateException(builder.command() + " failed: " + result + "\n" + input);
        }
        return result.output();
    }

    /** Starts it and returns at once. Its output goes to the log, whose directory is created if needed. */
    public ChildProcess start(Path log) {
        return new ChildProcess(this, log);
    }

    Process launch(Path log) {
        Redirect file = appendLog ? Redirect.appendTo(log.toFile()) : Redirect.to(log.toFile());
        try {
            Files.createDirectories(log.toAbsolutePath().getParent());
            return (builder.redirectErrorStream() ? builder.redirectOutput(file) : builder.redirectError(file)).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
