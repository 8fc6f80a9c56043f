package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One end of a stream of a running node. Any thread; every future completes, with {@link StreamException} if the stream
 * has ended early.
 */
public interface StreamChannel {

    /** The peer has accepted the stream, with that receive window. */
    void onAccepted(int window);

    /** Sends bytes, which are copied before this returns; completes when more may be written. */
    CompletableFuture<Void> write(ByteBuffer content);

    /** Completes with the next bytes that have arrived, or with none at the end of the stream. */
    CompletableFuture<List<ByteBuffer>> read();

    /**
     * As {@link #write}, for a caller that only blocks on the future. It may complete on the loop, so it must not reach
     * the application.
     */
    default CompletableFuture<Void> writeDirect(ByteBuffer content) {
        return write(content);
    }

    /** As {@link #read}, for a caller that only blocks on the future: see {@link #writeDirect}. */
    default CompletableFuture<List<ByteBuffer>> readDirect() {
        return read();
    }

    /** Recycles a buffer from {@link #read}. For each at most once, and not if the application has got the buffer. */
    void release(ByteBuffer buffer);

    /** Writes no more; completes when the other application has read everything. */
    CompletableFuture<Void> finish();

    /** See {@link PeerStream#reset}. */
    void reset(int code);

    /** See {@link PeerStream#close}. */
    void close();

    /** See {@link PeerStream#written}. */
    long written();

    /** See {@link PeerStream#confirmed}. */
    long confirmed();

    /** See {@link PeerStream#arrived}. */
    long arrived();

    /** How many bytes have arrived that no {@link #read} has got yet; none after the stream has ended early. */
    int unread();
}
