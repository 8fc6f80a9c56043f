package io.barrel.p2p.test.faults;

import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands of {@link NodeMain} for locks by key. {@code lock <file>} has three threads take locks for ever, and
 * append {@code enter|exit <key> <token> <node>} to a file that all nodes share. {@code drain} leaves the cluster, goes
 * on for two seconds, and ends the threads.
 */
final class NodeLockCommands {

    static final Duration WAIT = Duration.ofSeconds(20);

    private static final Logger log = LoggerFactory.getLogger(NodeLockCommands.class);

    private final BarrelP2p node;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isDrained;

    NodeLockCommands(BarrelP2p node) {
        this.node = node;
    }

    Optional<String> execute(String line) {
        if (line.startsWith("lock ")) {
            for (int i = 0; i < 3; i++) {
                Thread thread = new Thread(() -> work(Path.of(line.substring("lock ".length()))));
                threads.add(thread);
                thread.start();
            }
            return Optional.of("locking");
        }
        if (line.equals("drain")) {
            node.leave().toCompletableFuture().join();
            ProcessCluster.pass(Duration.ofSeconds(2));
            isDrained = true;
            await().atMost(WAIT.multipliedBy(2)).until(() -> threads.stream().noneMatch(Thread::isAlive));
            return Optional.of("drained");
        }
        return Optional.empty();
    }

    private void work(Path record) {
        while (!isDrained) {
            try (DistributedLock lock =
                    node.locks().acquire("key-" + ThreadLocalRandom.current().nextInt(8), WAIT)) {
                String holder = " " + lock.key() + " " + lock.fence().term() + " "
                        + lock.fence().holder() + "\n";
                append(record, "enter" + holder);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(30));
                append(record, "exit" + holder);
            } catch (LockNotAcquiredException | LockLostException e) {
                log.debug("A lock has failed", e);
                append(record, "failed " + e.getClass().getSimpleName() + "\n");
            }
        }
    }

    private static void append(Path record, String line) {
        try {
            Files.writeString(record, line, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
