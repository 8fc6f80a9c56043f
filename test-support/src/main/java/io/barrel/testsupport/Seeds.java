package io.barrel.testsupport;

/**
 * How often a randomized test runs. The gate runs the long ones a quarter as often as usual, and the checks before a
 * release run those tagged {@code seeds} five times as often.
 */
public final class Seeds {

    private Seeds() {}

    /** Rounds up, so that no scale leaves a test without a seed. */
    public static int count(int usual) {
        double scale = Double.parseDouble(System.getProperty("sim.scale", "1"));
        return Integer.getInteger("sim.seeds", (int) Math.ceil(usual * scale));
    }
}
