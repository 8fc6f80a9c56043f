package io.barrel.p2p.benchmarks.sizes;

/**
 * What nodes have used.
 *
 * @param cpuSeconds the CPU time of their processes
 * @param handshakes how many handshakes they have accepted
 */
record Usage(double cpuSeconds, double handshakes) {

    static final Usage NONE = new Usage(0, 0);

    Usage plus(Usage other) {
        return new Usage(cpuSeconds + other.cpuSeconds, handshakes + other.handshakes);
    }

    Usage minus(Usage other) {
        return plus(other.times(-1));
    }

    Usage times(double factor) {
        return new Usage(cpuSeconds * factor, handshakes * factor);
    }
}
