package io.barrel.p2p.internal.protocol.stream;

/**
 * Searches for the smallest window with which a saturated stream keeps its throughput: the rest would only queue on
 * the path. It halves the window while that costs little throughput, and periodically probes twice as much, because
 * the path may have become faster. All times are in microseconds.
 */
final class WindowSearch {

    /** The min window: a dozen packets. */
    private static final int MIN_WINDOW = 16 << 10;

    /** The min duration of a throughput sample, and its min number of round trips. */
    private static final long MIN_SAMPLE_MICROS = 50_000;

    private static final int ROUND_TRIPS = 4;

    /** Bytes that wait for less than this are not worth a search: threads often take longer. */
    private static final long MIN_QUEUE_DELAY_MICROS = 2_000;

    /** How long it takes until a larger window is tried. */
    private static final long REPROBE_MICROS = 5_000_000;

    /** Speeds that differ by less count as the same. */
    private static final double TOLERANCE = 0.1;

    /** How many samples must agree before the search begins: the throughput of a new stream still grows. */
    private static final int STABLE_SAMPLES = 3;

    private State state = State.WHOLE;
    private int stableSamples;
    private int halvings;
    private double best;
    private long foundAt;

    private long startedAt;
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
        return Math.max(Math.min(window, MIN_WINDOW), window >> halvings);
    }

    /** Measures from now on, because the path was not the limit until now. */
    void begin(long arrived, long now) {
        startedAt = now;
        arrivedBefore = arrived;
    }

    /**
     * Bytes have arrived, and since {@link #begin} the path was the limit.
     *
     * @param arrived how many in all
     * @param window the whole window
     * @param roundTrip the shortest one
     */
    void onArrived(long arrived, int window, long roundTrip, long now) {
        long time = now - startedAt;
        if (time >= Math.max(MIN_SAMPLE_MICROS, ROUND_TRIPS * roundTrip)) {
            double throughput = (arrived - arrivedBefore) / (double) time;
            begin(arrived, now);
            state = next(throughput, of(window) > MIN_WINDOW && of(window) > MIN_QUEUE_DELAY_MICROS * throughput, now);
        }
    }

    private State next(double throughput, boolean worthIt, long now) {
        boolean slower = throughput < (1 - TOLERANCE) * best;
        boolean faster = throughput > (1 + TOLERANCE) * best;
        return switch (state) {
            case WHOLE -> {
                stableSamples = slower || faster ? 0 : stableSamples + 1;
                best = throughput;
                yield worthIt && stableSamples >= STABLE_SAMPLES ? smaller() : State.WHOLE;
            }
            case SMALLER -> {
                if (slower) {
                    halvings--;
                }
                yield !slower && worthIt ? smaller() : found(now);
            }
            case FOUND -> {
                if (throughput < (1 - 2 * TOLERANCE) * best) {
                    halvings = 0;
                    yield whole();
                }
                if (now - foundAt < REPROBE_MICROS) {
                    yield State.FOUND;
                }
                best = throughput;
                yield halvings == 0 ? whole() : larger();
            }
            case LARGER -> {
                if (faster) {
                    best = throughput;
                    yield halvings == 0 ? whole() : larger();
                }
                halvings++;
                yield found(now);
            }
        };
    }

    private State whole() {
        stableSamples = 0;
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
