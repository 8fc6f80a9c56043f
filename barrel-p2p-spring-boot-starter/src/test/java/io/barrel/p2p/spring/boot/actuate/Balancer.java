package io.barrel.p2p.spring.boot.actuate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A load balancer that hands each request to the next backend. */
final class Balancer implements AutoCloseable {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger turn = new AtomicInteger();
    private final HttpServer server;

    final AtomicInteger misdirectedWrites = new AtomicInteger();
    volatile List<URI> backends;

    /** Whether it answers a successful write with 504. */
    volatile boolean losesAnswers;

    /** The name of a file that it answers with 404, as a node of another release would; empty for none. */
    volatile String missingFile = "";

    Balancer(List<URI> backends) throws IOException {
        this.backends = backends;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::forward);
        server.setExecutor(threads);
        server.start();
    }

    URI uri(String path) {
        return URI.create("http://localhost:" + server.getAddress().getPort() + path);
    }

    /** Sends requests of other users, without waiting for them. */
    void otherTraffic(int requests) {
        for (int i = 0; i < requests; i++) {
            var unused = client.sendAsync(
                    HttpRequest.newBuilder(uri("/actuator/info")).build(), BodyHandlers.discarding());
        }
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!missingFile.isEmpty() && exchange.getRequestURI().getPath().endsWith(missingFile)) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            List<URI> all = backends;
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            all.get(turn.getAndIncrement() % all.size()).resolve(exchange.getRequestURI()))
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            for (String name : List.of("Accept", "Content-Type", "Origin", "Sec-Fetch-Site")) {
                exchange.getRequestHeaders()
                        .getOrDefault(name, List.of())
                        .forEach(value -> request.header(name, value));
            }
            HttpResponse<byte[]> response = client.sendAsync(request.build(), BodyHandlers.ofByteArray())
                    .join();
            boolean write = !exchange.getRequestMethod().equals("GET");
            if (write && response.statusCode() == 421) {
                misdirectedWrites.incrementAndGet();
            } else if (write && losesAnswers) {
                exchange.sendResponseHeaders(504, -1);
                return;
            }
            for (String name : List.of("Content-Type", "Location")) {
                response.headers()
                        .firstValue(name)
                        .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
            }
            exchange.sendResponseHeaders(
                    response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
