package io.barrel.p2p.address;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects which of its host's addresses a running node advertises, from periodic scans. Changes are debounced, so a
 * transient network changes nothing.
 */
final class AddressChoice {

    private @Nullable String next;
    private @Nullable String seen;

    /** Whether another scan is needed soon to confirm the last one. */
    boolean isUnsure() {
        return next != null;
    }

    /**
     * Peers see this node at that address, which then takes precedence over the host's own order, for as long as the
     * host has it.
     */
    void seenAt(String host) {
        seen = host;
        next = null;
    }

    /**
     * The address to change to, if a change is due.
     *
     * @param present the one that is advertised
     * @param now those of the host
     */
    Optional<String> look(String present, LocalAddresses now) {
        boolean confirmed = present.equals(seen) && now.has(present);
        String other = confirmed ? null : now.insteadOf(present).orElse(null);
        if (other == null || other.equals(next) || LocalAddresses.isLoopback(present)) {
            next = null;
            return Optional.ofNullable(other);
        }
        next = other;
        return Optional.empty();
    }
}
