package io.barrel.p2p.internal.protocol.stream;

/**
 * The flow-control credit of a stream: how many bytes may be in flight to this node. Bytes beyond the bandwidth-delay
 * product queue on the path and delay messages. So the credit is what arrives in twice the min round-trip time, plus
 * half a millisecond for the threads of both nodes. All times are in microseconds.
 */
final class ReceiveCredit {

    private static final long SCHEDULING_MICROS = 500;

    /** The min duration of a throughput sample. */
    private static final long PERIOD_MICROS = 10_000;

    /** After so many periods without a byte, everything is measured again: the path may be another one. */
    private static final int IDLE_PERIODS = 4;

    private static final long UNKNOWN = 1L << 50;

    private WindowSearch search = new WindowSearch();
    private final int min;
    private final int max;
    private int bytes;

    /** The min time from a window update to the first byte that the peer sent because of it. */
    private long minRtt = UNKNOWN;

    private boolean samplingRtt;
    private long grantedAt;
    private long limitBeforeGrant;

    private long startedAt;
    private long arrivedBefore;

    /** Whether the peer could have sent more in this period. */
    private boolean limited;

    /**
     * Whether an application was the limit in this period: that of the peer had written nothing more, or that of this
     * one had not read.
     */
    private boolean applicationLimited;

    private long lastAt;
    private boolean moreBefore;

    ReceiveCredit(int min, int max) {
        this.min = min;
        this.max = max;
        this.bytes = min;
    }

    int bytes() {
        return search.of(bytes);
    }

    /**
     * The peer is granted more credit.
     *
     * @param before how many bytes it was allowed to send in all until now
     * @param arrived how many have arrived
     */
    void onGranted(long before, long arrived, long now) {
        if (samplingRtt) {
            return;
        }
        samplingRtt = true;
        grantedAt = now;
        limitBeforeGrant = before;
        if (minRtt == UNKNOWN) {
            begin(arrived, now);
        }
    }

    private void begin(long arrived, long now) {
        startedAt = now;
        arrivedBefore = arrived;
        limited = false;
        applicationLimited = false;
    }

    /**
     * Bytes have arrived.
     *
     * @param arrived how many in all
     * @param more whether the peer has more, and may not send it yet
     * @param waits whether that is because the application has not read enough
     */
    void onArrived(long arrived, boolean more, boolean waits, long now) {
        long time = now - startedAt;
        if (minRtt < UNKNOWN && time > IDLE_PERIODS * Math.max(PERIOD_MICROS, minRtt)) {
            bytes = min;
            minRtt = UNKNOWN;
            samplingRtt = false;
            search = new WindowSearch();
            return;
        }
        if (samplingRtt && arrived > limitBeforeGrant) {
            samplingRtt = false;
            minRtt = Math.min(minRtt, now - grantedAt);
        }
        limited |= more;
        applicationLimited |= waits || (!moreBefore && now - lastAt > PERIOD_MICROS + minRtt);
        lastAt = now;
        moreBefore = more;
        if (time >= Math.max(PERIOD_MICROS, minRtt)) {
            if (limited && search.isWhole()) {
                long bandwidthDelayProduct = (arrived - arrivedBefore) * (2 * minRtt + SCHEDULING_MICROS) / time;
                bytes = (int) Math.max(min, Math.min(max, bandwidthDelayProduct));
            }
            if (limited && !applicationLimited) {
                search.onArrived(arrived, bytes, minRtt, now);
            } else {
                search.begin(arrived, now);
            }
            begin(arrived, now);
        }
    }
}
