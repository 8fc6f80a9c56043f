package io.barrel.p2p.leader;

import io.barrel.p2p.event.NodeEvent;

/**
 * This node was chosen for an exclusive election, job or lock, but cannot acquire its lease. Published at most once a
 * minute for each lease.
 *
 * @param lease the {@linkplain LeaseRequest#name name} of the lease
 * @param cause {@code arbiter_failed} if the arbiter fails or does not answer, {@code held_elsewhere} if it has refused
 *     for twice the duration of a lease
 */
public record LeaseUnavailable(String lease, String cause) implements NodeEvent {

    @Override
    public String word() {
        return "lease_unavailable";
    }

    @Override
    public String text() {
        return "this node cannot acquire the lease " + lease;
    }
}
