package io.barrel.p2p.test.udp;

import java.util.concurrent.atomic.LongAdder;

/** The datagram counters of one direction. Written by the proxy's thread, read by any. */
final class DirectionCounters {

    final LongAdder received = new LongAdder();
    final LongAdder forwarded = new LongAdder();
    final LongAdder lost = new LongAdder();
    final LongAdder blocked = new LongAdder();
    final LongAdder duplicated = new LongAdder();
    final LongAdder reordered = new LongAdder();
    final LongAdder dropped = new LongAdder();

    ProxyCounts counts() {
        return new ProxyCounts(
                received.sum(),
                forwarded.sum(),
                lost.sum(),
                blocked.sum(),
                duplicated.sum(),
                reordered.sum(),
                dropped.sum());
    }
}
