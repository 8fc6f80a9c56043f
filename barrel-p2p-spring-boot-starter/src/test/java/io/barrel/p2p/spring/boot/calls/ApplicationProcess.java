package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An application in a process of its own, which may be ended and started again. */
final class ApplicationProcess implements AutoCloseable {

    private static final long PATIENCE = 60;

    private final NodeId name;
    private final Path directory;
    private final List<String> properties;
    private Process process;

    /**
     * Starts one, which is not up yet when this returns.
     *
     * @param directory has a directory for each node's data
     * @param main runs the application
     */
    ApplicationProcess(Path directory, String name, Class<?> main, List<String> properties) throws IOException {
        this.name = NodeId.of(name + "@calls");
        this.directory = directory;
        this.properties = properties;
        Files.deleteIfExists(log());
        this.process = start(main, List.of());
    }

    private Process start(Class<?> main, List<String> changed) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                "-Dbarrel.p2p.node-name=" + name,
                "-Dbarrel.p2p.data-dir=" + directory.resolve(name.name())));
        properties.forEach(property -> command.add("-D" + property));
        command.add(main.getName());
        changed.forEach(property -> command.add("--" + property));
        Files.createDirectories(log().getParent());
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
    }

    NodeId name() {
        return name;
    }

    /** Its output, over all its incarnations. */
    Path log() {
        return Path.of("target", "calls", name.name() + ".log");
    }

    /** Throws if it has ended by itself. */
    void requireAlive() {
        if (!process.isAlive()) {
            throw new IllegalStateException(
                    name + " ended with " + process.exitValue() + ": see its log in target/calls");
        }
    }

    /** As {@code kill} does, and waits for the end. */
    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(PATIENCE, TimeUnit.SECONDS)) {
            throw new AssertionError(name + " does not stop");
        }
    }

    /** As {@code kill -9} does. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Stops it, and starts another in its place, with the same data and some properties changed. */
    void replace(Class<?> main, String... changed) throws IOException, InterruptedException {
        stop();
        process = start(main, List.of(changed));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
