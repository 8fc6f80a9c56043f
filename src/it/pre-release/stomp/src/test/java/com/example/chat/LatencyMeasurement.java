package com.example.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.chat.Client.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time from a client of one instance to a client of another. Runs only if {@code -Dtest} names it. */
class LatencyMeasurement {

    private static final String FULL_JIT = "-XX:TieredStopAtLevel=4";
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(5);
    private static final int ROUNDS = 8;
    private static final int MESSAGES_PER_ROUND = 500;

    @Test
    void bridgeBesideRelay(@TempDir Path home) throws Exception {
        try (RabbitMq rabbit = new RabbitMq();
                Cluster bridged = new Cluster();
                Cluster relayed = new Cluster()) {
            rabbit.start(home);
            bridged.start("bridge", 2, FULL_JIT);
            // The property stays on, so a bridge that did not back off would double the messages.
            relayed.start("relay", 2, FULL_JIT, "-Dchat.relay-port=" + rabbit.stompPort);
            measure(List.of(new Route("bridge", bridged), new Route("relay", relayed)));
        }
    }

    private static void measure(List<Route> routes) throws Exception {
        List<String> destinations = List.of("/topic/room", "/app/say");
        for (Route route : routes) {
            long end = System.nanoTime() + WARM_UP.toNanos();
            for (int i = 0; System.nanoTime() < end; i++) {
                route.time(destinations.get(i % 2), 4, Duration.ZERO);
            }
        }
        Map<String, List<Long>> results = new TreeMap<>();
        for (int round = 0; round <= ROUNDS; round++) {
            for (String destination : destinations) {
                for (Route route : routes) {
                    String name = destination + " " + route.name;
                    List<Long> nanos = route.time(destination, MESSAGES_PER_ROUND, INTERVAL);
                    System.out.println("round " + round + " " + summary(name, nanos));
                    // Round 0 belongs to the warm-up.
                    if (round > 0) {
                        results.computeIfAbsent(name, key -> new ArrayList<>()).addAll(nanos);
                    }
                }
            }
        }
        results.forEach((name, nanos) -> System.out.println("latency " + summary(name, nanos)));
    }

    private static String summary(String name, List<Long> nanos) {
        double[] millis =
                nanos.stream().mapToDouble(time -> time / 1e6).sorted().toArray();
        return "%-18s n=%d p50=%.2f ms p99=%.2f ms"
                .formatted(name, millis.length, millis[millis.length / 2], millis[millis.length * 99 / 100]);
    }

    private static final class Route {

        private record Arrival(String body, long time) {}

        private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
        private final String name;
        private final Client sender;

        Route(String name, Cluster cluster) throws Exception {
            this.name = name;
            sender = new Client(Transport.WEBSOCKET, cluster.get(0), "ada", frame -> {});
            Consumer<Frame> listener = frame -> arrivals.add(new Arrival(frame.body(), System.nanoTime()));
            new Client(Transport.WEBSOCKET, cluster.get(1), "ben", listener).subscribe("/topic/room");
        }

        /** Sends on schedule without waiting for arrivals. A body is its time of sending, padded to 100 bytes. */
        List<Long> time(String destination, int messages, Duration interval) throws Exception {
            Set<Long> pending = new HashSet<>();
            long start = System.nanoTime();
            for (int i = 0; i < messages; i++) {
                LockSupport.parkNanos(start + i * interval.toNanos() - System.nanoTime());
                long now = System.nanoTime();
                sender.send(destination, "%100d".formatted(now));
                pending.add(now);
            }
            List<Long> nanos = new ArrayList<>();
            while (!pending.isEmpty()) {
                Arrival arrival = Objects.requireNonNull(arrivals.poll(30, TimeUnit.SECONDS), name + " lost a message");
                long sent = Long.parseLong(arrival.body().replace("ada:", "").strip());
                assertThat(pending.remove(sent))
                        .as("first copy over the %s", name)
                        .isTrue();
                nanos.add(arrival.time() - sent);
            }
            return nanos;
        }
    }
}
