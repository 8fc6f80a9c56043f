package io.barrel.p2p.internal.io.link;

import java.util.function.LongSupplier;

/**
 * Detects a dead peer from the count of received packets. It counts silent ticks, not time: if this process was
 * paused, the peer's responses are still unread in the socket, and the elapsed time proves nothing. Confined to the
 * loop.
 */
public final class IdleDetector {

    /** The ticks are a quarter of the idle timeout apart. */
    public static final int TICKS_PER_TIMEOUT = 4;

    private final long tickMillis;
    private final LongSupplier minIdleMillis;
    private long lastTick;
    private long lastReceived;
    private int silentTicks;
    private boolean late;

    /** Whether a pause has prolonged the current silence. */
    private boolean prolonged;

    /**
     * Starts now.
     *
     * @param idleTimeoutMillis silence after which the peer is lost
     * @param minIdleMillis as {@link TransportListener#minIdleMillis}
     * @param now monotonic milliseconds
     * @param received packets received so far
     */
    public IdleDetector(long idleTimeoutMillis, LongSupplier minIdleMillis, long now, long received) {
        this.minIdleMillis = minIdleMillis;
        tickMillis = Math.max(1, idleTimeoutMillis / TICKS_PER_TIMEOUT);
        lastTick = now;
        lastReceived = received;
    }

    /** Milliseconds until the next tick. */
    public long tickMillis() {
        return tickMillis;
    }

    /** Whether nothing came from the peer between the last two ticks, or this process was silent in a pause. */
    public boolean isSilent() {
        return silentTicks > 0 || late;
    }

    /**
     * To be called at each tick. If {@link #isSilent} then, a keep-alive must be sent.
     *
     * @param now monotonic milliseconds
     * @param received packets received so far
     * @return whether the peer is lost: nothing came for an idle timeout, although keep-alives were sent
     */
    public boolean tick(long now, long received) {
        late = now - lastTick > 2 * tickMillis;
        lastTick = now;
        if (received != lastReceived) {
            lastReceived = received;
            silentTicks = 0;
            prolonged = false;
            return false;
        }
        if (late && !prolonged) {
            // This process was paused: wait until two more keep-alives go unanswered. Only once, or a process that
            // keeps pausing would never notice a dead link.
            prolonged = true;
            silentTicks = Math.min(silentTicks, TICKS_PER_TIMEOUT - 2);
            return false;
        }
        return ++silentTicks >= TICKS_PER_TIMEOUT && silentTicks * tickMillis >= minIdleMillis.getAsLong();
    }
}
