package io.barrel.p2p.lock;

import io.barrel.p2p.claim.Fence;

/**
 * A lock that this node has acquired from {@link DistributedLocks}. Any thread may use and close it. No method blocks.
 *
 * @since 0.1.0+10
 */
public interface DistributedLock extends AutoCloseable {

    /** The key. */
    String key();

    /** The fencing token. It exceeds those of all earlier grants of this key. */
    Fence fence();

    /** Whether the lock is neither closed nor lost. A lost lock stays lost. */
    boolean isHeld();

    /**
     * Checks that the lock {@linkplain #isHeld is held}.
     *
     * @throws LockLostException if it is not
     */
    default void requireHeld() {
        if (!isHeld()) {
            throw new LockLostException(key());
        }
    }

    /**
     * Releases the lock. Does nothing if it is closed already.
     *
     * @throws LockLostException if the lock was lost before, so that another caller may have held it meanwhile
     */
    @Override
    void close();
}
