package io.barrel.p2p.test.faults;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A node alone, whose store {@link StoreTimes} measures. Prints {@value #MEASURED} and space-separated numbers. */
final class StoreMain {

    private static final String VALUE = "v".repeat(100);
    private static final int AT_ONCE = 1_000;
    private static final long SECOND = 1_000_000_000;
    private static final long RACE = 10 * SECOND;

    static final String MEASURED = "measured ";

    private StoreMain() {}

    /** Arguments: data directory, what to do, how many. */
    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        int count = Integer.parseInt(arguments[2]);
        long begin = System.nanoTime();
        try (BarrelP2p node = BarrelP2p.create(BarrelP2pConfig.builder()
                .nodeName(NodeId.of("n1@store"))
                .clusterName("store")
                .bindAddress("127.0.0.1")
                .advertiseHost("127.0.0.1")
                .dataDir(directory)
                .auth(AuthConfig.builder()
                        .cookie(Cookie.of("the cookie of the store's times"))
                        .build())
                .build())) {
            node.start();
            ReplicatedMap<String, String> map = node.maps().map("times", MapFormat.TEXT, MapFormat.TEXT);
            switch (arguments[1]) {
                case "fill" -> fill(map, count);
                case "start" -> started(map, count, begin);
                default -> race(node, map, count, directory);
            }
        }
    }

    private static void fill(ReplicatedMap<String, String> map, int count) {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            writes.add(map.put("key-" + i, VALUE).toCompletableFuture());
            if (writes.size() == AT_ONCE || i == count - 1) {
                CompletableFuture.allOf(writes.toArray(new CompletableFuture<?>[0]))
                        .join();
                writes.clear();
            }
        }
        System.out.println(MEASURED + map.size());
    }

    /**
     * Milliseconds until the node had started, and until it had read all entries; those in which the process had a
     * processor until then; bytes of heap in use afterwards.
     */
    private static void started(ReplicatedMap<String, String> map, int count, long begin) {
        long started = System.nanoTime();
        while (map.size() < count) {
            LockSupport.parkNanos(100_000);
        }
        long read = System.nanoTime();
        long worked = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        Runtime runtime = Runtime.getRuntime();
        System.out.println(MEASURED + (started - begin) / 1_000_000 + " " + (read - begin) / 1_000_000 + " " + worked
                + " " + (runtime.totalMemory() - runtime.freeMemory()));
    }

    /**
     * In each of ten seconds: the writes acknowledged to that many threads, the transactions for it, and how often the
     * disk forces a block of 4 KiB when it has nothing else to do.
     */
    private static void race(BarrelP2p node, ReplicatedMap<String, String> map, int writers, Path directory)
            throws IOException {
        long forced = forced(directory);
        MeterRegistry meters = new SimpleMeterRegistry();
        node.metrics().bindTo(meters);
        AtomicLong stored = new AtomicLong();
        long end = System.nanoTime() + RACE;
        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            String name = "writer-" + i + "-";
            Runnable writer = () -> {
                for (int n = 0; System.nanoTime() < end; n++) {
                    // The keys repeat, or a fast disk would fill the map.
                    map.put(name + n % 1_000, VALUE).toCompletableFuture().join();
                    stored.incrementAndGet();
                }
            };
            running.add(CompletableFuture.runAsync(writer, task -> new Thread(task).start()));
        }
        running.forEach(CompletableFuture::join);
        long seconds = RACE / SECOND;
        long transactions = meters.get("barrel.p2p.store.write").timer().count();
        System.out.println(MEASURED + stored.get() / seconds + " " + transactions / seconds + " " + forced / seconds);
    }

    private static long forced(Path directory) throws IOException {
        long forced = 0;
        try (FileChannel file =
                FileChannel.open(directory.resolve("forced"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (long end = System.nanoTime() + RACE; System.nanoTime() < end; forced++) {
                file.write(ByteBuffer.allocate(4_096));
                file.force(false);
            }
        }
        return forced;
    }
}
