package io.barrel.p2p.replacement;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.sample.NodeProcess;
import io.barrel.testsupport.Command;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** A process of {@link ReplicaApplication} that starts with an empty data directory. */
final class Replica extends NodeProcess {

    private static final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String name;
    private volatile int port;
    private volatile boolean terminated;

    /**
     * Starts one and returns at once.
     *
     * @param shared holds its own directory, and the one through which the replicas find each other
     */
    Replica(Path shared, String name, Path logs) throws IOException {
        super(command(shared, name), logs.resolve(name + ".log"));
        this.name = name;
    }

    private static Command command(Path shared, String name) throws IOException {
        // The libraries of the sample, without the sample's settings.
        Path libraries = Path.of(System.getProperty("sample.unpacked")).resolveSibling("lib");
        Path classes = shared.resolve("application.jar");
        boolean first = !Files.exists(classes);
        if (first) {
            pack(classes);
        }
        Command command = Command.lightJava(
                "-Xmx256m",
                // The first one leaves an archive for class data sharing, which makes later starts cheaper.
                (first ? "-XX:ArchiveClassesAtExit=" : "-XX:SharedArchiveFile=") + shared.resolve("classes.jsa"),
                "-Xlog:disable",
                "-cp",
                libraries + File.separator + "*" + File.pathSeparator + classes,
                ReplicaApplication.class.getName(),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--barrel.p2p.node-name=" + name + "@replicas",
                "--barrel.p2p.data-dir=data",
                "--barrel.p2p.bind-address=127.0.0.1",
                "--barrel.p2p.cookie=only-for-" + shared.getFileName(),
                "--barrel.p2p.discovery.dir=" + shared.resolve("discovery"));
        return command.directory(Files.createDirectory(shared.resolve(name)));
    }

    /** The JVM archives no classes of directories. */
    private static void pack(Path jar) {
        Path classes = Path.of(URI.create(ReplicaApplication.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        String directory = ReplicaApplication.class.getPackageName().replace('.', '/');
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), directory))
                .isZero();
    }

    /** Waits for Spring Boot's default readiness probe. */
    void awaitReady() {
        port = port();
        await().atMost(PROCESS_TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> send(request("/actuator/health/readiness")).statusCode() == 200);
    }

    /**
     * Sends lines of {@code name=value}.
     *
     * @param after how long the request works before it writes
     * @return whether they were acknowledged
     * @throws IOException if there was no answer
     */
    boolean change(String lines, Duration after) throws IOException, InterruptedException {
        HttpRequest.Builder request = request("/changes?afterMillis=" + after.toMillis())
                .header("Content-Type", "text/plain")
                .POST(HttpRequest.BodyPublishers.ofString(lines));
        return send(request).statusCode() == 200;
    }

    Map<String, String> entries() throws IOException, InterruptedException {
        return send(request("/entries"))
                .body()
                .lines()
                .map(line -> line.split("=", -1))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    }

    int entriesInRunner() throws IOException, InterruptedException {
        return Integer.parseInt(send(request("/entries-in-runner")).body());
    }

    /** Whether its application was notified that another replica has left. */
    boolean sawLeaveOf(Replica other) throws IOException, InterruptedException {
        return send(request("/left")).body().lines().anyMatch(other.name::equals);
    }

    /** Sends SIGTERM. */
    void drain() {
        terminated = true;
        terminate();
    }

    boolean isTerminated() {
        return terminated;
    }

    @Override
    public List<String> warnings() {
        return super.warnings().stream().map(line -> name + ": " + line).toList();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(PROCESS_TIMEOUT);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
