package io.barrel.p2p.internal.state.task;

import java.util.Set;

/**
 * Limits the runs that need a resource besides a thread, such as a database connection.
 *
 * @param jobs the jobs that need it
 * @param topics the topics whose handlers need it
 * @param max how many of their runs may be in progress on this node; with 0, it leaves them to other nodes
 */
public record RunLimit(Set<String> jobs, Set<String> topics, int max) {

    public static final RunLimit NONE = new RunLimit(Set.of(), Set.of(), 0);

    /** What an operator can do if runs wait too long for the limit. */
    public static final String FIX =
            "Raise barrel.p2p.jdbc.exactly-once.max-concurrent-runs, and the pool size with it.";

    public RunLimit {
        jobs = Set.copyOf(jobs);
        topics = Set.copyOf(topics);
    }

    /** How many users share the limit, as {@link ThreadQuota} counts them. */
    int users() {
        return topics.size() + (jobs.isEmpty() ? 0 : 1);
    }
}
