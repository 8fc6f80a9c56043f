package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Spins briefly before a thread blocks, as long as that pays. A spin that succeeds earns the time of the wake-up that it
 * saves; one that fails costs all the time it took. That includes the time slice of a thread that it yielded to, so
 * spinning ends where cores are busy. Any thread; one spins at a time.
 *
 * <p>A QUIC acknowledgement is delayed only during a spin. Delaying it with a timer halves the datagrams too, but does
 * not shorten a request.
 */
public final class SpinWait {

    /** The longest spin. Linux polls as long before it halts a virtual processor ({@code guest_halt_poll_ns}). */
    public static final long MAX_NANOS = 200_000;

    /** What it takes to park a thread and wake it, measured in a virtual machine. */
    private static final long WAKE_UP_NANOS = 20_000;

    /** What a wait without a spin earns, so that spinning is tried again. */
    private static final long RETRY_NANOS = 1_000;

    /** The bounds of the balance, so that it follows a change of load. One lost time slice does not use up the credit. */
    private static final long MAX_CREDIT_NANOS = 10_000_000;

    private static final long MAX_DEBT_NANOS = 2_000_000;

    /** Waits this far apart are those of a node at rest. */
    private static final long REST_NANOS = 10_000_000;

    private static final boolean ALLOWED = Runtime.getRuntime().availableProcessors() > 1 && CpuQuota.isAbsent();

    private final long maxNanos;
    private final boolean allowed;
    private final LongSupplier nanos;

    /** Guards the fields below. */
    private final AtomicBoolean inUse = new AtomicBoolean();

    private long balanceNanos;
    private long lastWaitNanos;

    /** Spins for at most that many nanoseconds at a time; never on one core, or if there may be a CPU quota. */
    public SpinWait(long maxNanos) {
        this(maxNanos, ALLOWED, System::nanoTime);
    }

    SpinWait(long maxNanos, boolean allowed, LongSupplier nanos) {
        this.maxNanos = maxNanos;
        this.allowed = allowed;
        this.nanos = nanos;
        this.balanceNanos = -maxNanos;
        this.lastWaitNanos = nanos.getAsLong();
    }

    /** Spins until the condition holds. False if it did not in time, or was not checked: the caller must then block as usual. */
    public boolean until(BooleanSupplier condition) {
        if (!allowed || !inUse.compareAndSet(false, true)) {
            return false;
        }
        try {
            long start = nanos.getAsLong();
            if (start - lastWaitNanos >= REST_NANOS) {
                balanceNanos = Math.min(balanceNanos, -maxNanos);
            }
            lastWaitNanos = start;
            if (balanceNanos <= 0) {
                balanceNanos += RETRY_NANOS;
                return false;
            }
            return condition.getAsBoolean() || spin(condition, start);
        } finally {
            inUse.set(false);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // nothing but speed depends on the scheduler
    private boolean spin(BooleanSupplier condition, long start) {
        boolean holds;
        long spun;
        do {
            // The thread that this one waits for may need this core.
            Thread.yield();
            holds = condition.getAsBoolean();
            spun = nanos.getAsLong() - start;
        } while (!holds && spun < maxNanos);
        long balance = balanceNanos + (spun < maxNanos ? WAKE_UP_NANOS : -spun);
        balanceNanos = Math.max(-MAX_DEBT_NANOS, Math.min(MAX_CREDIT_NANOS, balance));
        return holds;
    }
}
