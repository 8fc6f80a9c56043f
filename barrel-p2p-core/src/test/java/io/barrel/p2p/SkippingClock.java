package io.barrel.p2p;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A wall clock that starts at a given time, runs in real time, and can skip ahead. Read by any thread, set by one. */
final class SkippingClock extends Clock {

    private volatile Duration offset;

    SkippingClock(Instant start) {
        offset = Duration.between(Instant.now(), start);
    }

    void skip(Duration time) {
        Duration before = offset;
        offset = before.plus(time);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(offset);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("only UTC");
    }
}
