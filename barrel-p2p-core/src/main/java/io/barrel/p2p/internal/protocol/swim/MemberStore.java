package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.replica.CatchUp;
import io.barrel.p2p.internal.protocol.replica.Replica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The replica of the roster: holds members as entries, checks those of other nodes, and reports changes. */
final class MemberStore {

    private final RosterContext context;
    private final RosterPolicy policy;
    private final Replica replica;
    private final Consumer<ReplicaOutput.Changed> changed;

    /**
     * An empty store.
     *
     * @param changed called with each entry that is replaced, at once
     */
    MemberStore(RosterContext context, ReplicaConfig config, Consumer<ReplicaOutput.Changed> changed) {
        this.context = context;
        this.changed = changed;
        this.policy = new RosterPolicy(
                context.wall(),
                config.maxClockSkew().toMillis(),
                context.config().deadRetention().toMillis(),
                this::entryOf,
                this::hasCapacity,
                context.view()::isDead);
        this.replica = new Replica(
                config,
                policy,
                context.random(),
                context.effects().nested((to, sent) -> sent.message(), RosterTimer.OfReplica::new, this::apply));
    }

    private boolean hasCapacity() {
        return replica.size() < RosterPolicy.MAX_MEMBERS;
    }

    private @Nullable ReplicaEntry entryOf(ReplicaEntry other) {
        return replica.get(other.key());
    }

    void handle(ReplicaInput input, long now) {
        if (input instanceof ReplicaInput.TimerFired fired && fired.timer() instanceof ReplicaTimer.Sweep) {
            policy.beforeSweep(context.view());
        }
        replica.handle(input, now);
    }

    @Nullable
    ReplicaEntry entryOf(NodeId node) {
        return replica.get(RosterCodec.key(node));
    }

    @Nullable
    MemberEntry member(NodeId node) {
        ReplicaEntry held = entryOf(node);
        return held == null ? null : RosterCodec.decode(held);
    }

    /**
     * Stores an entry that this node wrote, if it wins over the present one. The policy is skipped, because a node
     * must accept its own entries even after its wall clock was set back.
     */
    void putLocal(MemberEntry member, long now) {
        replica.handle(new ReplicaInput.Put(RosterCodec.encode(member)), now);
    }

    /** Stores an entry of another node, byte for byte, if it wins over the present one. */
    void merge(NodeId origin, ReplicaEntry entry, long now) {
        replica.handle(new ReplicaInput.Delta(origin, List.of(entry)), now);
    }

    /** As {@link #putLocal}, and broadcasts the entry. */
    void putAndBroadcast(MemberEntry member, long now) {
        putLocal(member, now);
        context.broadcast(new RosterBroadcast.Delta(List.of(RosterCodec.encode(member))));
    }

    /** Syncs with all neighbours within a second. */
    void syncSoon() {
        replica.syncSoon(context.self());
    }

    /** Returns to an earlier entry, if no other node knows the later one. Broadcasts nothing. */
    void restore(MemberEntry earlier, long now) {
        replica.discard(RosterCodec.key(earlier.node()), now);
        replica.install(List.of(RosterCodec.encode(earlier)));
    }

    void install(Collection<ReplicaEntry> entries) {
        replica.install(entries);
    }

    /** Whether {@code incarnation} of a member has ended, given that the member has the incarnation {@code other}. */
    boolean isFormer(long incarnation, long other) {
        return policy.isFormer(incarnation, other);
    }

    /**
     * Gives the current time to entries that were written while the clock of this node was ahead. Otherwise other nodes
     * would refuse them, and they would be kept for too long.
     *
     * @return the members whose entries changed
     */
    List<NodeId> rewriteFutureTimestamps(long now) {
        long wall = context.wallMillis();
        List<MemberEntry> ahead = new ArrayList<>();
        replica.forEach(entry -> {
            MemberEntry member = RosterCodec.decode(entry);
            if (member.since() > wall && !member.node().equals(context.self())) {
                ahead.add(member.with(member.status(), wall, member.accuser(), member.reason()));
            }
        });
        ahead.forEach(member -> restore(member, now));
        return ahead.stream().map(MemberEntry::node).toList();
    }

    /** Why an entry of another node is refused; empty if it is accepted. */
    Optional<Refusal> refusal(ReplicaEntry entry) {
        return policy.refusal(entry);
    }

    boolean isExpired(ReplicaEntry entry) {
        return policy.isExpired(entry);
    }

    /** Whether an accusation is so old, by a clock that is wrong, that its verdict would be forgotten at once. */
    boolean isOld(MemberEntry accusation) {
        return policy.isOld(accusation.since());
    }

    long digest() {
        return replica.digest();
    }

    /** Brings this replica up to date after a pause. */
    CatchUp catchUp() {
        return replica.catchUp();
    }

    boolean hasCompletedSync() {
        return replica.sessionsCompleted() > 0;
    }

    static NodeId nodeOf(ByteString key) {
        return NodeId.of(key.toString(StandardCharsets.UTF_8));
    }

    private void apply(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed change) {
            changed.accept(change);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            refuse(refused.from(), refused.entry(), refused.refusal());
        } else if (output instanceof ReplicaOutput.Broadcast) {
            // The roster has its own broadcasts: the code that writes an entry sends it.
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** Reports that an entry of another node was refused. */
    void refuse(NodeId from, ReplicaEntry entry, Refusal refusal) {
        String what = "an entry of the roster";
        if (refusal == Refusal.CLOCK_SKEW) {
            MemberEntry member = RosterCodec.decode(entry);
            long latest = Math.max(HybridClock.millis(member.incarnation()), member.since());
            what += " about " + member.node() + ", " + HumanDuration.of(latest - context.wallMillis()) + " from now";
        }
        context.effects().emit(new RosterOutput.Refused(from, what, refusal));
    }
}
