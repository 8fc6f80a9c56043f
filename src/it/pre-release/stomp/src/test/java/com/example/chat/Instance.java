package com.example.chat;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** A process of the chat. It keeps its data directory over a restart. */
final class Instance {

    private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+) ");
    private static final RestClient HTTP = RestClient.builder()
            .requestFactory(new SimpleClientHttpRequestFactory())
            .defaultHeader("Accept", "*/*")
            .build();

    private final Path directory;
    private final List<String> options;
    private int starts;
    private Process process;
    private volatile int port;

    Instance(Path directory, List<String> options) {
        this.directory = directory;
        this.options = options;
    }

    void start() throws IOException {
        starts++;
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-Xms128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dserver.address=127.0.0.1",
                "-Dserver.port=0",
                "-Dbarrel.p2p.bind-address=127.0.0.1",
                "-Dbarrel.p2p.advertise-address=127.0.0.1",
                "-Dbarrel.p2p.discovery.dir=" + directory.resolveSibling("discovery"));
        java.command().addAll(options);
        java.command().add(ChatApplication.class.getName());
        java.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        java.directory(Files.createDirectories(directory).toFile());
        process = java.redirectErrorStream(true).redirectOutput(log().toFile()).start();
    }

    private Path log() {
        return directory.resolve("start-" + starts + ".log");
    }

    void awaitReady() {
        Matcher started = await().atMost(Duration.ofMinutes(3))
                .failFast("The process ended, see " + log(), () -> !process.isAlive())
                .until(() -> PORT.matcher(Files.readString(log())), Matcher::find);
        port = Integer.parseInt(started.group(1));
        await().ignoreExceptions().until(() -> get("/actuator/health/readiness").contains("UP"));
    }

    int port() {
        return port;
    }

    String get(String path) {
        return Objects.toString(
                HTTP.get().uri("http://127.0.0.1:" + port + path).retrieve().body(String.class), "");
    }

    void post(String path, String body) {
        HTTP.post().uri("http://127.0.0.1:" + port + path).body(body).retrieve().toBodilessEntity();
    }

    void publish(String destination, String lines) {
        post("/publish?to=" + destination, lines);
    }

    /** The library's warnings and errors since the last start. */
    List<String> warnings() throws IOException {
        return Files.readAllLines(log()).stream()
                .filter(Pattern.compile(" (WARN|ERROR) .*] io?\\.b(arrel)?\\.").asPredicate())
                .toList();
    }

    void sigterm() {
        process.destroy();
    }

    /** Returns once the web server waits for its active requests. */
    void awaitDraining() {
        await().until(() -> Files.readString(log()).contains("Commencing graceful shutdown"));
    }

    void awaitExit() {
        await().until(() -> !process.isAlive());
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
