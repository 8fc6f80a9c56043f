package io.barrel.p2p.benchmarks;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** The receiver of either side: counts messages, echoes each request, and answers an empty one with the counts. */
public final class Tally {

    private final AtomicLong messages = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    /**
     * The counts.
     *
     * @param messages number of messages
     * @param bytes total size of their payloads
     */
    public record Counts(long messages, long bytes) {

        /** The counts that {@link Tally#answer} has put into a reply. */
        public static Counts of(ByteBuffer answer) {
            return new Counts(answer.getLong(0), answer.getLong(Long.BYTES));
        }

        /** What came after the counts before. */
        public Counts since(Counts before) {
            return new Counts(messages - before.messages, bytes - before.bytes);
        }
    }

    /** Counts a message without a reply. */
    public void count(ByteBuffer message) {
        messages.incrementAndGet();
        bytes.addAndGet(message.remaining());
    }

    /** The reply to a request. */
    public ByteBuffer answer(ByteBuffer request) {
        if (request.remaining() == Allocations.QUESTION) {
            return ByteBuffer.allocate(Long.BYTES).putLong(0, Allocations.ofThisProcess());
        }
        return request.hasRemaining()
                ? request
                : ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(messages.get())
                        .putLong(bytes.get())
                        .flip();
    }
}
