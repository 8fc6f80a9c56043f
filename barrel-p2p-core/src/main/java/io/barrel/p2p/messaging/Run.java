package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.Bounds;
import io.barrel.p2p.wire.Headers;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a batch: small one-way messages to one address that share one sequence number, one acknowledgement
 * and one dispatch to the handler, which gets them in order. Each is preceded by its length in two bytes.
 */
public final class Run {

    /** Max messages of a batch. */
    public static final int MOST = 128;

    static final int PREFIX = 2;

    private Run() {}

    /** Whether another message fits into a batch. */
    public static boolean fits(int messages, int bytes) {
        return messages <= MOST && counted(messages, bytes) <= Outgoing.FULL;
    }

    private static int counted(int messages, int bytes) {
        return messages * Outgoing.OVERHEAD + bytes;
    }

    /**
     * What a payload counts for the window and the queue, in bytes.
     *
     * @param messages more than 1 if it is a batch
     */
    static int counted(int messages, ByteBuffer payload) {
        return counted(messages, payload.remaining() - (messages > 1 ? messages * PREFIX : 0));
    }

    /**
     * Counts the messages of a received batch: at least two.
     *
     * @throws MalformedInputException if it is not one
     */
    static int count(ByteBuffer run) {
        ByteBuffer rest = run.duplicate();
        int messages = 0;
        do {
            Bounds.atMost("messages in a frame", ++messages, MOST);
            Headers.take(rest, "a message among several", Outgoing.FULL);
        } while (rest.hasRemaining());
        if (messages < 2) {
            throw new MalformedInputException("a run of one message");
        }
        Bounds.atMost("bytes of messages in a frame", counted(messages, run), Outgoing.FULL);
        return messages;
    }

    /** Reads the next payload; null if there is none. It is a copy, so that keeping it does not retain the batch. */
    public static @Nullable ByteBuffer next(ByteBuffer run) {
        if (!run.hasRemaining()) {
            return null;
        }
        int length = Short.toUnsignedInt(run.getShort());
        int from = run.position();
        // First, so that only this one is lost if there is no memory for it.
        run.position(from + length);
        byte[] content = new byte[length];
        run.get(from, content);
        return ByteBuffer.wrap(content).asReadOnlyBuffer();
    }
}
