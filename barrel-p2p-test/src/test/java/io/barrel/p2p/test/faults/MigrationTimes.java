package io.barrel.p2p.test.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long nothing arrives when a link moves to another port while streams fill it in both directions. Not
 * part of the build, because other work on the machine is part of the figures: benchmarks/evidence/hosts.md explains
 * how to run it.
 */
class MigrationTimes {

    private static final int ROUNDS = 15;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String TAG = "bytes";

    private static final int BLOCK = 64 << 10;

    /** The bytes of a stream repeat after that many. No block is a multiple of it, so a gap or a duplicate shows. */
    private static final int PERIOD = 251;

    private static final byte[] CONTENT = new byte[BLOCK + PERIOD];

    static {
        for (int i = 0; i < CONTENT.length; i++) {
            CONTENT[i] = (byte) (i % PERIOD);
        }
    }

    private final AtomicBoolean running = new AtomicBoolean(true);
    private final StringBuilder table = new StringBuilder("| The link | Longest pause, ms |\n|---|---|\n");

    /** What a node reads. */
    private static final class Reader {

        private final CompletableFuture<Long> total = new CompletableFuture<>();
        private long last = System.nanoTime();
        private long pause;

        void read(InputStream in) throws IOException {
            byte[] buffer = new byte[BLOCK];
            long count = 0;
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                int from = (int) (count % PERIOD);
                if (!Arrays.equals(buffer, 0, n, CONTENT, from, from + n)) {
                    total.completeExceptionally(new AssertionError("other bytes after " + count));
                }
                count += n;
                arrived();
            }
            total.complete(count);
        }

        private synchronized void arrived() {
            long now = System.nanoTime();
            pause = Math.max(pause, now - last);
            last = now;
        }

        /** The longest pause since the last call. */
        synchronized long pauseNanos() {
            arrived();
            long longest = pause;
            pause = 0;
            return longest;
        }
    }

    @Test
    void nothingIsLostWhileALinkMoves(@TempDir Path directory) throws IOException {
        Reader atA = new Reader();
        Reader atB = new Reader();
        try (BarrelP2p a = start("a", directory, List.of(), atA);
                BarrelP2p b = start("b", directory, List.of(address(a)), atB)) {
            await().atMost(TIMEOUT)
                    .until(() ->
                            b.paths().to(name(a)).toCompletableFuture().join().isPresent());
            CompletableFuture<Long> fromA = write(a, name(b));
            CompletableFuture<Long> fromB = write(b, name(a));
            pauses(atA, atB, () -> {}); // until the code is compiled
            measure("stays", atA, atB, () -> {});
            measure("is moved by the node that opened it", atA, atB, () -> move(b, a));
            measure("is moved by the other node", atA, atB, () -> move(a, b));

            running.set(false);
            assertThat(atB.total).succeedsWithin(TIMEOUT).isEqualTo(fromA.join());
            assertThat(atA.total).succeedsWithin(TIMEOUT).isEqualTo(fromB.join());
            table.append(String.format(Locale.ROOT, "%nRead: %,d of %,d bytes, and ", atB.total.join(), fromA.join()))
                    .append(String.format(Locale.ROOT, "%,d of %,d%n", atA.total.join(), fromB.join()));
        }
        Files.createDirectories(Convergence.DIRECTORY);
        Files.writeString(Convergence.DIRECTORY.resolve("migration.md"), table);
        System.out.println(table);
    }

    private static BarrelP2p start(String name, Path directory, List<String> contacts, Reader reader) {
        BarrelP2p node = FaultsCodec.configured()
                .create(BarrelP2pConfig.builder()
                        .nodeName(NodeId.of(name + "@test"))
                        .contactNodes(contacts)
                        .bindAddress("127.0.0.1")
                        .dataDir(directory.resolve(name))
                        .auth(AuthConfig.builder()
                                .cookie(Cookie.of("migration-times"))
                                .build())
                        .build());
        node.streams().accept(TAG, stream -> reader.read(stream.input()));
        node.start();
        return node;
    }

    private static NodeId name(BarrelP2p node) {
        return node.node().orElseThrow().self().node();
    }

    private static String address(BarrelP2p node) {
        return node.node().orElseThrow().self().address().toString();
    }

    /** Writes until the end of the measurement; completes with the number of bytes. */
    private CompletableFuture<Long> write(BarrelP2p from, NodeId to) {
        PeerStream stream = from.streams().open(to, TAG).toCompletableFuture().join();
        CompletableFuture<Long> written = new CompletableFuture<>();
        Thread writer = new Thread(() -> {
            try (OutputStream out = stream.output()) {
                long count = 0;
                for (; running.get(); count += BLOCK) {
                    out.write(CONTENT, (int) (count % PERIOD), BLOCK);
                }
                written.complete(count);
            } catch (IOException | RuntimeException e) {
                written.completeExceptionally(e);
            }
        });
        writer.start();
        return written;
    }

    private static void move(BarrelP2p node, BarrelP2p peer) {
        node.paths().migrate(name(peer), TIMEOUT).toCompletableFuture().join();
    }

    private void measure(String what, Reader atA, Reader atB, Runnable action) {
        List<Long> sorted = pauses(atA, atB, action);
        table.append(String.format(
                Locale.ROOT,
                "| %s | %d (%d–%d) |%n",
                what,
                sorted.get(ROUNDS / 2),
                sorted.get(0),
                sorted.get(ROUNDS - 1)));
    }

    /** The longest time in each round for which one of the nodes read nothing, in milliseconds, the shortest first. */
    private static List<Long> pauses(Reader atA, Reader atB, Runnable action) {
        List<Long> pauses = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            atA.pauseNanos();
            atB.pauseNanos();
            long end = System.nanoTime() + ROUND_NANOS;
            action.run();
            while (System.nanoTime() < end) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            pauses.add(TimeUnit.NANOSECONDS.toMillis(Math.max(atA.pauseNanos(), atB.pauseNanos())));
        }
        return pauses.stream().sorted().toList();
    }
}
