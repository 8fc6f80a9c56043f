package io.barrel.p2p.internal.base.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit on the bytes of one kind of content. What is reserved must be released. Any thread may call it; its counters
 * are atomic, so it never blocks.
 */
public final class MemoryBudget {

    /** One user of a shared budget may hold at most this multiple of the bytes that are still free. */
    private static final int MAX_SHARE_FACTOR = 7;

    private final long max;
    private final String exhaustedMessage;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong lent = new AtomicLong();

    /**
     * A budget of which nothing is reserved.
     *
     * @param max its size, in bytes
     * @param exhaustedMessage says that it is exhausted, and what to do, as part of a sentence
     */
    public MemoryBudget(long max, String exhaustedMessage) {
        this.max = max;
        this.exhaustedMessage = exhaustedMessage;
    }

    /** Reserves that many bytes, if they are available. */
    public boolean tryReserve(long bytes) {
        return tryReserve(bytes, 0);
    }

    /** Reserves that many bytes, if the given headroom remains available. */
    public boolean tryReserve(long bytes, long headroom) {
        for (long before = used.get(); before + bytes <= max - headroom; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /** Reserves bytes for what cannot be refused, even if the budget is exhausted. */
    public void forceReserve(long bytes) {
        used.addAndGet(bytes);
    }

    /** Releases reserved bytes. */
    public void release(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Counts bytes that are used only while nobody reserves them; negative when they are given back. */
    public void lend(long bytes) {
        lent.addAndGet(bytes);
    }

    /** How many bytes are lent. They hinder no reservation. */
    public long lent() {
        return lent.get();
    }

    /** Whether one user of the budget may hold that many bytes and still leave a share to the others. */
    public boolean isFairShare(long bytes) {
        return bytes <= MAX_SHARE_FACTOR * (max - used.get());
    }

    /** Its size, in bytes. */
    public long max() {
        return max;
    }

    /** How many bytes are reserved. */
    public long used() {
        return used.get();
    }

    /** Says that it is exhausted, and what to do, as part of a sentence. */
    public String exhaustedMessage() {
        return exhaustedMessage;
    }
}
