package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.GroupNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Detects jobs or reminder topics that have had no node to run them for some time. On the loop. */
final class Attendance {

    /** The time between two checks. What has no node in two checks in a row is reported. */
    static final long LOOK_MILLIS = 60_000;

    private final ClaimView claims;
    private final GroupNames names;
    private Set<String> found = new HashSet<>();
    private final Set<String> told = new HashSet<>();
    private long lookAt;

    /**
     * Creates an object that has not reported anything.
     *
     * @param names the groups of the nodes that have a job or handle a topic
     */
    Attendance(ClaimView claims, GroupNames names) {
        this.claims = claims;
        this.names = names;
    }

    /** When {@link #look} is to be called next. */
    long lookAt() {
        return lookAt;
    }

    /**
     * Checks all jobs or topics if it is time to. Returns those to report now: no node has them, and they were not
     * reported before.
     *
     * @param exempt selects those that need no node
     */
    List<String> look(Set<String> all, Predicate<String> exempt, long now) {
        if (now < lookAt) {
            return List.of();
        }
        lookAt = now + LOOK_MILLIS;
        Set<String> before = found;
        found = new HashSet<>(all);
        found.removeIf(name -> exempt.test(name)
                || !claims.group(names.group(name)).participants().isEmpty());
        told.retainAll(found);
        return found.stream()
                .filter(before::contains)
                .filter(told::add)
                .sorted()
                .toList();
    }
}
