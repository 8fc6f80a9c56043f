package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A single-writer replicated state: each member writes entries about itself, bound to its incarnation. If another node
 * has a different entry of this node, this node refutes it by writing its own again, with a later timestamp. The
 * subclass decides what an entry means, and whether it counts while its owner is suspected or gone.
 *
 * <p>Not safe for use by several threads, and not re-entrant: its effects must not call
 * {@link #handle}.
 */
public abstract class OwnedState implements ReplicatedState {

    private final String name;
    private final StatePorts ports;
    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;
    private final Incarnations incarnations;
    private final Replica replica;
    private final MemoizedFunction<ReplicaEntry, OwnedEntry> decoded = new MemoizedFunction<>(OwnedEntry::decode);

    /** The latest entries of this node, by subject. */
    private final Map<String, OwnedEntry> localEntries = new LinkedHashMap<>();

    /** Flushed after each input. */
    private final BroadcastCoalescer broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.OWNED, this::output);

    private long now;

    /** Creates an empty state. Its name includes the reserved prefix. */
    @SuppressWarnings("this-escape") // the callback is not called during construction
    protected OwnedState(
            String name,
            ReplicaConfig config,
            StatePorts ports,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this.name = name;
        this.ports = ports;
        this.effects = effects;
        this.incarnations = new Incarnations(ports);
        OwnedPolicy policy = new OwnedPolicy(ports, config, incarnations, decoded, this::check);
        this.replica = new Replica(config, policy, ports.random(), effects.nested(this::apply));
    }

    /** Applies a command. */
    protected abstract CommandResult apply(StateCommand command);

    /**
     * Checks the form of an entry of another node.
     *
     * @throws MalformedInputException if it cannot be an entry of this state
     */
    protected abstract void check(OwnedEntry entry);

    /**
     * An entry was written, replaced or removed from the replica.
     *
     * @param entry the present entry, or the former one if it was removed
     * @param removed whether it was removed without a successor
     */
    protected abstract void onChanged(OwnedEntry entry, boolean removed);

    /** An entry of another node was refused because the clock of its owner is wrong. Does nothing by default. */
    protected void onClockSkew(OwnedEntry entry) {}

    /** Handles an input after this class has handled the entries in it. */
    protected abstract void onInput(StateInput input);

    /**
     * Returns the value to write when an entry of this node has to be written again, because the node has a new
     * incarnation or another node had a different entry. By default the same value.
     */
    protected ByteString valueToRepublish(String subject, ByteString value) {
        return value;
    }

    /** Writes an entry of this node; removes it if the value is null. */
    protected final void publish(String subject, @Nullable ByteString value) {
        OwnedEntry entry = new OwnedEntry(
                subject, ports.self(), incarnations.local(), ports.clock().now(), value);
        localEntries.put(subject, entry);
        ReplicaEntry encoded = entry.encode();
        decoded.prime(encoded, entry);
        replica.handle(new ReplicaInput.Put(encoded), now);
    }

    /** Whether there is capacity for an entry of this node about a subject. */
    protected final boolean hasCapacityFor(String subject) {
        return replica.hasCapacityFor(OwnedEntry.key(subject, ports.self()));
    }

    /** The entry of a member about a subject; null if there is none. */
    protected final @Nullable OwnedEntry entryOf(String subject, NodeId by) {
        ReplicaEntry entry = replica.get(OwnedEntry.key(subject, by));
        return entry == null ? null : decoded.apply(entry);
    }

    /** The monotonic time of what is handled now, in milliseconds. */
    protected final long now() {
        return now;
    }

    /** What this state may use of its node. */
    protected final StatePorts ports() {
        return ports;
    }

    /** Emits an output. */
    protected final void output(StateOutput output) {
        effects.emit(output);
    }

    /** Publishes an event to the application. */
    protected final void emit(NodeEvent event) {
        output(new StateOutput.Emit(event));
    }

    /**
     * What the roster knows about a member; null if it does not know it. This node itself always counts as present,
     * because it may not have joined yet.
     */
    protected final @Nullable MemberLiveness liveness(NodeId node) {
        return incarnations.liveness(node);
    }

    /**
     * Whether an entry belongs to an incarnation of its owner. A node whose clock was corrected takes a new incarnation
     * and keeps its entries. The roster may learn of that before or after this state, so both count meanwhile. After a
     * restart of the owner, the next sweep removes its old entries.
     */
    protected final boolean isOfIncarnation(OwnedEntry entry, long incarnation) {
        return incarnations.isSame(entry.incarnation(), incarnation);
    }

    /** Brings this replica up to date after a pause. */
    public final CatchUp catchUp() {
        return replica.catchUp();
    }

    /** Equal on nodes that have the same entries. */
    public final long digest() {
        return replica.digest();
    }

    /** How many sync sessions with other nodes were completed. */
    protected final long completedSyncs() {
        return replica.sessionsCompleted();
    }

    @Override
    public final String name() {
        return name;
    }

    /** Whether a sync session with another node has completed: what is missing here is then missing there, too. */
    public final boolean hasCompletedSync() {
        return completedSyncs() > 0;
    }

    @Override
    public final void handle(StateInput input, long when) {
        now = when;
        if (input instanceof ReplicaInput.Delta delta) {
            delta.entries().forEach(entry -> onDelivered(delta.origin(), entry));
        } else if (input instanceof ReplicaInput replicaInput) {
            replica.handle(replicaInput, now);
        } else if (input instanceof StateInput.Execute execute) {
            effects.emit(new StateOutput.CommandCompleted(execute.command(), apply(execute.command())));
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            incarnations.setLocal(reincarnated.incarnation());
            List.copyOf(localEntries.values()).forEach(this::republish);
        } else if (input instanceof StateInput.KeepTombstones) {
            // A member that comes back writes its entries again.
        } else if (input instanceof StateInput.MemberChanged changed) {
            if (mayHaveReturned(changed.node())) {
                replica.syncSoon(ports.self());
            }
        } else if (input instanceof StateInput.Notified
                || input instanceof StateInput.WakeUp
                || input instanceof StateInput.Leaving) {
            // The subclass handles these inputs in onInput.
        } else {
            throw new UnhandledCaseException(input);
        }
        onInput(input);
        broadcasts.flush();
    }

    /** Whether a member is alive, and old enough that this node may have dropped its entries while it was gone. */
    private boolean mayHaveReturned(NodeId node) {
        MemberLiveness member = liveness(node);
        return member != null
                && member.present()
                && !member.suspected()
                && ports.clock().aheadMillis(member.incarnation()) < -OwnedPolicy.LEFT_MILLIS;
    }

    private void republish(OwnedEntry entry) {
        ByteString value = entry.value();
        publish(entry.name(), value == null ? null : valueToRepublish(entry.name(), value));
    }

    private void onDelivered(NodeId origin, ReplicaEntry entry) {
        NodeId owner;
        try {
            owner = decoded.apply(entry).owner();
        } catch (MalformedInputException e) {
            refuse(origin, "an entry of " + name + ": " + e.getMessage(), Refusal.MALFORMED);
            return;
        }
        if (owner.equals(origin)) {
            replica.handle(new ReplicaInput.Delta(origin, List.of(entry)), now);
        } else {
            refuse(origin, "an entry of " + name + " in the name of " + owner, Refusal.FORGED);
        }
    }

    private void refuse(NodeId from, String what, Refusal refusal) {
        effects.emit(new RefusedUpdate(from, what, refusal));
    }

    private void apply(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            onReplaced(changed.before(), changed.after());
        } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
            broadcast.entries().forEach(broadcasts::add);
        } else if (output instanceof StateOutput stateOutput) {
            effects.emit(stateOutput);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            refuse(refused.from(), "an entry of " + name, refused.refusal());
            if (refused.refusal() == Refusal.CLOCK_SKEW) {
                OwnedEntry entry = decoded.apply(refused.entry());
                if (entry.owner().equals(refused.from())) {
                    onClockSkew(entry);
                }
            }
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onReplaced(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry held = after == null ? before : after;
        if (held == null) {
            return;
        }
        OwnedEntry entry = decoded.apply(held);
        onChanged(entry, after == null);
        if (after == null && entry.value() == null) {
            localEntries.remove(entry.name(), entry);
        }
        if (after != null && entry.owner().equals(ports.self()) && !entry.equals(localEntries.get(entry.name()))) {
            refute(entry);
        }
    }

    /** Refutes a different entry of this node that another node has, by writing a later one. */
    private void refute(OwnedEntry remote) {
        ports.clock().observe(remote.timestamp());
        if (remote.incarnation() > incarnations.local()) {
            effects.emit(new StateOutput.LaterIncarnationSeen(remote.incarnation()));
            return;
        }
        OwnedEntry local = localEntries.get(remote.name());
        if (local != null) {
            republish(local);
        } else if (remote.value() != null) {
            publish(remote.name(), null);
        }
    }
}
