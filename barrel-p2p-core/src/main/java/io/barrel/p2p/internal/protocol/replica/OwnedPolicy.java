package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which entries an {@link OwnedState} accepts and which it removes. It removes entries of earlier incarnations,
 * entries of members that have been gone for some minutes, and old tombstones.
 */
final class OwnedPolicy implements ReplicaPolicy {

    /** How long the entries of a member that left are kept: its hand-overs must reach every node. */
    static final long LEFT_MILLIS = 120_000;

    /** How long the entries of a dead member are kept, so that they count at once after a short network partition. */
    private static final long DEAD_MILLIS = 600_000;

    private final StatePorts ports;
    private final HybridClock clock;
    private final long retentionMillis;
    private final long maxSkewMillis;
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
        this.maxSkewMillis = config.maxClockSkew().toMillis();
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
        return isAbandoned(owned, now) || incarnations.hasEnded(owned.owner(), owned.incarnation());
    }

    /** A claim stays until every clock has passed its terms, so even a node that misses it issues greater fences. */
    private boolean isAbandoned(OwnedEntry entry, long now) {
        MemberLiveness owner = incarnations.liveness(entry.owner());
        return owner != null
                && owner.goneSince() < now - (owner.left() ? LEFT_MILLIS : DEAD_MILLIS)
                && HybridClock.millis(entry.timestamp()) < now - 2 * maxSkewMillis;
    }
}
