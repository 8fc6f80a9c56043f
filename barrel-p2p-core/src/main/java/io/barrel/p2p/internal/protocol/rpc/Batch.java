package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.FrameHeaders;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a batch: small one-way messages to one address that share one sequence number, one acknowledgement
 * and one dispatch to the handler, which gets them in order. Each is preceded by its length in two bytes.
 */
public final class Batch {

    /** Max messages of a batch. */
    public static final int MAX_MESSAGES = 128;

    static final int PREFIX = 2;

    private Batch() {}

    /** Whether another message fits into a batch. */
    public static boolean fits(int messages, int bytes) {
        return messages <= MAX_MESSAGES && windowBytes(messages, bytes) <= SendWindow.MAX_BATCH_BYTES;
    }

    private static int windowBytes(int messages, int bytes) {
        return messages * SendWindow.OVERHEAD_BYTES + bytes;
    }

    /**
     * What a payload counts for the window and the queue, in bytes.
     *
     * @param messages more than 1 if it is a batch
     */
    static int windowBytes(int messages, ByteBuffer payload) {
        return windowBytes(messages, payload.remaining() - (messages > 1 ? messages * PREFIX : 0));
    }

    /**
     * Counts the messages of a received batch: at least two.
     *
     * @throws MalformedInputException if it is not one
     */
    static int count(ByteBuffer batch) {
        ByteBuffer rest = batch.duplicate();
        int messages = 0;
        do {
            Bounds.atMost("messages in a frame", ++messages, MAX_MESSAGES);
            FrameHeaders.read(rest, "a message among several", SendWindow.MAX_BATCH_BYTES);
        } while (rest.hasRemaining());
        if (messages < 2) {
            throw new MalformedInputException("a run of one message");
        }
        Bounds.atMost("bytes of messages in a frame", windowBytes(messages, batch), SendWindow.MAX_BATCH_BYTES);
        return messages;
    }

    /** Reads the next payload; null if there is none. It is a copy, so that keeping it does not retain the batch. */
    public static @Nullable ByteBuffer next(ByteBuffer batch) {
        if (!batch.hasRemaining()) {
            return null;
        }
        int length = Short.toUnsignedInt(batch.getShort());
        int from = batch.position();
        // Advance first, so that only this message is lost if there is no memory to copy it.
        batch.position(from + length);
        byte[] content = new byte[length];
        batch.get(from, content);
        return ByteBuffer.wrap(content).asReadOnlyBuffer();
    }
}
