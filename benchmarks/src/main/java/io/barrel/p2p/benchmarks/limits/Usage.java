package io.barrel.p2p.benchmarks.limits;

import java.util.Arrays;

/**
 * The CPU time that one or more nodes have used, in nanoseconds.
 *
 * @param loop that of their loops
 * @param process that of their processes
 * @param stall the longest stretch for which one loop computed
 */
record Usage(long loop, long process, long stall) {

    static final Usage NONE = new Usage(0, 0, 0);

    static Usage parse(String text) {
        long[] values =
                Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
        return new Usage(values[0], values[1], values[2]);
    }

    String text() {
        return loop + " " + process + " " + stall;
    }

    Usage plus(Usage other) {
        return new Usage(loop + other.loop, process + other.process, Math.max(stall, other.stall));
    }

    /** What was used after an earlier reading of the same node. */
    Usage since(Usage earlier) {
        return new Usage(loop - earlier.loop, process - earlier.process, stall);
    }
}
