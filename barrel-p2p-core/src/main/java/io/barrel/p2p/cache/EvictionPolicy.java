package io.barrel.p2p.cache;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaPolicy;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Accepts all well-formed evictions, and forgets them after a fixed time, even if their writer is gone. */
final class EvictionPolicy implements ReplicaPolicy {

    private final HybridClock clock;
    private final LongSupplier wallMillis;

    EvictionPolicy(HybridClock clock, LongSupplier wallMillis) {
        this.clock = clock;
        this.wallMillis = wallMillis;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        try {
            OwnedEntry owned = OwnedEntry.decode(entry);
            Eviction.of(owned.name());
            boolean acceptable = clock.acceptable(owned.stamp()) && clock.acceptable(owned.incarnation());
            return acceptable ? Optional.empty() : Optional.of(Refusal.CLOCK_SKEW);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.stamp(version, 0))
                || clock.isAhead(ReplicaPolicy.stamp(version, Long.BYTES));
    }

    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return true;
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        long written = HybridClock.millis(ReplicaPolicy.stamp(entry.version(), Long.BYTES));
        return isAhead(entry.version()) || wallMillis.getAsLong() - written > EvictionReplica.KEPT_MILLIS;
    }
}
