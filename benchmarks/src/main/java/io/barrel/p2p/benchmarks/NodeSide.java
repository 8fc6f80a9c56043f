package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.stream.PeerStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** This library. */
public final class NodeSide implements Side {

    private static final Duration TIMEOUT = Duration.ofSeconds(PATIENCE_SECONDS);

    private final BarrelP2p caller;
    private final BarrelP2p visitor;
    private final String door;

    /**
     * Joins the node of the other process.
     *
     * @param base directory in which data directories are created
     * @param called contact of {@link Nodes#CALLED}
     * @param door contact of {@link Nodes#DOOR}
     */
    public NodeSide(Path base, String called, String door) throws InterruptedException {
        this(base, called, door, Codec.INCUBATOR);
    }

    NodeSide(Path base, String called, String door, Codec codec) throws InterruptedException {
        this.caller = codec.create(Nodes.configuration(Nodes.CALLER, base));
        this.visitor = codec.create(Nodes.configuration(Nodes.VISITOR, base));
        this.door = door;
        caller.start();
        join(called);
    }

    /** Retries if nothing answers within the few seconds of an attempt, as while a busy machine still loads classes. */
    private void join(String called) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                Side.get(caller.membership().join(called).toCompletableFuture());
                return;
            } catch (IllegalStateException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
            }
        }
    }

    @Override
    public CompletableFuture<ByteBuffer> request(ByteBuffer payload) {
        return request(Nodes.ADDRESS, payload);
    }

    CompletableFuture<ByteBuffer> request(String address, ByteBuffer payload) {
        return caller.messaging()
                .request(Nodes.CALLED, address, payload, TIMEOUT)
                .toCompletableFuture();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the failure
    public void send(ByteBuffer payload, Consumer<@Nullable Throwable> done) {
        caller.messaging()
                .send(Nodes.CALLED, Nodes.ADDRESS, payload)
                .whenComplete((nothing, failure) -> done.accept(failure));
    }

    /** Opens a stream to the other process, which counts what comes on it. */
    CompletableFuture<PeerStream> open() {
        return caller.streams().open(Nodes.CALLED, Nodes.ADDRESS).toCompletableFuture();
    }

    /**
     * The time from the join to the first reply: handshake, authentication, becoming neighbours, and a request.
     * Starting and stopping the node does not count.
     */
    @Override
    public long connect(ByteBuffer payload) throws InterruptedException {
        visitor.start();
        try {
            long start = System.nanoTime();
            Side.get(visitor.membership().join(door).toCompletableFuture());
            Side.get(visitor.messaging()
                    .request(Nodes.DOOR, Nodes.ADDRESS, payload, TIMEOUT)
                    .toCompletableFuture());
            return System.nanoTime() - start;
        } finally {
            visitor.stop();
        }
    }

    @Override
    public void close() {
        visitor.close();
        caller.close();
    }
}
