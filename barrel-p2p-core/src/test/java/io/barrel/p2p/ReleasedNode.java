package io.barrel.p2p;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A node of a release, in a process with its core and with today's dependencies. Used by one thread. */
final class ReleasedNode implements AutoCloseable {

    private final Process process;
    private final BufferedReader responses;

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
        Path core = release.unpackCore(directory);
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classPath(core),
                        ReleasedNodeMain.class.getName(),
                        name,
                        directory.resolve("data").toString(),
                        contact,
                        cookie)
                .redirectError(ProcessBuilder.Redirect.appendTo(log(directory).toFile()))
                .start();
        responses = process.inputReader(StandardCharsets.UTF_8);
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
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            String answer = responses.readLine();
            if (answer == null) {
                throw new AssertionError("the node ended instead of answering '" + line + "'");
            }
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException("the node does not answer '" + line + "'", e);
        }
    }

    /** Has it leave, and waits for its end. */
    void leave() throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new AssertionError("the node does not end");
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
