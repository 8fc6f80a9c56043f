package io.barrel.p2p.claim;

/**
 * Which nodes run jobs and reminders, and hold leaderships, shards and locks, during a network partition.
 *
 * @since 0.1.0+10
 */
public enum PartitionPolicy {
    /**
     * Only one side works. With a shared database, that is the side that holds the lease of the scope. Without one, an
     * isolated node gives up its work.
     */
    CONSISTENCY,

    /** Every side works, so that work without a lease of its own may run on several nodes at once. */
    AVAILABILITY
}
