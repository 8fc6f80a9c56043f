package io.barrel.p2p.benchmarks;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What this process holds besides its heap.
 *
 * @param descriptors open files and sockets; 0 on Windows, which does not tell
 * @param direct bytes of direct buffers, the JDK's and Netty's
 * @param threads how many run or wait
 */
public record Holdings(long descriptors, long direct, int threads) {

    private static final double MEGABYTE = 1e6;

    /** Measures after a full collection. */
    public static Holdings now() {
        System.gc();
        long buffers = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return new Holdings(
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        ? system.getOpenFileDescriptorCount()
                        : 0,
                buffers + Math.max(0, PlatformDependent.usedDirectMemory()),
                ManagementFactory.getThreadMXBean().getThreadCount());
    }

    /** What is held as soon as nothing of it is more than before, or at timeout: idle threads and links end late. */
    static Holdings after(Holdings before, Duration atMost) {
        long end = System.nanoTime() + atMost.toNanos();
        Holdings now = now();
        while (now.exceeds(before) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            now = now();
        }
        return now;
    }

    private boolean exceeds(Holdings other) {
        return descriptors > other.descriptors || direct > other.direct || threads > other.threads;
    }

    /** The cells of a table. */
    public String cells() {
        return descriptors + " | " + Math.round(direct / MEGABYTE) + " | " + threads;
    }
}
