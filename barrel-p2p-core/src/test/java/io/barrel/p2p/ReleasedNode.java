package io.barrel.p2p;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Release;
import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/** A node of the previous release, in a process with its core and with today's dependencies. Used by one thread. */
final class ReleasedNode extends ChildProcess {

    /**
     * Starts one, which may not have joined yet when this returns.
     *
     * @param directory where its data are, the core, and what it logs
     */
    ReleasedNode(Path directory, String name, String contact) throws IOException {
        this(directory, name, contact, ReleasedNodeMain.COOKIE);
    }

    /** The same with another cookie. */
    ReleasedNode(Path directory, String name, String contact, String cookie) throws IOException {
        super(
                Command.lightJava("-Xmx96m", "-cp", Release.classPath(directory, Map.of("core", BarrelP2p.class)))
                        .args(ReleasedNodeMain.class.getName())
                        .args(name, directory.resolve("data").toString(), contact, cookie)
                        .interactive()
                        .appendLog(),
                log(directory));
    }

    static Path log(Path directory) {
        return directory.resolve("node.log");
    }

    /** Sends a line and returns the response. */
    String request(String line) {
        try {
            input().println(line);
            String answer = reader().readLine();
            if (answer == null) {
                throw new AssertionError("the node ended instead of answering '" + line + "'");
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException("the node does not answer '" + line + "'", e);
        }
    }

    /** Has it leave, and waits for its end. */
    void leave() {
        input().close();
        awaitExit(Timeouts.AWAIT_TIMEOUT);
    }
}
