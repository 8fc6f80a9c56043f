package io.barrel.p2p.benchmarks.others;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.WebApplication;
import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.FileSystemResource;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** One of the Spring Boot applications of {@link Features}. The first measures, and the second receives files. */
public final class FeaturesApplication implements Worker.Role {

    private static final String NAME = "features";
    private static final int BATCH = 1_000;
    private static final String[] KEYS =
            IntStream.range(0, 100_000).mapToObj(number -> "order-" + number).toArray(String[]::new);

    private final Place place;
    private final ApplicationContext context;
    private final Map<String, Step> steps = new HashMap<>();

    record Order(int number, String customer, String status, Instant placedAt, long cents) implements Serializable {}

    private interface Step {
        void run(int size) throws Exception;
    }

    private FeaturesApplication(Middleware middleware, Place place) throws IOException, GeneralSecurityException {
        this.place = place;
        SpringApplicationBuilder builder = WebApplication.builder();
        if (middleware == Middleware.BARREL) {
            context = BarrelOperations.node(builder, place)
                    .properties(
                            "management.endpoints.web.exposure.include=p2p",
                            "management.endpoint.p2p.access=unrestricted")
                    .run();
            addBarrel();
        } else if (middleware == Middleware.HTTPS) {
            context = HttpOperations.server(builder, place, true)
                    .sources(Uploads.class)
                    .run();
            RestClient client = HttpOperations.client(place, true);
            steps.put(
                    "file",
                    size -> client.put()
                            .uri("/files")
                            .body(new FileSystemResource(file(size)))
                            .retrieve()
                            .toBodilessEntity());
        } else {
            context = builder.run();
            HazelcastInstance instance = Hazelcast.newHazelcastInstance(Hazelcasts.configuration(place));
            Await.until(
                    () -> instance.getCluster().getMembers().size(),
                    place.contacts().size());
            Map<String, Order> map = instance.getReplicatedMap(NAME);
            steps.put("put", size -> {
                map.putAll(orders(size));
                Await.until(map::size, size);
            });
            steps.put("get", size -> getEach(size, map::get));
        }
    }

    private void addBarrel() {
        BarrelP2p node = context.getBean(BarrelP2p.class);
        Await.until(
                () -> node.roster().count(MemberStatus.ALIVE), place.contacts().size());
        ReplicatedMap<String, Order> map = context.getBean(P2pMaps.class).map(NAME, String.class, Order.class);
        steps.put("put", size -> map.putAll(orders(size)).toCompletableFuture().get());
        steps.put("get", size -> getEach(size, key -> map.get(key).orElseThrow()));
        FileTransfer files = new FileTransfer(node.streams());
        files.accept(NAME, place.directory().resolve("incoming-" + place.port()), Long.MAX_VALUE, file -> {});
        NodeId other = node.membership().views().active().getFirst().peer().node();
        steps.put("file", size -> files.send(other, NAME, NAME, () -> Files.newInputStream(file(size))));
        steps.put("schedule", size -> {
            for (int from = 0; from < size; from += BATCH) {
                IntStream.range(from, from + BATCH)
                        .mapToObj(number -> node.reminders()
                                .schedule(NAME, KEYS[number], Reminder.in(Duration.ofDays(1)))
                                .toCompletableFuture())
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        });
        MeterRegistry registry = context.getBean(MeterRegistry.class);
        steps.put(
                "meters", size -> registry.forEachMeter(meter -> meter.measure().forEach(Measurement::getValue)));
        RestClient actuator = RestClient.create(
                "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/actuator/p2p/");
        for (String section : List.of("reminders", "maps")) {
            steps.put(
                    section,
                    size -> actuator.get()
                            .uri(section + "/" + NAME + "?limit=20")
                            .retrieve()
                            .body(String.class));
        }
    }

    private static Map<String, Order> orders(int size) {
        return IntStream.range(0, size)
                .boxed()
                .collect(Collectors.toMap(
                        number -> KEYS[number],
                        number -> new Order(
                                number, "customer-" + number % 1_000, "PLACED", Instant.ofEpochSecond(number), 1_650)));
    }

    /** Reads a batch of scattered keys. */
    private static void getEach(int keys, Function<String, Order> get) {
        int first = ThreadLocalRandom.current().nextInt(keys);
        for (int i = 0; i < BATCH; i++) {
            int number = (first + i * 7_919) % keys;
            if (get.apply(KEYS[number]).number() != number) {
                throw new IllegalStateException("The value of " + KEYS[number] + " is wrong");
            }
        }
    }

    private Path file(int size) throws IOException {
        Path file = place.directory().resolve("file-" + size);
        if (!Files.exists(file)) {
            byte[] content = new byte[size];
            ThreadLocalRandom.current().nextBytes(content);
            Files.write(file, content);
        }
        return file;
    }

    /** Takes the system, the directory of the run, and the addresses as for a {@link Place}. */
    public static void main(String[] arguments) {
        Place place = Place.of(List.of(arguments).subList(2, arguments.length), Path.of(arguments[1]));
        Worker.run(() -> new FeaturesApplication(Middleware.valueOf(arguments[0]), place));
    }

    @Override
    public String answer(String request) throws Exception {
        String[] words = request.split(" ", -1);
        switch (words[0]) {
            case "started", "connected" -> {}
            case "time" -> {
                double nanos = time(step(words[1]), Integer.parseInt(words[2]), Long.parseLong(words[3]));
                return Double.toString(words[1].equals("get") ? nanos / BATCH : nanos);
            }
            default -> step(words[0]).run(Integer.parseInt(words[1]));
        }
        return "";
    }

    private Step step(String name) {
        return Objects.requireNonNull(steps.get(name), name);
    }

    /** Repeats a step for that long, and returns its mean in nanoseconds. */
    private static double time(Step step, int size, long millis) throws Exception {
        long start = System.nanoTime();
        long count = 0;
        for (; System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(millis); count++) {
            step.run(size);
        }
        return (double) (System.nanoTime() - start) / count;
    }

    /** Stores each upload on the disk, as a {@link FileTransfer} does. */
    @RestController
    static final class Uploads {

        @PutMapping("/files")
        void upload(InputStream body) throws IOException {
            Path file = Files.createTempFile(NAME, null);
            Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
            Files.delete(file);
        }
    }
}
