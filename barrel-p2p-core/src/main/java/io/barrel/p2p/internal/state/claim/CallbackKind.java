package io.barrel.p2p.internal.state.claim;

/** A kind of application callback. Each kind has its own threads, so a callback that blocks delays no other kind. */
public enum CallbackKind {
    /** Listeners to shards. */
    SHARDS,
    /** Listeners to maps. */
    MAPS,
    /** Listeners to leaderships. */
    LEADERS,
    /** Recurrences of jobs and reminders, which are asked for their next times. */
    PLANNING,
    /** Checks whether the application can do the work of a group. */
    FITNESS,
    /** Calls of the arbiter of leases. */
    LEASES,
    /** Completions of futures, with their dependent stages. A stop drops none, because a caller waits for each. */
    COMPLETIONS
}
