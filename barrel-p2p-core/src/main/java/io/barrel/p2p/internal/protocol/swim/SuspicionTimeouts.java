package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.RosterConfig;
import java.util.concurrent.TimeUnit;

/**
 * How long a suspicion stays open: the more accusers, the shorter, as in Dadgar, Phillips and Currey, "Lifeguard", DSN
 * 2018, section IV-B: {@code max(min, max - (max - min) * log(accusers) / log(3))}.
 */
final class SuspicionTimeouts {

    /** With this many accusers or more, a suspicion is as short as possible. */
    static final int MAX_CONFIRMATIONS = 3;

    /** So many accusers must find a member's port closed: a firewall between two nodes makes only one find that. */
    static final int CLOSED_PORT_ACCUSERS = 2;

    /** The shortest suspicion of a member whose port is closed, in milliseconds. */
    static final long MIN_CLOSED_PORT_MILLIS = 200;

    /** The accusation and its refutation both pass several nodes. */
    private static final int CLOSED_PORT_ROUND_TRIPS = 8;

    private final long maxMillis;
    private final long minMillis;

    SuspicionTimeouts(RosterConfig config) {
        this.maxMillis = config.suspicionTimeout().toMillis();
        this.minMillis = config.suspicionMin().toMillis();
    }

    /** The time in milliseconds with that many accusers, at least one. */
    long of(int accusers) {
        double shorter = (maxMillis - minMillis) * Math.log(Math.max(1, accusers)) / Math.log(MAX_CONFIRMATIONS);
        return Math.max(minMillis, maxMillis - Math.round(shorter));
    }

    /** The time in milliseconds if the member's port is closed, and the slowest neighbour has that round-trip time. */
    long ofClosedPort(long rttNanos) {
        long roundTrips = TimeUnit.NANOSECONDS.toMillis(CLOSED_PORT_ROUND_TRIPS * rttNanos);
        return Math.min(minMillis, Math.max(MIN_CLOSED_PORT_MILLIS, roundTrips));
    }

    long minMillis() {
        return minMillis;
    }
}
