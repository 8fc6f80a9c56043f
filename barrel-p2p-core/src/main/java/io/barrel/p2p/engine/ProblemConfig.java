package io.barrel.p2p.engine;

import io.barrel.p2p.replica.PartConfig;
import java.util.List;

/** The problems that an operator has acknowledged. Immutable. */
public final class ProblemConfig implements PartConfig {

    private final List<String> acknowledged;

    private ProblemConfig(List<String> acknowledged) {
        this.acknowledged = acknowledged;
    }

    /**
     * Acknowledges problems, which are then logged at info level and not counted by {@code barrel.p2p.problems}.
     * A node that acknowledges {@code name_conflict} also shares that work with the other application.
     *
     * @param problems each as {@code code} or {@code code:subject}. Blank ones are ignored. So is an unknown code, with
     *     a warning, because it may be that of a later release.
     */
    public static ProblemConfig acknowledging(List<String> problems) {
        return new ProblemConfig(
                problems.stream().filter(problem -> !problem.isBlank()).toList());
    }

    /** The acknowledged problems, each as {@code code} or {@code code:subject}. */
    public List<String> acknowledged() {
        return acknowledged;
    }
}
