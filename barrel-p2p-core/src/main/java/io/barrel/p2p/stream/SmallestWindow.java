package io.barrel.p2p.stream;

/**
 * Searches for the smallest window with which a saturated stream keeps its throughput: the rest would only queue on
 * the path. It halves the window while that costs little throughput, and periodically probes twice as much, because
 * the path may have become faster. All times are in microseconds.
 */
final class SmallestWindow {

    /** The min window: a dozen packets. */
    private static final int LEAST = 16 << 10;

    /** The min duration of a throughput sample, and its min number of round trips. */
    private static final long LEAST_TIME = 50_000;

    private static final int ROUND_TRIPS = 4;

    /** Bytes that wait for less than this are not worth a search: threads often take longer. */
    private static final long SHORT = 2_000;

    /** How long it takes until a larger window is tried. */
    private static final long HOLDS = 5_000_000;

    /** Speeds that differ by less count as the same. */
    private static final double SAME = 0.1;

    /** How many samples must agree before the search begins: the throughput of a new stream still grows. */
    private static final int CALM = 3;

    private State state = State.WHOLE;
    private int calm;
    private int halvings;
    private double best;
    private long foundAt;

    private long begunAt;
    private long arrivedBefore;

    /** How far the search is. */
    private enum State {
        /** All of the window is in use. */
        WHOLE,
        /** Half of what was in use before is tried. */
        SMALLER,
        /** Less would be slower, or would not be worth it. */
        FOUND,
        /** Twice as much is tried. */
        LARGER
    }

    /** Whether all of the window may be in flight. */
    boolean isWhole() {
        return halvings == 0;
    }

    /** The part of a window that may be in flight. */
    int of(int window) {
        return Math.max(Math.min(window, LEAST), window >> halvings);
    }

    /** Measures from now on, because the path was not the limit until now. */
    void begin(long arrived, long now) {
        begunAt = now;
        arrivedBefore = arrived;
    }

    /**
     * Bytes have arrived, and since {@link #begin} the path was the limit.
     *
     * @param arrived how many in all
     * @param window the whole window
     * @param roundTrip the shortest one
     */
    void arrived(long arrived, int window, long roundTrip, long now) {
        long time = now - begunAt;
        if (time >= Math.max(LEAST_TIME, ROUND_TRIPS * roundTrip)) {
            double speed = (arrived - arrivedBefore) / (double) time;
            begin(arrived, now);
            state = next(speed, of(window) > LEAST && of(window) > SHORT * speed, now);
        }
    }

    private State next(double speed, boolean worthIt, long now) {
        boolean slower = speed < (1 - SAME) * best;
        boolean faster = speed > (1 + SAME) * best;
        return switch (state) {
            case WHOLE -> {
                calm = slower || faster ? 0 : calm + 1;
                best = speed;
                yield worthIt && calm >= CALM ? smaller() : State.WHOLE;
            }
            case SMALLER -> {
                if (slower) {
                    halvings--;
                }
                yield !slower && worthIt ? smaller() : found(now);
            }
            case FOUND -> {
                if (speed < (1 - 2 * SAME) * best) {
                    halvings = 0;
                    yield whole();
                }
                if (now - foundAt < HOLDS) {
                    yield State.FOUND;
                }
                best = speed;
                yield halvings == 0 ? whole() : larger();
            }
            case LARGER -> {
                if (faster) {
                    best = speed;
                    yield halvings == 0 ? whole() : larger();
                }
                halvings++;
                yield found(now);
            }
        };
    }

    private State whole() {
        calm = 0;
        return State.WHOLE;
    }

    private State smaller() {
        halvings++;
        return State.SMALLER;
    }

    private State larger() {
        halvings--;
        return State.LARGER;
    }

    private State found(long now) {
        foundAt = now;
        return State.FOUND;
    }
}
