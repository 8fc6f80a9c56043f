package io.barrel.p2p.internal.io.address;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects which of its host's addresses a running node advertises, from periodic scans. Changes are debounced, so a
 * transient network changes nothing.
 */
final class AddressSelector {

    private @Nullable String candidate;
    private @Nullable String observed;

    /** Whether another scan is needed soon to confirm the last one. */
    boolean hasCandidate() {
        return candidate != null;
    }

    /**
     * Peers see this node at that address, which then takes precedence over the host's own order, for as long as the
     * host has it.
     */
    void onObserved(String host) {
        observed = host;
        candidate = null;
    }

    /**
     * The address to change to, if a change is due.
     *
     * @param current the one that is advertised
     * @param now those of the host
     */
    Optional<String> check(String current, LocalAddresses now) {
        boolean confirmed = current.equals(observed) && now.has(current);
        String other = confirmed ? null : now.replacementFor(current).orElse(null);
        if (other == null || other.equals(candidate) || LocalAddresses.isLoopback(current)) {
            candidate = null;
            return Optional.ofNullable(other);
        }
        candidate = other;
        return Optional.empty();
    }
}
