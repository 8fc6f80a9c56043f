package io.barrel.p2p.memory;

import java.util.concurrent.atomic.AtomicLong;

/** A limit on the bytes of one kind of content. What is reserved must be released. Any thread; never blocks. */
public final class Budget {

    /** One of several that share a budget may have this many times what it leaves to the others. */
    private static final int TIMES_THE_REST = 7;

    private final long most;
    private final String full;
    private final AtomicLong used = new AtomicLong();

    /**
     * A budget of which nothing is reserved.
     *
     * @param most its size, in bytes
     * @param full says that it is exhausted, and what to do, as part of a sentence
     */
    public Budget(long most, String full) {
        this.most = most;
        this.full = full;
    }

    /** Reserves that many bytes, if they are available. */
    public boolean take(long bytes) {
        return take(bytes, 0);
    }

    /** Reserves that many bytes, if the given headroom remains available. */
    public boolean take(long bytes, long rest) {
        for (long before = used.get(); before + bytes <= most - rest; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /** Reserves bytes for what cannot be refused, even if the budget is exhausted. */
    public void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** Releases reserved bytes. */
    public void giveBack(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Whether one user of the budget may hold that many bytes and still leave a share to the others. */
    public boolean mayHold(long bytes) {
        return bytes <= TIMES_THE_REST * (most - used.get());
    }

    /** Its size, in bytes. */
    public long most() {
        return most;
    }

    /** How many bytes are reserved. */
    public long used() {
        return used.get();
    }

    /** Says that it is exhausted, and what to do, as part of a sentence. */
    public String full() {
        return full;
    }
}
