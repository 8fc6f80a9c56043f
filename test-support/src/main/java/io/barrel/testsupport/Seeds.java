package io.barrel.testsupport;

/** How often a randomized test runs. Before a release, those tagged {@code seeds} run five times as often as in CI. */
public final class Seeds {

    private Seeds() {}

    public static int count(int inCi) {
        return Integer.getInteger("sim.seeds", inCi * Integer.getInteger("sim.scale", 1));
    }
}
