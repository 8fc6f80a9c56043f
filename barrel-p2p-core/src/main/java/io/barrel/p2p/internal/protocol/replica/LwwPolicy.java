package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.ClockSkewException;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which entries of other nodes an {@link LwwMap} accepts. Their timestamps advance the clock of this node, unless they
 * are too far ahead.
 */
final class LwwPolicy implements ReplicaPolicy, DurableRules {

    /**
     * How long a tombstone is kept at most while a member is away that may come back, if its retention is not longer.
     */
    static final Duration MAX_TOMBSTONE_AGE = Duration.ofHours(24);

    /** The heap for a value in the view of its map, and in the index of expiries. */
    private static final int OVERHEAD = 200;

    private final HybridClock clock;
    private final long retentionMillis;
    private final LwwRules rules;
    private final boolean durable;
    private boolean keepTombstones;

    /** @param durable whether old tombstones are archived instead of expiring */
    LwwPolicy(HybridClock clock, long retentionMillis, LwwRules rules, boolean durable) {
        this.durable = durable;
        this.clock = clock;
        this.retentionMillis = retentionMillis;
        this.rules = rules;
    }

    @Override
    public HybridClock clock() {
        return clock;
    }

    void keepTombstones(boolean keep) {
        keepTombstones = keep;
    }

    @Override
    public Optional<Refusal> refusal(ReplicaEntry entry) {
        try {
            LwwVersion written = LwwVersion.of(entry.version());
            rules.check(entry);
            clock.observe(written.timestamp());
            return Optional.empty();
        } catch (ClockSkewException e) {
            return Optional.of(Refusal.CLOCK_SKEW);
        } catch (MalformedInputException e) {
            return Optional.of(Refusal.MALFORMED);
        }
    }

    @Override
    public long writtenAt(ReplicaEntry entry) {
        return HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0));
    }

    @Override
    public boolean isAhead(ByteString version) {
        return clock.isAhead(ReplicaPolicy.timestamp(version, 0));
    }

    @Override
    public boolean mayExpire(ReplicaEntry entry) {
        return entry.isTombstone() || rules.mayExpire(entry);
    }

    @Override
    public boolean isExpired(ReplicaEntry entry) {
        return rules.isExpired(entry)
                || (entry.isTombstone() && (isAhead(entry.version()) || (!durable && isOld(entry))));
    }

    /**
     * Whether every running node has had time to learn of a tombstone. Takes the time from the hybrid clock, which is
     * never behind a timestamp it has seen: so a wall clock that is behind does not keep tombstones for longer.
     */
    private boolean isOld(ReplicaEntry tombstone) {

        return HybridClock.millis(clock.now()) - writtenAt(tombstone) > maxAgeMillis();
    }

    private long maxAgeMillis() {
        return keepTombstones ? Math.max(retentionMillis, MAX_TOMBSTONE_AGE.toMillis()) : retentionMillis;
    }

    @Override
    public boolean isRemoval(ReplicaEntry entry) {
        return entry.isTombstone();
    }

    @Override
    public long changedAt(ReplicaEntry entry) {
        return writtenAt(entry);
    }

    @Override
    public NodeId writer(ReplicaEntry entry) {
        return LwwMap.writer(entry);
    }

    @Override
    public boolean shouldArchive(ReplicaEntry entry) {
        return entry.isTombstone() ? isOld(entry) : rules.hasEnded(entry);
    }

    /** The tombstone loses to the value with the same version, so it removes nothing where that value still counts. */
    @Override
    public ReplicaEntry tombstone(ReplicaEntry entry) {
        return entry.isTombstone() ? entry : new ReplicaEntry(entry.key(), entry.version(), null);
    }

    @Override
    public int overhead(ReplicaEntry entry) {
        return entry.isTombstone() ? 0 : OVERHEAD;
    }

    @Override
    public boolean isClear(ReplicaEntry removal) {
        return removal.isTombstone() && rules.isClear(removal);
    }

    @Override
    public boolean clearsAny(ReplicaEntry clear) {
        return rules.clearsAny(clear);
    }

    @Override
    public @Nullable ByteString clearKey(ReplicaEntry entry) {
        return rules.clearKey(entry);
    }
}
