package io.barrel.p2p.internal.base.clock;

/** Human-readable durations, in words and rounded: {@code 45 seconds}, {@code 1 hour}, {@code 2 days 5 hours}. */
public final class HumanDuration {

    private static final String[] UNITS = {"year", "day", "hour", "minute", "second"};
    private static final long[] SECONDS = {31_536_000, 86_400, 3_600, 60, 1};

    private HumanDuration() {}

    /**
     * The two coarsest units of a length of time: to the second below ten minutes, to the minute below a day, to the
     * hour below thirty days, and otherwise to the day.
     *
     * @param millis its sign does not matter
     */
    public static String of(long millis) {
        long exact = Math.abs(millis / 1_000);
        long granularity = granularity(exact);
        long seconds = (exact + granularity / 2) / granularity * granularity;
        int unit = 0;
        while (unit < UNITS.length - 1 && seconds < SECONDS[unit]) {
            unit++;
        }
        String text = count(seconds / SECONDS[unit], unit);
        if (unit == UNITS.length - 1) {
            return text;
        }
        long rest = seconds % SECONDS[unit] / SECONDS[unit + 1];
        return rest == 0 ? text : text + " " + count(rest, unit + 1);
    }

    private static long granularity(long seconds) {
        if (seconds < 600) {
            return 1;
        }
        if (seconds < 86_400) {
            return 60;
        }
        return seconds < 30 * 86_400 ? 3_600 : 86_400;
    }

    private static String count(long count, int unit) {
        return count + " " + UNITS[unit] + (count == 1 ? "" : "s");
    }
}
