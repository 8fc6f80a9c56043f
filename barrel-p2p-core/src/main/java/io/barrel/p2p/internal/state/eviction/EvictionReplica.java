package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.cache.CachesEmptied;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.Replica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest evictions from the caches of the cluster (docs/contributing/protocol.md, Evictions). Each node writes
 * entries of its own. So if two nodes evict the same key at the same time, a third one gets both evictions, whatever
 * their clocks say.
 */
public final class EvictionReplica implements ReplicatedState {

    /** The name of this replicated state. */
    public static final String NAME = "barrel_p2p:caches";

    /** After this, an eviction is forgotten. */
    static final long RETENTION_MILLIS = 300_000;

    /**
     * Nodes that were partitioned from each other for this time may have missed evictions. It is less than
     * {@link #RETENTION_MILLIS}, because clocks differ and an absence is detected late.
     */
    public static final long PARTITION_MILLIS = RETENTION_MILLIS / 2;

    /** A node that has paused for this long clears its caches. After a shorter pause, it still has its links. */
    public static final long PAUSE_MILLIS = 2_000;

    /**
     * With this many entries, about 25 MB, nodes evict all keys of a cache in place of one, which needs one entry for
     * each cache.
     */
    static final int MAX_ENTRIES = 100_000;

    /** Answers evictions after this node has left: it has no neighbours that would pass them on. */
    private static final CommandResult LEFT = CommandResult.refused("this node has left the cluster");

    private final StatePorts ports;
    private final Scope scope;
    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;
    private final EvictionPolicy policy;
    private final Replica replica;
    private final int maxEntries;
    private final PauseDetector.Watch pauses;
    private final EvictionPorts others;
    private final MemberWatch members = new MemberWatch();
    private final ClearSchedule clears;
    private final BroadcastCoalescer broadcasts;
    private final List<Eviction> received = new ArrayList<>();
    private long incarnation;
    private long now;
    private long startedAt = Long.MAX_VALUE;
    private long forwardedUntil = Long.MIN_VALUE;
    private long wakeAt = Long.MAX_VALUE;
    private boolean isRecovering;
    private boolean watching;
    private boolean syncing;
    private boolean left;

    /** Creates a replica without evictions. */
    public EvictionReplica(
            ReplicaConfig config,
            Scope scope,
            StatePorts ports,
            EvictionPorts others,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this(config, scope, ports, others, effects, MAX_ENTRIES);
    }

    /** With fewer entries, for tests. */
    EvictionReplica(
            ReplicaConfig config,
            Scope scope,
            StatePorts ports,
            EvictionPorts others,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects,
            int maxEntries) {
        this.scope = scope;
        this.ports = ports;
        this.others = others;
        this.pauses = ports.pauses().watch(PAUSE_MILLIS);
        this.clears = new ClearSchedule(effects::emit);
        this.effects = effects;
        this.maxEntries = maxEntries;
        this.broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.EVICTIONS, effects::emit);
        this.incarnation = ports.incarnation();
        this.policy = new EvictionPolicy(ports.clock(), ports.wallMillis());
        this.replica = new Replica(config, policy, ports.random(), effects.nested(this::onReplicaOutput));
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Equal on nodes that hold the same. */
    public long digest() {
        return replica.digest();
    }

    /** How many entries it holds. */
    int size() {
        return replica.size();
    }

    @Override
    public void handle(StateInput input, long when) {
        advanceTime(when);
        if (input instanceof ReplicaInput.Delta delta) {
            // Includes entries that are refused because of clock skew: an extra eviction is harmless.
            delta.entries().forEach(this::onEntry);
            replica.handle(delta, now);
        } else if (input instanceof ReplicaInput replicaInput) {
            left &= !(input instanceof ReplicaInput.NeighbourUp);
            syncing = true;
            replica.handle(replicaInput, now);
            syncing = false;
        } else if (input instanceof StateInput.Execute submitted) {
            effects.emit(new StateOutput.CommandCompleted(submitted.command(), apply(submitted.command())));
        } else if (input instanceof StateInput.MemberChanged member) {
            onMemberChanged(member.node());
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            incarnation = reincarnated.incarnation();
            if (reincarnated.clockSetBack()) {
                rewriteFutureDated();
            }
        } else if (input instanceof StateInput.WakeUp) {
            wakeAt = Long.MAX_VALUE;
        } else if (input instanceof StateInput.Leaving) {
            left = true;
            broadcasts.flush();
        } else if (input instanceof StateInput.KeepTombstones || input instanceof StateInput.Notified) {
            // Evictions are forgotten after a fixed time, and depend on no other replicated state.
        } else {
            throw new UnhandledCaseException(input);
        }
        long nextClear = watching ? reviewClears(input) : Long.MAX_VALUE;
        long nextFlush = broadcasts.flushThrottled(
                now, ports.members(), ports.hasBacklog().getAsBoolean());
        if (!received.isEmpty()) {
            effects.emit(new StateOutput.Notify(new EvictionNotice.Received(List.copyOf(received))));
            received.clear();
        }
        scheduleWakeup(Math.min(nextFlush, nextClear));
    }

