package io.barrel.p2p.spring.boot.guest;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An application that the {@link Probe} runs in a JVM of its own. */
final class ProbedApplication implements AutoCloseable {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ChildProcess process;

    ProbedApplication(String mainClass, String classPath, List<String> properties, Path directory) throws IOException {
        Files.createDirectories(directory);
        // With this file, no library asks a name server.
        Files.writeString(
                directory.resolve("hosts"),
                "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
        Files.write(directory.resolve("application.properties"), properties);
        process = Command.lightJava(
                        "-cp",
                        classPath,
                        "-Djdk.net.hosts.file=hosts",
                        "-Dlogging.pattern.console=%level %logger: %message%n",
                        Probe.class.getName(),
                        mainClass)
                .directory(directory)
                .start(directory.resolve("application.log"));
    }

    /** The body of the answer, after its status unless that is 200. Waits for the start, and asks as curl does. */
    String send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + awaitPort() + path))
                .method(method, BodyPublishers.noBody())
                .header("Accept", "*/*")
                .timeout(LONG_AWAIT_TIMEOUT)
                .build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        return response.statusCode() == 200
                ? response.body()
                : "status " + response.statusCode() + " " + response.body();
    }

    private String awaitPort() {
        await().atMost(PROCESS_TIMEOUT).until(() -> {
            process.requireAlive();
            return lines(Probe.PORT).findAny().isPresent();
        });
        return lines(Probe.PORT).findAny().orElseThrow();
    }

    long peerUpCount() {
        return lines(Probe.PEER_UP).count();
    }

    /** Stops it, and returns what the probe has printed, by subject. */
    Map<String, String> stop() {
        process.stop(PROCESS_TIMEOUT);
        Map<String, String> facts = new TreeMap<>();
        lines(Probe.FACT).map(line -> line.split("\t", 2)).forEach(fact -> facts.put(fact[0], fact[1]));
        assertThat(facts).as("the facts of the probe").isNotEmpty();
        return facts;
    }

    /** The first lines of its warnings and errors, without numbers, identity hash codes and lambdas' addresses. */
    List<String> warnings() {
        return Stream.concat(lines("WARN "), lines("ERROR "))
                .map(line -> line.replaceAll("@\\p{XDigit}{5,8}\\b|\\b0x\\p{XDigit}+|\\b\\d+\\b", "#"))
                .distinct()
                .toList();
    }

    private Stream<String> lines(String prefix) {
        return process.output()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }

    @Override
    public void close() {
        process.close();
    }
}
