package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/**
 * The memory usage of this process.
 *
 * @param heap bytes that are in use after a collection
 * @param direct bytes of direct buffers, the JDK's and Netty's
 */
record MemoryUsage(long heap, long direct) {

    static MemoryUsage now() {
        System.gc();
        long buffers = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
        return new MemoryUsage(
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
                buffers + Math.max(0, PlatformDependent.usedDirectMemory()));
    }

    MemoryUsage assertNoMoreThan(MemoryUsage before, long growth) {
        assertThat(heap).as("heap, before %d", before.heap).isLessThan(before.heap + growth);
        assertThat(direct).as("direct memory, before %d", before.direct).isLessThan(before.direct + growth);
        return this;
    }
}
