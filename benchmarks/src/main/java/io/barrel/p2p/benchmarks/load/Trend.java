package io.barrel.p2p.benchmarks.load;

import java.util.Collections;
import java.util.List;

/** Whether a figure that is measured each minute rises in the long run. */
enum Trend {
    UPWARD("yes"),
    NONE("no"),
    TOO_SHORT("too short to tell");

    /** The minutes that do not count: caches, pools of threads and compiled code grow at first. */
    private static final int FIRST = 5;

    /** With fewer values in each third, chance alone would often look like a trend. */
    private static final int LEAST_THIRD = 5;

    private final String cell;

    Trend(String cell) {
        this.cell = cell;
    }

    /** A trend is upward if, after minute 5, each value of the last third exceeds all values of the first third. */
    static Trend of(List<Integer> minutes) {
        List<Integer> counted = minutes.subList(Math.min(FIRST, minutes.size()), minutes.size());
        int third = counted.size() / 3;
        if (third < LEAST_THIRD) {
            return TOO_SHORT;
        }
        int before = Collections.max(counted.subList(0, third));
        int after = Collections.min(counted.subList(counted.size() - third, counted.size()));
        return after > before ? UPWARD : NONE;
    }

    /** As in the table. */
    String cell() {
        return cell;
    }
}
