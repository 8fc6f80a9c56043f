package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Much of one kind at once, between two processes. */
interface Load {

    /** All, in the order of the table. */
    List<Load> ALL = Stream.<Load>concat(Stream.of(Loads.values()), Stream.of(EndpointLoads.values()))
            .toList();

    /** The load with the name of its constant. */
    static Load named(String name) {
        return ALL.stream()
                .filter(load -> load.toString().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(name + " is not one of " + ALL));
    }

    /** Sends a number to the callee and awaits the reply. Throws {@link java.util.concurrent.CompletionException}. */
    static ByteBuffer ask(BarrelP2p node, NodeId called, String address, int number) {
        return node.messaging()
                .request(called, address, ByteBuffer.allocate(Integer.BYTES).putInt(0, number), Duration.ofSeconds(30))
                .toCompletableFuture()
                .join();
    }

    /** What is done, as in the table. */
    String title();

    /** How many of them there are at 1 ×: as many as people bring in an ordinary application. */
    int usual();

    /** Prepares the node that is called. */
    void serve(BarrelP2p node, int count);

    /**
     * Brings the load, and waits until all of it has ended.
     *
     * @return how it ended, as in the table
     */
    String bring(BarrelP2p node, NodeId called, int count) throws InterruptedException;
}
