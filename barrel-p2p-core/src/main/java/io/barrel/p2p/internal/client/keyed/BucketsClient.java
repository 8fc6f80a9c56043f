package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.keyed.BucketFunction;
import io.barrel.p2p.internal.state.keyed.KeyedBuckets;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Runs the commands of a rate limiter on the owners of their keys. The starter knows Bucket4j. Any thread. */
public final class BucketsClient {

    /** The maximum length of a key, in characters. */
    public static final int MAX_KEY = 4_096;

    private static final int MAX_COMMAND_BYTES = 256 << 10;

    private final KeyedDriver<KeyedBuckets> driver;
    private final KeyedServices services;
    private final long heapBytes;
    private final LongAdder completed = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /**
     * The buckets on this node.
     *
     * @param bytes the memory that they take, of at most {@code maxBytes}
     */
    public record Status(SeatsStatus seats, long buckets, long bytes, long maxBytes) {}

    /** Creates a client that takes no part yet, for a node with a heap of that size. */
    public BucketsClient(KeyedServices services, long heapBytes) {
        this.services = services;
        this.heapBytes = heapBytes;
        this.driver = new KeyedDriver<>(ClaimReplica.BUCKETS, services);
    }

    /** Its part in the life cycle of the node. */
    public Capability capability() {
        return driver;
    }

    /** Takes part, and so owns buckets within that share of the heap. Only the first call counts. */
    public void enable(BucketFunction function, int heapPercent) {
        driver.enable(machines(function, heapPercent));
    }

    /** As {@link #enable}, but only once another node of the scope has buckets. */
    public void offer(BucketFunction function, int heapPercent) {
        driver.offer(machines(function, heapPercent));
    }

    private KeyedDriver.Factory<KeyedBuckets> machines(BucketFunction function, int heapPercent) {
        return (self, run, ports) -> new KeyedBuckets(self, run, ports, function, heapBytes / 100 * heapPercent);
    }

    /** Empty unless this node takes part. */
    public Optional<Status> status() {
        return driver.isEnabled()
                ? Optional.of(new Status(
                        SeatsStatus.of(driver),
                        driver.read(KeyedBuckets::size),
                        driver.read(KeyedBuckets::bytes),
                        driver.read(KeyedBuckets::maxBytes)))
                : Optional.empty();
    }

    /**
     * Has the owner of a key run a command, at most once. After {@link #enable}.
     *
     * @param command empty to remove the bucket
     * @return completes with the result, or fails with {@link IllegalStateException}
     * @throws IllegalArgumentException if the key or the command is too long
     */
    public CompletableFuture<byte[]> execute(String key, byte[] command, Duration timeout) {
        if (key.length() > MAX_KEY || command.length > MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException("The key of a bucket may have " + MAX_KEY + " characters, and a command "
                    + MAX_COMMAND_BYTES + " bytes. These have " + key.length() + " and " + command.length);
        }
        KeyedDriver<KeyedBuckets>.Run run = driver.current();
        if (run == null) {
            return CompletableFuture.failedFuture(failure(services.notRunning().reason()));
        }
        // As the owner will read it, so that a broken surrogate pair names one bucket.
        String sent = new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        return run.node.call(
                command.length + 2 * key.length(),
                call -> run.step(machine -> machine.execute(sent, command, timeout.toMillis(), callerOf(call))),
                this::failure);
    }

    private KeyedBuckets.Caller callerOf(KeyedPort.Call<byte[]> call) {
        return new KeyedBuckets.Caller() {
            @Override
            public void onResult(byte[] result) {
                completed.increment();
                call.complete(result);
            }

            @Override
            public void onFailure(String cause) {
                call.fail(failure(cause));
            }
        };
    }

    /** Without the key, which may be a secret. */
    private IllegalStateException failure(String cause) {
        failed.increment();
        return new IllegalStateException("Cannot use a bucket: " + cause);
    }

    /** Registers the meters. */
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("barrel.p2p.bucket.owned", () -> driver.read(KeyedBuckets::size))
                .description("Buckets of rate limits on this node")
                .register(registry);
        Gauge.builder("barrel.p2p.bucket.memory.used", () -> driver.read(KeyedBuckets::bytes))
                .description("Heap used by buckets")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("barrel.p2p.bucket.memory.max", () -> driver.read(KeyedBuckets::maxBytes))
                .description("Heap limit for buckets")
                .baseUnit("bytes")
                .register(registry);
        Map.of("completed", completed, "failed", failed)
                .forEach((result, count) -> FunctionCounter.builder("barrel.p2p.bucket.commands", count, LongAdder::sum)
                        .description("Commands of this node on buckets, by result")
                        .tag("result", result)
                        .register(registry));
    }
}
