package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Detects jobs or reminder topics that have had no node to run them for some time. On the loop. */
public final class UnattendedDetector {

    /** The time between two checks. What has no node in two checks in a row is reported. */
    static final long CHECK_MILLIS = 60_000;

    private final ClaimView claims;
    private final GroupNames names;
    private Set<String> unattended = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private long nextCheckAt;

    /**
     * Creates an object that has not reported anything.
     *
     * @param names the groups of the nodes that have a job or handle a topic
     */
    public UnattendedDetector(ClaimView claims, GroupNames names) {
        this.claims = claims;
        this.names = names;
    }

    /** When {@link #check} is to be called next. */
    public long nextCheckAt() {
        return nextCheckAt;
    }

    /**
     * Checks all jobs or topics if it is time to. Returns those to report now: no node has them, and they were not
     * reported before.
     *
     * @param exempt selects those that need no node
     */
    public List<String> check(Set<String> all, Predicate<String> exempt, long now) {
        if (now < nextCheckAt) {
            return List.of();
        }
        nextCheckAt = now + CHECK_MILLIS;
        Set<String> before = unattended;
        unattended = new HashSet<>(all);
        unattended.removeIf(name -> exempt.test(name)
                || !claims.group(names.group(name)).participants().isEmpty());
        reported.retainAll(unattended);
        return unattended.stream()
                .filter(before::contains)
                .filter(reported::add)
                .sorted()
                .toList();
    }
}
