package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which entries an {@link OwnedState} accepts and which it removes. It removes entries of earlier incarnations,
 * entries of members that the roster has forgotten, and old tombstones.
 */
final class OwnedPolicy implements ReplicaPolicy {

    private final StatePorts ports;
    private final HybridClock clock;
    private final long retentionMillis;
    private final Incarnations incarnations;
    private final MemoizedFunction<ReplicaEntry, OwnedEntry> decoded;
    private final Consumer<OwnedEntry> validator;

    /**
     * Creates the policy of a state.
     *
     * @param decoded decodes entries for the state
     * @param validator throws {@link MalformedInputException} if the state cannot have such an entry
     */
    OwnedPolicy(
            StatePorts ports,
            ReplicaConfig config,
            Incarnations incarnations,
            MemoizedFunction<ReplicaEntry, OwnedEntry> decoded,
            Consumer<OwnedEntry> validator) {
        this.ports = ports;
        this.clock = ports.clock();
        this.retentionMillis = ReplicaPolicy.activeMillis(config);
        this.incarnations = incarnations;
        this.decoded = decoded;
        this.validator = validator;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        OwnedEntry owned;
        try {
            owned = decoded.apply(entry);
            validator.accept(owned);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
        boolean acceptable = clock.isAcceptable(owned.timestamp()) && clock.isAcceptable(owned.incarnation());
        return acceptable ? Optional.empty() : Optional.of(Refusal.CLOCK_SKEW);
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.timestamp(version, 0))
                || clock.isAhead(ReplicaPolicy.timestamp(version, Long.BYTES));
    }

    @Override
    public long writtenAt(ReplicaEntry entry) {
        return HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), Long.BYTES));
    }

    /** Any entry may expire, because that depends on its owner. */
    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return true;
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        OwnedEntry owned = decoded.apply(entry);
        long now = ports.wallMillis().getAsLong();
        boolean longAgo =
                clock.isAhead(owned.timestamp()) || now - HybridClock.millis(owned.timestamp()) > retentionMillis;
        if (owned.value() == null && longAgo) {
            return true;
        }
        return incarnations.hasEnded(owned.owner(), owned.incarnation());
    }
}
