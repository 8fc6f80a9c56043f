package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The round-trip times of the neighbours, and how much of them is queueing: what they take beyond the least time of
 * their link (docs/contributing/protocol.md, section 8.9). The QUIC codecs report only a smoothed time, which includes
 * the pauses of both ends. Times are milliseconds. On the loop.
 */
final class RoundTrips {

    /** By how much a least time may rise in a second, so that it follows a route that has become longer. */
    private static final double RISE_MILLIS = 50;

    /** Queueing is averaged over about this time, because one pause of this node delays the responses of all links. */
    private static final double AVERAGE_MILLIS = 1_000;

    private final Collection<NodeId> peers;
    private final ToLongFunction<NodeId> rttNanos;
    private Map<NodeId, Double> leastMillis = Map.of();

    /** The greatest of the least times. A new link starts from it, because its own first round trips may queue. */
    private double farthestMillis;

    private double medianMillis;
    private double queueingMillis;

    /**
     * Creates a record without measurements.
     *
     * @param peers a live view of the neighbours
     * @param rttNanos as {@link RosterLinks#rttNanos}
     */
    RoundTrips(Collection<NodeId> peers, ToLongFunction<NodeId> rttNanos) {
        this.peers = peers;
        this.rttNanos = rttNanos;
    }

    /**
     * Reads the round-trip times.
     *
     * @param elapsedMillis the time since the last call
     * @param mayRise whether this node has CPU time to spare. Otherwise a lasting queue would pass for distance
     */
    void measure(long elapsedMillis, boolean mayRise) {
        double rise = mayRise ? RISE_MILLIS * elapsedMillis / 1e3 : 0;
        Map<NodeId, Double> leastNow = new HashMap<>();
        List<Double> rtts = new ArrayList<>();
        List<Double> excesses = new ArrayList<>();
        for (NodeId peer : peers) {
            double rtt = rttNanos.applyAsLong(peer) / 1e6;
            if (rtt > 0) {
                double least = Math.min(rtt, leastMillis.getOrDefault(peer, farthestMillis) + rise);
                leastNow.put(peer, least);
                rtts.add(rtt);
                excesses.add(rtt - least);
            }
        }
        leastMillis = leastNow;
        farthestMillis = leastNow.isEmpty() ? farthestMillis : Collections.max(leastNow.values());
        medianMillis = median(rtts);
        queueingMillis += (median(excesses) - queueingMillis) * (1 - StrictMath.exp(-elapsedMillis / AVERAGE_MILLIS));
    }

    /** The median round-trip time at the last measurement; 0 if there was no link. */
    double medianMillis() {
        return medianMillis;
    }

    /** The recent average of the median time by which round trips exceed the least time of their link. */
    double queueingMillis() {
        return queueingMillis;
    }

    private static double median(List<Double> values) {
        Collections.sort(values);
        return values.isEmpty() ? 0 : values.get(values.size() / 2);
    }
}
