package io.barrel.p2p.test.faults;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.wire.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/**
 * The commands of a node's process for a map, one line each, and its output:
 *
 * <pre>
 * write a 8                     writing               (8 threads write a.0-0, a.0-1, a.1-0 …, awaiting each write)
 * synchronized                  synchronized true
 * missing a.0=17,a.1=16         missing 0             (how many of a.0-0 to a.0-17 and a.1-0 to a.1-16 have no value)
 * event 1767225600000 stored n1@faults a.0-17
 * event 1767225600000 failed n1@faults disk_full      (the thread tries the same key again)
 * </pre>
 */
final class NodeMapCommands {

    private static final String WRITE = "write ";
    private static final String SYNCHRONIZED = "synchronized";
    private static final String MISSING = "missing ";
    private static final long PAUSE_NANOS = 100_000_000;

    private final ReplicatedMap<String, String> map;
    private final Synchronization synchronization;
    private final NodeId self;

    NodeMapCommands(BarrelP2p node, NodeId self) {
        this.map = node.maps().map("faults", MapFormat.TEXT, MapFormat.TEXT);
        this.synchronization = node.synchronization();
        this.self = self;
    }

    /** The answer to a line; empty if it is not one of those above. */
    Optional<String> execute(String line) {
        if (line.startsWith(WRITE)) {
            String[] words = line.split(" ", -1);
            for (int i = 0; i < Integer.parseInt(words[2]); i++) {
                String name = words[1] + "." + i;
                Thread writer = new Thread(() -> write(name), name);
                writer.setDaemon(true);
                writer.start();
            }
            return Optional.of("writing");
        }
        if (line.equals(SYNCHRONIZED)) {
            return Optional.of(SYNCHRONIZED + " " + synchronization.status().isSynchronized());
        }
        return line.startsWith(MISSING)
                ? Optional.of(MISSING + missing(line.substring(MISSING.length())))
                : Optional.empty();
    }

    private void write(String name) {
        for (int i = 0; true; i++) {
            String key = name + "-" + i;
            while (!isStored(key)) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            printEvent("stored", key);
        }
    }

    private boolean isStored(String key) {
        try {
            map.put(key, "value").toCompletableFuture().join();
            return true;
        } catch (CompletionException e) {
            printEvent(
                    "failed",
                    e.getCause() instanceof StoreException storeFailure
                            ? storeFailure.reason().word()
                            : "otherwise");
            return false;
        }
    }

    private int missing(String last) {
        int missing = 0;
        for (String name : last.split(",", -1)) {
            String[] parts = name.split("=", 2);
            for (int i = 0; i <= Integer.parseInt(parts[1]); i++) {
                missing += map.get(parts[0] + "-" + i).isPresent() ? 0 : 1;
            }
        }
        return missing;
    }

    private void printEvent(String what, String detail) {
        System.out.println("event " + System.currentTimeMillis() + " " + what + " " + self + " " + detail);
    }
}
