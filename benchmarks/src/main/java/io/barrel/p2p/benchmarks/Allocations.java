package io.barrel.p2p.benchmarks;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** What each of the two processes allocates on its heap for a message of {@link OneWay}, with the benchmark's own. */
final class Allocations implements Workload {

    /** A request of this length asks a {@link Tally} what its process has allocated. */
    static final int QUESTION = 1;

    private final int size;

    Allocations(int size) {
        this.size = size;
    }

    /** What the threads of this process that are alive have allocated, in bytes. */
    static long ofThisProcess() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return LongStream.of(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                .filter(bytes -> bytes > 0)
                .sum();
    }

    private static long ofOtherProcess(Side side) throws InterruptedException {
        return Side.get(side.request(ByteBuffer.allocate(QUESTION))).getLong(0);
    }

    @Override
    public List<Figure> figures() {
        String what = "Allocated for a message of " + size + " B, ";
        return List.of(new Figure(what + "sender", "B"), new Figure(what + "receiver", "B"));
    }

    @Override
    public double[] run(Side side, Duration time) throws InterruptedException {
        Tally.Counts before = side.counts();
        long there = ofOtherProcess(side);
        long here = ofThisProcess();
        new OneWay("One way", size).run(side, time);
        double messages = (double) side.counts().since(before).messages();
        return new double[] {(ofThisProcess() - here) / messages, (ofOtherProcess(side) - there) / messages};
    }
}
