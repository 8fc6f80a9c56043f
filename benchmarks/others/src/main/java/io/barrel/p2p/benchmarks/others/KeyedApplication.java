package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.WebApplication;
import io.barrel.p2p.internal.client.keyed.LocksClient;
import io.barrel.p2p.spring.boot.lock.P2pLocks;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;

/** An application with locks and rate limits by key. It serves {@link Keyed}. */
public final class KeyedApplication implements Worker.Role {

    /** It never refuses, and is full again at once, so that a million keys need not be kept. */
    private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
            .addLimit(limit -> limit.capacity(1_000_000).refillGreedy(1_000_000, Duration.ofSeconds(1)))
            .build();

    private final Consumer<String> lockAndUnlock;
    private final ProxyManager<String> buckets;
    private final BooleanSupplier isConnected;
    private final String prefix;
    private final AtomicLong newKeys = new AtomicLong();

    private KeyedApplication(Middleware middleware, Place place) {
        prefix = place.port() + "-";
        SpringApplicationBuilder builder = WebApplication.builder();
        if (middleware == Middleware.BARREL) {
            ApplicationContext context = BarrelOperations.node(builder, place).run();
            P2pLocks locks = context.getBean(P2pLocks.class);
            lockAndUnlock = key -> locks.acquire(key, Duration.ofMinutes(1)).close();
            buckets = context.<ProxyManager<String>>getBeanProvider(ResolvableType.forClass(ProxyManager.class))
                    .getObject();
            LocksClient client = context.getBean(BarrelP2p.class).locksClient();
            isConnected = () -> client.seats().orElseThrow().owners().size() == middleware.applications();
        } else {
            RedisKeys redis = new RedisKeys(builder, place);
            lockAndUnlock = redis::lockAndUnlock;
            buckets = redis.buckets;
            isConnected = () -> true;
        }
    }

    /** Arguments: as those of {@link PacedApplication}. */
    public static void main(String[] arguments) {
        Place place = Place.of(List.of(arguments).subList(2, arguments.length), Path.of(arguments[1]));
        Worker.run(() -> new KeyedApplication(Middleware.valueOf(arguments[0]), place));
    }

    /** {@code run <LOCK|CONSUME> <keys, or 0 for new ones> <threads> <millis>} has the calls and their nanoseconds. */
    @Override
    public String answer(String request) throws InterruptedException, ExecutionException {
        String[] words = request.split(" ", -1);
        return switch (words[0]) {
            case "started" -> "";
            case "connected" -> Long.toString(Await.each(isConnected)[0]);
            case "run" ->
                run(
                        words[1].equals("LOCK") ? lockAndUnlock : this::consume,
                        Integer.parseInt(words[2]),
                        Integer.parseInt(words[3]),
                        Long.parseLong(words[4]));
            default -> throw new IllegalArgumentException("not a request: " + request);
        };
    }

    private void consume(String key) {
        if (!buckets.getProxy("bucket-" + key, () -> LIMIT).tryConsume(1)) {
            throw new IllegalStateException("The bucket of " + key + " is empty");
        }
    }

    private String run(Consumer<String> operation, int keys, int threads, long millis)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> caller = () -> {
            long calls = 0;
            for (; System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(millis); calls++) {
                operation.accept(keys == 0 ? prefix + newKeys.incrementAndGet() : Long.toString(calls % keys));
            }
            return calls;
        };
        long total = 0;
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (Future<Long> calls : pool.invokeAll(Collections.nCopies(threads, caller))) {
                total += calls.get();
            }
        }
        return total + " " + (System.nanoTime() - start);
    }
}
