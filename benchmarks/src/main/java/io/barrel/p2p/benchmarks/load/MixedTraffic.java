package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** The calling threads of {@link MixedLoad}: requests to both other nodes, broadcasts, and service churn. */
final class MixedTraffic {

    private static final int CALLERS = 64;
    private static final int NAMES = 1_000;
    private static final int OFFERED = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final BarrelP2p node;
    private final Outcomes toCalled = new Outcomes();
    private final Outcomes toKilled = new Outcomes();
    private final Outcomes broadcasts = new Outcomes();
    private final Queue<Subscription> offered = new ArrayDeque<>();
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();
    private int registered;
    private volatile boolean ended;

    /** Starts the threads. */
    MixedTraffic(BarrelP2p node) {
        this.node = node;
        for (int i = 0; i < CALLERS / 2; i++) {
            repeat(20, () -> request(MixedProcess.CALLED, toCalled));
            repeat(20, () -> request(MixedProcess.KILLED, toKilled));
        }
        repeat(10, () -> broadcasts.add(node.gossip().publish("news", new byte[1_000])));
        repeat(10, this::register);
    }

    private void repeat(int pauseMillis, Runnable action) {
        loops.add(CompletableFuture.runAsync(
                () -> {
                    while (!ended) {
                        action.run();
                        LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
                    }
                },
                task -> new Thread(task, "traffic").start()));
    }

    /** Sends 64 bytes to 64 KiB, and waits for the same as reply. */
    private void request(String called, Outcomes outcomes) {
        ByteBuffer payload =
                ByteBuffer.allocate(64 << ThreadLocalRandom.current().nextInt(11));
        var reply = node.messaging()
                .request(NodeId.of(called), "echo", payload, TIMEOUT)
                .toCompletableFuture();
        outcomes.add(reply);
        reply.handle((result, failure) -> result).join();
    }

    /** Registers a service, and withdraws the oldest. Names recur, because a cluster remembers removals for an hour. */
    private void register() {
        offered.add(node.services()
                .register("service-" + registered++ % NAMES, Map.of(), MessageHandler.replying(Message::payload)));
        if (offered.size() > OFFERED) {
            offered.remove().close();
        }
    }

    /** Fails if a thread has failed. */
    void check() {
        loops.forEach(loop -> loop.getNow(null));
    }

    /** Ends the threads, and describes how all calls ended. */
    String end() throws InterruptedException {
        ended = true;
        loops.forEach(CompletableFuture::join);
        return "Requests to the called node: " + toCalled.await() + ". To the node that is killed: " + toKilled.await()
                + ". Broadcasts: " + broadcasts.await() + ". Services registered: " + registered + ".";
    }
}
