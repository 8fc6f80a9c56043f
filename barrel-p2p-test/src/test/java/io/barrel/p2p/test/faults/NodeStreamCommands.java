package io.barrel.p2p.test.faults;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.wire.NodeId;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The commands of a node's process for streams, one line each, and its output:
 *
 * <pre>
 * stream n1@faults      streaming        (writes a number each millisecond from now on)
 * end                   written 5000     (how many numbers; or ! and the failure)
 * read                  read 5000        (how many numbers came here, in order)
 * </pre>
 */
final class NodeStreamCommands {

    private static final String TAG = "faults";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BarrelP2p node;
    private final AtomicLong read = new AtomicLong();
    private CompletableFuture<Long> written = new CompletableFuture<>();
    private volatile boolean ending;

    /** The node must not have started. */
    NodeStreamCommands(BarrelP2p node) {
        this.node = node;
        node.streams().accept(TAG, stream -> read(stream.input()));
    }

    /** The answer to a line; empty if it is not one of those above. */
    Optional<String> execute(String line) {
        if (line.startsWith("stream ")) {
            NodeId to = NodeId.of(line.substring("stream ".length()));
            written = CompletableFuture.supplyAsync(() -> write(to));
            return Optional.of("streaming");
        }
        if (line.equals("end")) {
            ending = true;
            return Optional.of("written "
                    + written.handle((count, failure) -> failure == null ? count.toString() : "!" + failure)
                            .join());
        }
        return line.equals("read") ? Optional.of("read " + read) : Optional.empty();
    }

    private long write(NodeId to) {
        try (DataOutputStream out = new DataOutputStream(
                node.streams().open(to, TAG).toCompletableFuture().join().output())) {
            long count = 0;
            for (; !ending; count++) {
                out.writeLong(count);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            return count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(InputStream in) throws IOException {
        DataInputStream numbers = new DataInputStream(new BufferedInputStream(in));
        try {
            while (numbers.readLong() == read.get()) {
                read.incrementAndGet();
            }
        } catch (EOFException e) {
            // All have been read.
        }
    }
}
