package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An application in a process of its own, which may be ended and started again. */
final class ApplicationProcess implements AutoCloseable {

    private final NodeId name;
    private final Path directory;
    private final List<String> properties;
    private ChildProcess process;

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

    private ChildProcess start(Class<?> main, List<String> changed) {
        Command command = Command.lightJava(
                "-Xmx128m",
                "-Dbarrel.p2p.node-name=" + name,
                "-Dbarrel.p2p.data-dir=" + directory.resolve(name.name()));
        properties.forEach(property -> command.args("-D" + property));
        command.args(main.getName());
        changed.forEach(property -> command.args("--" + property));
        return command.appendLog().start(log());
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
        process.requireAlive();
    }

    /** As {@code kill} does, and waits for the end. */
    void stop() {
        process.stop(Timeouts.PROCESS_TIMEOUT);
    }

    /** Stops it, and starts another in its place, with the same data and some properties changed. */
    void replace(Class<?> main, String... changed) {
        stop();
        process = start(main, List.of(changed));
    }

    @Override
    public void close() {
        process.close();
    }
}
