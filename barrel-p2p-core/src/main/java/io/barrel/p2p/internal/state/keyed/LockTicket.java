package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.lock.LockNotAcquiredException;
import java.nio.charset.StandardCharsets;

/** A request of this node for a lock, from its call to its release. The loop changes it; any thread reads its token. */
public abstract class LockTicket {

    final String key;
    final int seat;
    final long waitMillis;

    /** What it takes of a report, in bytes. */
    final int size;

    long id;
    long since;

    /** When its wait ends, and after that when the owner must have answered. */
    long deadline;

    boolean tries;

    private volatile long token;
    private volatile boolean isLost;

    /** A request that waits so many milliseconds for other holders. */
    protected LockTicket(String key, long waitMillis) {
        this.key = key;
        this.seat = KeyedMachine.seatOf(key);
        this.waitMillis = waitMillis;
        this.size = 40 + key.getBytes(StandardCharsets.UTF_8).length;
    }

    /** This node holds the lock. On the loop. */
    protected abstract void onGranted();

    /** This node will not get the lock. The cause is a part of a sentence. On the loop. */
    protected abstract void onRefused(LockNotAcquiredException.Reason reason, String cause);

    /** The key. */
    public final String key() {
        return key;
    }

    /** The term of the fencing token; 0 until the lock is granted. */
    public final long token() {
        return token;
    }

    final void grant(long granted) {
        token = granted;
        onGranted();
    }

    /** Whether another node may have held the lock since it was granted. */
    public final boolean isLost() {
        return isLost;
    }

    /** Marks the lock as lost for good. Any thread. */
    public final void lose() {
        isLost = true;
    }
}
