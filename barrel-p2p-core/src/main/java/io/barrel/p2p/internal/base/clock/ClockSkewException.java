package io.barrel.p2p.internal.base.clock;

/** A timestamp is too far ahead of this node's wall clock to be observed; either clock is wrong. */
public final class ClockSkewException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ClockSkewException(long timestamp, long aheadMillis, long maxSkewMillis) {
        super(
                timestamp < 0
                        ? "not a timestamp: " + timestamp
                        : "timestamp " + timestamp + " is " + aheadMillis
                                + " ms ahead of this node's clock, more than the " + maxSkewMillis
                                + " ms of max-clock-skew: check both clocks");
    }
}
