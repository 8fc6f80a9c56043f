package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A map that every node holds and may write. Of two writes of the same key the later one wins, by the
 * {@linkplain HybridClock hybrid clocks} of the writers, or by their names if the timestamps are equal. An entry of
 * another node whose timestamp is more than {@link ReplicaConfig#maxClockSkew} ahead is refused, before it can advance
 * the clock of this node.
 *
 * <p>A removed key leaves a tombstone, so that a node that missed the removal does not bring the key back. It expires,
 * or is archived if the map is durable, after {@link ReplicaPolicy#activeMillis}, or later on request
 * ({@link #keepTombstones}).
 *
 * <p>Called on the loop, as {@link Replica}.
 */
public final class LwwMap {

    /** How many bits a timestamp is shifted to become a date in the first days of 1970, the same on every node. */
    private static final int BACKDATE_SHIFT = 12;

    private final NodeId self;
    private final HybridClock clock;
    private final LwwPolicy policy;
    private final Replica replica;

    /**
     * An empty map.
     *
     * @param config the configuration of the replica
     * @param self the name under which this node writes
     * @param clock gives writes their timestamps; its bound on skew applies
     * @param random as for {@link Replica}
     * @param effects as for {@link Replica}
     */
    public LwwMap(
            ReplicaConfig config,
            NodeId self,
            HybridClock clock,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.self = self;
        this.clock = clock;
        this.policy = new LwwPolicy(clock, ReplicaPolicy.activeMillis(config), LwwRules.NONE, false);
        this.replica = new Replica(config, policy, random, effects);
    }

    /** A map with rules for its entries, which is kept on disk. */
    LwwMap(
            ReplicaConfig config,
            StatePorts ports,
            SyncPorts sync,
            LwwRules rules,
            Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.self = ports.self();
        this.clock = ports.clock();
        this.policy = new LwwPolicy(clock, ReplicaPolicy.activeMillis(config), rules, true);
        this.replica = new Replica(config, policy, policy, sync, ports.random(), effects);
    }

    /** The node that wrote an entry of such a map, as the entry says. */
    public static NodeId writer(ReplicaEntry entry) {
        return LwwVersion.of(entry.version()).node();
    }

    /** As {@link Replica#handle}. */
    public void handle(ReplicaInput input, long now) {
        replica.handle(input, now);
    }

    /**
     * Sets the value of a key, on this node at once and on others by a broadcast.
     *
     * @param key 1 to {@link ReplicaEntry#MAX_KEY} bytes
     * @param value at most {@link ReplicaEntry#MAX_VALUE} bytes
     * @param now monotonic time in milliseconds
     * @throws MalformedInputException if key or value exceeds its bounds
     * @throws ReplicaFullException if the key is new and the replica is full
     */
    public void put(ByteString key, ByteString value, long now) {
        if (key.isEmpty() || key.size() > ReplicaEntry.MAX_KEY) {
            throw new MalformedInputException(
                    "a key must have 1 to " + ReplicaEntry.MAX_KEY + " bytes, this one has " + key.size());
        }
        if (value.size() > ReplicaEntry.MAX_VALUE) {
            throw new MalformedInputException(
                    "a value must have at most " + ReplicaEntry.MAX_VALUE + " bytes, this one has " + value.size());
        }
        if (!replica.hasCapacityFor(key)) {
            throw new ReplicaFullException(replica.size());
        }
        write(key, value, now);
    }

    /**
     * Removes a key, on this node at once and on others by a broadcast. A write of another node that has not arrived
     * yet is not removed.
     *
     * @param now monotonic time in milliseconds
     * @return whether it had a value
     */
    public boolean remove(ByteString key, long now) {
        if (get(key) == null) {
            return false;
        }
        write(key, null, now);
        return true;
    }

    /**
     * As {@link #remove}, but the removal is remembered and broadcast even if the key has no value here. Only
     * for a durable map, which always has capacity for it.
     */
    public void writeTombstone(ByteString key, long now) {
        write(key, null, now);
    }

    private void write(ByteString key, @Nullable ByteString value, long now) {
        ByteString version = new LwwVersion(clock.now(), self).toVersion();
        replica.handle(new ReplicaInput.Put(new ReplicaEntry(key, version, value)), now);
    }

    /**
     * Gives new timestamps to entries that were written while clocks were ahead, because other nodes would refuse them.
     * Entries of this node get the current time, in the order in which they were written. Entries of others become the
     * oldest of all, in the same order: if those nodes are alive, they write them again. Must be called when the clock
     * is right.
     *
     * @param now monotonic time in milliseconds
     */
    public void rewriteFutureTimestamps(long now) {
        List<ReplicaEntry> ahead = new ArrayList<>();
        replica.forEach(entry -> {
            if (policy.isAhead(entry.version())) {
                ahead.add(entry);
            }
        });
        ahead.sort(Comparator.comparing(ReplicaEntry::version, ByteString.unsignedLexicographicalComparator()));
        for (ReplicaEntry entry : ahead) {
            LwwVersion written = LwwVersion.of(entry.version());
            if (written.node().equals(self)) {
                write(entry.key(), entry.value(), now);
            } else {
                ByteString version = new LwwVersion(written.timestamp() >>> BACKDATE_SHIFT, written.node()).toVersion();
                replica.install(List.of(new ReplicaEntry(entry.key(), version, entry.value())));
            }
        }
    }

    /** The value of a key; null if it has none. */
    public @Nullable ByteString get(ByteString key) {
        ReplicaEntry entry = replica.get(key);
        return entry == null ? null : entry.value();
    }

    /** Visits every key that has a value, in no particular order. The visitor must not change the map. */
    public void forEach(BiConsumer<ByteString, ByteString> visitor) {
        replica.forEach(entry -> {
            ByteString value = entry.value();
            if (value != null) {
                visitor.accept(entry.key(), value);
            }
        });
    }

    /**
     * Whether to remember removed keys for longer than their retention, at most 24 hours (or the retention, if that is
     * longer), because a member is away that may come back with what was removed.
     */
    public void keepTombstones(boolean keep) {
        policy.keepTombstones(keep);
    }

    /** The replica that holds the entries, for its counts and its digest. */
    public Replica replica() {
        return replica;
    }
}
