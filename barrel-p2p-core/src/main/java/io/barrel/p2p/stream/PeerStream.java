package io.barrel.p2p.stream;

import io.barrel.p2p.wire.NodeId;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * A stream of bytes in both directions between the applications of two nodes. Each direction ends independently. Bytes
 * arrive in order and once, also if the link between the nodes is lost and re-established. Backpressure makes the
 * writer wait for the reader: at most a few hundred KiB to a few MiB are in flight.
 *
 * <p>There are two ways to read and to write: {@link #input} and {@link #output} block, {@link #received},
 * {@link #sender} and {@link #write} do not. Use one way for each direction, from one thread at a time. If the stream
 * fails, all of them fail with {@link StreamException}.
 *
 * <p>All streams share half of the node's memory for outgoing data. Each takes 512 KB, and up to 8 MB under load; a
 * quarter is reserved for new streams. Asynchronous writes may use another quarter together, beyond 512 KB per stream.
 */
public interface PeerStream extends AutoCloseable {

    /** The code with which a stream is reset whose handler failed. */
    int FAILED = 1;

    /** The node at the other end. */
    NodeId node();

    /** What the stream is for. */
    String tag();

    /** What the node that opened the stream added to the tag, such as the trace. */
    Map<String, String> context();

    /**
     * The bytes that the other application writes. Reading blocks until there are some. As with a socket,
     * {@link InputStream#available} counts those that have arrived and are unread. Closing it does nothing: close the
     * stream itself.
     */
    InputStream input();

    /**
     * Sends bytes to the other application, without buffering: to write single bytes, wrap it in a
     * {@link java.io.BufferedOutputStream}. Writing blocks while the other application does not read. Closing it ends
     * this direction, as {@link #finish} does.
     */
    OutputStream output();

    /**
     * The bytes that the other application writes, in read-only buffers, for one subscriber. It is called on threads of
     * the node that complete futures, and must not block for long.
     */
    Flow.Publisher<ByteBuffer> received();

    /**
     * Sends the buffers of a publisher, with backpressure from the other application, and then {@linkplain #finish
     * finishes}. If the publisher fails, the stream is reset.
     */
    Flow.Subscriber<ByteBuffer> sender();

    /**
     * Sends bytes. Cancelling the returned stage does not stop the write, which then still needs the content.
     *
     * @param content position to limit; must not be changed before the returned stage completes
     * @return completes when more may be written. If the application does not wait for that, the stream fails with
     *     {@link StreamFailure#OVERLOADED} after 4 MiB, or after 512 KiB if memory is short
     */
    CompletionStage<Void> write(ByteBuffer content);

    /**
     * Ends this direction after what was written. The other application reads the end of the stream; this one can
     * continue reading.
     *
     * @return completes when the other application has read everything
     */
    CompletionStage<Void> finish();

    /**
     * Ends the stream at once in both directions. What was written may not arrive.
     *
     * @param code for the other application, which gets it with {@link StreamFailure#RESET}
     */
    void reset(int code);

    /**
     * Ends the stream. Does not block. If this application has {@linkplain #finish finished} before, the other
     * application still reads what was written; if this application left something unread, the stream is reset when the
     * other has read everything, or has read nothing for 30 s. If this application has not finished, the stream is
     * reset at the other end with code 0, so that a part is not mistaken for the whole; but not if this application
     * wrote nothing and read everything. Does nothing after the stream has ended.
     */
    @Override
    void close();

    /** How many bytes this application has written; those of the last writes are counted a moment later. */
    long written();

    /** How many of them the other application is known to have read; known within about a second. */
    long confirmed();

    /** How many bytes of the other application have arrived at this node. */
    long arrived();
}