    private void advanceTime(long when) {
        now = when;
        startedAt = Math.min(startedAt, now);
        PauseDetector.Pause pause = pauses.poll();
        if (pause != null && watching && (ports.members().getAsInt() > 1 || pause.millis() >= PARTITION_MILLIS)) {
            isRecovering = true;
            clears.request(CachesEmptied.PAUSED, now);
        }
    }

    private void onMemberChanged(NodeId node) {
        boolean isRecent = now - Math.max(startedAt, clears.clearedAt()) < PARTITION_MILLIS;
        long unseenBefore = isRecent ? Long.MIN_VALUE : ports.wallMillis().getAsLong() - PARTITION_MILLIS;
        String cause = members.onChanged(node, ports.roster().apply(node), unseenBefore);
        // A member of another scope may be the first to return from a side that has members of this one.
        if (cause != null
                && watching
                && (cause.equals(CachesEmptied.APART) || !others.hasOtherScope().test(node))) {
            clears.request(cause, now);
        }
    }

    /** Returns when the next clear is due. */
    private long reviewClears(StateInput input) {
        isRecovering &= ports.pauses().health().isDegraded();
        long next = clears.advance(isRecovering || others.isCutOff().getAsBoolean(), now);
        if (input instanceof StateInput.Notified notified && notified.notice() instanceof EvictionNotice.Heartbeat) {
            effects.emit(new StateOutput.Notify(notified.notice()));
        }
        return next;
    }

    private CommandResult apply(StateCommand command) {
        if (command instanceof EvictionCommand.Evict evict) {
            evict.evictions().forEach(eviction -> write(eviction, scope));
            return left ? LEFT : CommandResult.DONE;
        }
        if (command instanceof EvictionCommand.Forward forward) {
            forwardedUntil = now + RETENTION_MILLIS;
            write(forward.eviction(), null);
            return CommandResult.DONE;
        }
        if (command instanceof EvictionCommand.Watch) {
            watching = true;
            return CommandResult.DONE;
        }
        throw new UnhandledCaseException(command);
    }

    /** @param writerScope the scope of the writer; null if it is not known */
    private void write(Eviction eviction, @Nullable Scope writerScope) {
        boolean isFull = replica.size() >= maxEntries && held(eviction) == null;
        Eviction sent = isFull ? Eviction.ofAll(eviction.cache()) : eviction;
        ReplicaEntry before = held(sent);
        // Some nodes may not have the replaced entry yet. If that entry was for all nodes, the new one must be too.
        boolean isForAll = now < forwardedUntil && before != null && ByteString.EMPTY.equals(before.value());
        put(
                sent,
                writerScope == null || isForAll
                        ? ByteString.EMPTY
                        : new EvictionValue(writerScope, sent.unless()).encode());
    }

    private void put(Eviction eviction, ByteString value) {
        ReplicaEntry entry = new OwnedEntry(
                        eviction.subject(),
                        ports.self(),
                        incarnation,
                        ports.clock().now(),
                        value)
                .encode();
        replica.handle(new ReplicaInput.Put(entry), now);
        broadcasts.add(entry);
    }

    private @Nullable ReplicaEntry held(Eviction eviction) {
        return replica.get(OwnedEntry.key(eviction.subject(), ports.self()));
    }

    /** Writes entries of this node again that others have refused, because its clock was ahead. */
    private void rewriteFutureDated() {
        List<ReplicaEntry> ahead = new ArrayList<>();
        replica.forEach(entry -> {
            if (policy.isAhead(entry.version())) {
                ahead.add(entry);
            }
        });
        for (ReplicaEntry entry : ahead) {
            replica.discard(entry.key(), now);
            OwnedEntry owned = OwnedEntry.decode(entry);
            if (owned.owner().equals(ports.self())) {
                put(Eviction.of(owned.name()), Objects.requireNonNullElse(owned.value(), ByteString.EMPTY));
            }
        }
    }

    private void onEntry(ReplicaEntry entry) {
        try {
            OwnedEntry owned = OwnedEntry.decode(entry);
            Eviction named = Eviction.of(owned.name());
            EvictionValue value = EvictionValue.decode(owned.value());
            if (value == null) {
                received.add(named);
            } else if (scope.shares(value.scope())) {
                received.add(new Eviction(named.cache(), named.key(), value.unless()));
            }
        } catch (MalformedInputException e) {
            // The replica refuses the malformed entry, and reports that.
        }
    }

    private void onReplicaOutput(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            ReplicaEntry entry = changed.after();
            if (syncing && entry != null) {
                onEntry(entry);
            }
        } else if (output instanceof ReplicaOutput.Broadcast) {
            // The entry is broadcast in a batch with others: see put.
        } else if (output instanceof StateOutput stateOutput) {
            effects.emit(stateOutput);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new RefusedUpdate(refused.from(), "an entry of " + NAME, refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void scheduleWakeup(long next) {
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new StateOutput.ScheduleWakeUp(Math.max(0, next - now)));
        }
    }
}
