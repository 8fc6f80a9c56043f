package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.RosterConfig;

/**
 * How long a suspicion stays open: the more accusers, the shorter, as in Dadgar, Phillips and Currey, "Lifeguard", DSN
 * 2018, section IV-B: {@code max(min, max - (max - min) * log(accusers) / log(3))}.
 */
final class SuspicionTimeouts {

    /** With this many accusers or more it is as short as possible. */
    static final int MAX_CONFIRMATIONS = 3;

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

    long minMillis() {
        return minMillis;
    }
}
