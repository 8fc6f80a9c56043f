package io.barrel.p2p.scope;

import java.util.Locale;

/**
 * Another application uses a name that this one uses too, and neither has a {@link Scope}. So the two share one job,
 * election, shard group or lock. Immutable.
 *
 * @param kind what has that name
 * @param name the name, as the application gave it
 * @param application the other application
 */
public record NameConflict(Kind kind, String name, String application) {

    /** The kind of thing that has the name. */
    public enum Kind {
        /** A scheduled job. */
        JOB,
        /** A leader election. */
        ELECTION,
        /** A shard group. */
        SHARDS,
        /** A lock of ShedLock. */
        LOCK;

        /** The constant in lower case, as in the log and at the endpoint. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
