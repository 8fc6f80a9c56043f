package io.barrel.p2p.stream;

/**
 * The flow-control credit of a stream: how many bytes may be in flight to this node. Bytes beyond the bandwidth-delay
 * product queue on the path and delay messages. So the credit is what arrives in twice the min round-trip time, plus
 * half a millisecond for the threads of both nodes. All times are in microseconds.
 */
final class Allowance {

    private static final long FOR_THREADS = 500;

    /** The min duration of a throughput sample. */
    private static final long PERIOD = 10_000;

    /** After so many periods without a byte, everything is measured again: the path may be another one. */
    private static final int SILENCE = 4;

    private static final long UNKNOWN = 1L << 50;

    private SmallestWindow needed = new SmallestWindow();
    private final int least;
    private final int most;
    private int bytes;

    /** The min time from a window update to the first byte that the peer sent because of it. */
    private long shortest = UNKNOWN;

    private boolean timing;
    private long toldAt;
    private long toldBefore;

    private long begunAt;
    private long arrivedBefore;

    /** Whether the peer could have sent more in this period. */
    private boolean limited;

    /**
     * Whether an application was the limit in this period: that of the peer had written nothing more, or that of this
     * one had not read.
     */
    private boolean applicationsWaited;

    private long lastAt;
    private boolean moreBefore;

    Allowance(int least, int most) {
        this.least = least;
        this.most = most;
        this.bytes = least;
    }

    int bytes() {
        return needed.of(bytes);
    }

    /**
     * The peer is granted more credit.
     *
     * @param before how many bytes it was allowed to send in all until now
     * @param arrived how many have arrived
     */
    void told(long before, long arrived, long now) {
        if (timing) {
            return;
        }
        timing = true;
        toldAt = now;
        toldBefore = before;
        if (shortest == UNKNOWN) {
            begin(arrived, now);
        }
    }

    private void begin(long arrived, long now) {
        begunAt = now;
        arrivedBefore = arrived;
        limited = false;
        applicationsWaited = false;
    }

    /**
     * Bytes have arrived.
     *
     * @param arrived how many in all
     * @param more whether the peer has more, and may not send it yet
     * @param waits whether that is because the application has not read enough
     */
    void arrived(long arrived, boolean more, boolean waits, long now) {
        long time = now - begunAt;
        if (shortest < UNKNOWN && time > SILENCE * Math.max(PERIOD, shortest)) {
            bytes = least;
            shortest = UNKNOWN;
            timing = false;
            needed = new SmallestWindow();
            return;
        }
        if (timing && arrived > toldBefore) {
            timing = false;
            shortest = Math.min(shortest, now - toldAt);
        }
        limited |= more;
        applicationsWaited |= waits || (!moreBefore && now - lastAt > PERIOD + shortest);
        lastAt = now;
        moreBefore = more;
        if (time >= Math.max(PERIOD, shortest)) {
            if (limited && needed.isWhole()) {
                long held = (arrived - arrivedBefore) * (2 * shortest + FOR_THREADS) / time;
                bytes = (int) Math.max(least, Math.min(most, held));
            }
            if (limited && !applicationsWaited) {
                needed.arrived(arrived, bytes, shortest, now);
            } else {
                needed.begin(arrived, now);
            }
            begin(arrived, now);
        }
    }
}
