package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * One of the two processes. Both take the load and its number as arguments; the called one then prints its contact and
 * runs until standard input ends, and the caller, which gets that contact as third argument, prints a row of the table.
 */
public final class LoadProcess {

    private static final NodeId CALLED = NodeId.of("called@load");
    private static final NodeId CALLER = NodeId.of("caller@load");

    /** So many small requests come first, because those of a new JVM are slow without any load. */
    private static final int WARMUP = 5_000;

    private LoadProcess() {}

    /** Runs one of the processes. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Load load = Load.named(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        Path base = Path.of(arguments[2]);
        if (arguments.length == 3) {
            serve(load, count, base);
        } else {
            System.out.println(bring(load, count, base, arguments[3]));
        }
    }

    private static void serve(Load load, int count, Path base) throws IOException {
        LoopWatch loop = new LoopWatch();
        try (BarrelP2p node = BarrelP2p.create(Nodes.configuration(CALLED, base).build(), loop.runtime())) {
            load.serve(node, count);
            node.messaging().handle("small", MessageHandler.replying(message -> message.payload()));
            node.messaging()
                    .handle(
                            "state",
                            MessageHandler.replying(
                                    message -> StandardCharsets.UTF_8.encode(loop.take() + ";" + usedHeap())));
            node.start();
            System.out.println(Nodes.contact(node));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static String bring(Load load, int count, Path base, String contact) throws InterruptedException {
        LoopWatch loop = new LoopWatch();
        try (BarrelP2p node = BarrelP2p.create(
                Nodes.configuration(CALLER, base).contactNodes(List.of(contact)).build(), loop.runtime())) {
            node.start();
            while (node.membership().views().active().isEmpty()) {
                LockSupport.parkNanos(1_000_000);
            }
            for (int i = 0; i < WARMUP; i++) {
                Load.ask(node, CALLED, "small", 0);
            }
            // Once before, because a loop that loads classes takes long turns.
            load.bring(node, CALLED, Math.min(count, load.usual()));
            Load.ask(node, CALLED, "state", 0);
            loop.take();
            SmallRequests small = new SmallRequests(() -> Load.ask(node, CALLED, "small", 0));
            long begin = System.nanoTime();
            String ended = load.bring(node, CALLED, count);
            long millis = (System.nanoTime() - begin) / 1_000_000;
            String requests = small.end();
            String turns = loop.take();
            String[] called = StandardCharsets.UTF_8
                    .decode(Load.ask(node, CALLED, "state", 0))
                    .toString()
                    .split(";", -1);
            return String.format(
                    Locale.ROOT,
                    "| %s | %,d | %s | %,d | %s | %s / %s | %d / %s |",
                    load.title(),
                    count,
                    ended,
                    millis,
                    requests,
                    turns,
                    called[0],
                    usedHeap(),
                    called[1]);
        }
    }

    /** In MiB, after a full collection. */
    static int usedHeap() {
        System.gc();
        return (int) (ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
    }
}
