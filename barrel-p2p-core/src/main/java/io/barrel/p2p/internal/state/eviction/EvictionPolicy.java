package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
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
            boolean acceptable = clock.isAcceptable(owned.timestamp()) && clock.isAcceptable(owned.incarnation());
            return acceptable ? Optional.empty() : Optional.of(Refusal.CLOCK_SKEW);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.timestamp(version, 0))
                || clock.isAhead(ReplicaPolicy.timestamp(version, Long.BYTES));
    }

    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return true;
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        long written = HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), Long.BYTES));
        return isAhead(entry.version()) || wallMillis.getAsLong() - written > EvictionReplica.RETENTION_MILLIS;
    }
}
