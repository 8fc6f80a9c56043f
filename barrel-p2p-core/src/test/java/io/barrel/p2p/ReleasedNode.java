package io.barrel.p2p;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** A node of a release, in a process with its core and with today's dependencies. Used by one thread. */
final class ReleasedNode extends ChildProcess {

    /**
     * Starts one, which may not have joined yet when this returns.
     *
     * @param directory where its data are, the core, and what it logs
     */
    ReleasedNode(Release release, Path directory, String name, String contact) throws IOException {
        this(release, directory, name, contact, ReleasedNodeMain.COOKIE);
    }

    /** The same with another cookie. */
    ReleasedNode(Release release, Path directory, String name, String contact, String cookie) throws IOException {
        super(
                Command.lightJava("-Xmx96m", "-cp", classPath(release.unpackCore(directory)))
                        .args(ReleasedNodeMain.class.getName())
                        .args(name, directory.resolve("data").toString(), contact, cookie)
                        .interactive()
                        .appendLog(),
                log(directory));
    }

    static Path log(Path directory) {
        return directory.resolve("node.log");
    }

    /** That of this process, with the release in the place of today's core. */
    private static String classPath(Path core) {
        try {
            String today = Path.of(BarrelP2p.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
            StringBuilder path = new StringBuilder(core.toString());
            int replaced = 0;
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                if (Path.of(entry).toString().equals(today)) {
                    replaced++;
                } else {
                    path.append(File.pathSeparatorChar).append(entry);
                }
            }
            if (replaced != 1) {
                throw new IllegalStateException(today + " is " + replaced + " times on the class path");
            }
            return path.toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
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
