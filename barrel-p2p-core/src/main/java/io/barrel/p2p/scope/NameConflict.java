package io.barrel.p2p.scope;

import java.util.Locale;

/**
 * Another application uses a name that this one uses too: that of a job, election, shard group or lock while neither
 * has a {@link Scope}, or a reminder topic to which both listen with different scopes. The application that came later
 * takes none of that work, unless it has acknowledged the problem {@code name_conflict}. Immutable.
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
        LOCK,
        /**
         * A topic of reminders.
         *
         * @since 0.1.0+10
         */
        TOPIC;

        /** The constant in lower case, as in the log and at the endpoint. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
