package io.barrel.p2p.benchmarks.limits;

import com.sun.management.OperatingSystemMXBean;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.benchmarks.CommandServer;
import io.barrel.p2p.benchmarks.Nodes;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A process with one node, which {@link NodeProcess} controls. It reports runs and suspicions unasked. */
public final class LimitNode {

    /** How many writes may be unacknowledged. */
    private static final int WINDOW = 256;

    private static final Logger log = LoggerFactory.getLogger(LimitNode.class);

    private final AtomicLong inventoryNanos = new AtomicLong();
    private final BarrelP2p node;
    private final Items items;
    private final LoopProbe loop;

    /** An election without rivals, which shows when the node may take work. */
    private final Candidacy arrival;

    private LimitNode(BarrelP2p node, NodeId name, Kind kind, int size) {
        this.node = node;
        this.items = kind.declare(node, size);
        this.arrival = node.leaders().campaign("arrival-" + name.name());
        node.subscribe(MemberSuspected.class, event -> System.out.println("suspected " + event.node()));
        this.loop = new LoopProbe(node);
        node.start();
    }

    /** Runs until its input ends. The arguments are the kind, the size, the name, a directory and the contacts. */
    public static void main(String[] arguments) {
        try {
            NodeId name = NodeId.of(arguments[2]);
            BarrelP2p node = BarrelP2p.create(Nodes.configuration(name, Path.of(arguments[3]))
                    .contactNodes(List.of(arguments).subList(4, arguments.length))
                    .build());
            CommandServer.serve(
                    new LimitNode(node, name, Kind.valueOf(arguments[0]), Integer.parseInt(arguments[1]))::answer);
        } catch (IOException | RuntimeException | LinkageError e) {
            log.error("The node has failed", e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    static void reportRun(Occurrence run) {
        System.out.println("ran " + run.job() + " " + run.scheduledFor().toEpochMilli());
    }

    private Object answer(String command, List<String> arguments) throws InterruptedException {
        return switch (command) {
            case "contact" -> Nodes.contact(node);
            case "ready" -> isReady(Integer.parseInt(arguments.get(0)));
            case "write" ->
                encode(write(
                        Integer.parseInt(arguments.get(0)),
                        Integer.parseInt(arguments.get(1)),
                        Long.parseLong(arguments.get(2))));
            case "inventory" -> encode(inventory());
            case "work" -> items.work();
            case "usage" -> usage().text();
            case "heap" -> heap();
            case "leave" -> leave().text();
            default -> throw new IllegalArgumentException(command);
        };
    }

    private boolean isReady(int members) {
        return node.roster().count(MemberStatus.ALIVE) == members
                && node.roster().count(MemberStatus.SUSPECT) == 0
                && node.synchronization().status().isSynchronized()
                && arrival.leadership().isPresent();
    }

    /** Writes a range of items for at most that many milliseconds, and returns those that were acknowledged. */
    private BitSet write(int from, int to, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        BitSet acknowledged = new BitSet();
        Set<Class<?>> logged = ConcurrentHashMap.newKeySet();
        Semaphore window = new Semaphore(WINDOW);
        for (int i = from; i < to && System.nanoTime() < end && acquire(window, 1, end); i++) {
            int item = i;
            items.write(item).whenComplete((result, failure) -> {
                if (failure == null) {
                    synchronized (acknowledged) {
                        acknowledged.set(item);
                    }
                } else if (logged.add(failure.getClass())) {
                    log.error("Item {} was not written", item, failure);
                }
                window.release();
            });
        }
        acquire(window, WINDOW, end);
        synchronized (acknowledged) {
            return (BitSet) acknowledged.clone();
        }
    }

    private static boolean acquire(Semaphore window, int permits, long end) throws InterruptedException {
        return window.tryAcquire(permits, end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private BitSet inventory() {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        BitSet inventory = items.inventory();
        inventoryNanos.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before);
        return inventory;
    }

    private Usage usage() {
        long process =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        return new Usage(loop.used(), process - inventoryNanos.get(), loop.takeLongest());
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Shuts down in the order of the starter. */
    private Usage leave() {
        node.retire().toCompletableFuture().join();
        node.leave().toCompletableFuture().join();
        node.stop();
        return usage();
    }

    private static String encode(BitSet items) {
        return Base64.getEncoder().encodeToString(items.toByteArray());
    }
}
