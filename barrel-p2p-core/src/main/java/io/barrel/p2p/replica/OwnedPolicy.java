package io.barrel.p2p.replica;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which entries an {@link OwnedPart} accepts and which it removes. It removes entries of earlier incarnations,
 * entries of members that the roster has forgotten, and old tombstones.
 */
final class OwnedPolicy implements ReplicaPolicy {

    private final PartPorts ports;
    private final HybridClock clock;
    private final long retentionMillis;
    private final Lives lives;
    private final LastResult<ReplicaEntry, OwnedEntry> decoded;
    private final Consumer<OwnedEntry> form;

    /**
     * Creates the policy of a state.
     *
     * @param decoded decodes entries for the state
     * @param form throws {@link MalformedInputException} if the state cannot have such an entry
     */
    OwnedPolicy(
            PartPorts ports,
            ReplicaConfig config,
            Lives lives,
            LastResult<ReplicaEntry, OwnedEntry> decoded,
            Consumer<OwnedEntry> form) {
        this.ports = ports;
        this.clock = ports.clock();
        this.retentionMillis = ReplicaPolicy.activeMillis(config);
        this.lives = lives;
        this.decoded = decoded;
        this.form = form;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        OwnedEntry owned;
        try {
            owned = decoded.of(entry);
            form.accept(owned);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
        boolean acceptable = clock.acceptable(owned.stamp()) && clock.acceptable(owned.incarnation());
        return acceptable ? Optional.empty() : Optional.of(Refusal.CLOCK_SKEW);
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.stamp(version, 0))
                || clock.isAhead(ReplicaPolicy.stamp(version, Long.BYTES));
    }

    @Override
    public long writtenAt(ReplicaEntry entry) {
        return HybridClock.millis(ReplicaPolicy.stamp(entry.version(), Long.BYTES));
    }

    /** Any entry may expire, because that depends on its owner. */
    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return true;
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        OwnedEntry owned = decoded.of(entry);
        long now = ports.wallMillis().getAsLong();
        boolean longAgo = clock.isAhead(owned.stamp()) || now - HybridClock.millis(owned.stamp()) > retentionMillis;
        if (owned.value() == null && longAgo) {
            return true;
        }
        return lives.isOver(owned.owner(), owned.incarnation());
    }
}
