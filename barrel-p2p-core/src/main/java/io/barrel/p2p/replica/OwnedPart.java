package io.barrel.p2p.replica;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.shaded.protobuf.ByteString;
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
public abstract class OwnedPart implements ReplicatedPart {

    private final String name;
    private final PartPorts ports;
    private final Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects;
    private final Lives lives;
    private final Replica replica;
    private final LastResult<ReplicaEntry, OwnedEntry> decoded = new LastResult<>(OwnedEntry::decode);

    /** The latest entries of this node, by subject. */
    private final Map<String, OwnedEntry> own = new LinkedHashMap<>();

    /** Flushed after each input. */
    private final BroadcastCoalescer broadcasts = new BroadcastCoalescer(BroadcastCoalescer.Policy.OWNED, this::want);

    private long now;

    /** Creates an empty state. Its name includes the reserved prefix. */
    protected OwnedPart(
            String name,
            ReplicaConfig config,
            PartPorts ports,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        this.name = name;
        this.ports = ports;
        this.effects = effects;
        this.lives = new Lives(ports);
        OwnedPolicy policy = new OwnedPolicy(ports, config, lives, decoded, this::check);
        this.replica = new Replica(config, policy, ports.random(), effects.nested(this::carryOut));
    }

    /** Applies a command. */
    protected abstract Answer carryOut(Command command);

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
     * @param forgotten whether it was removed without a successor
     */
    protected abstract void changed(OwnedEntry entry, boolean forgotten);

    /** An entry of another node was refused because the clock of its owner is wrong. Does nothing by default. */
    protected void untimely(OwnedEntry entry) {}

    /** Handles an input after this class has handled the entries in it. */
    protected abstract void heard(PartInput input);

    /**
     * Returns the value to write when an entry of this node has to be written again, because the node has a new
     * incarnation or another node had a different entry. By default the same value.
     */
    protected ByteString again(String subject, ByteString value) {
        return value;
    }

    /** Writes an entry of this node; removes it if the value is null. */
    protected final void say(String subject, @Nullable ByteString value) {
        OwnedEntry entry =
                new OwnedEntry(subject, ports.self(), lives.own(), ports.clock().now(), value);
        own.put(subject, entry);
        ReplicaEntry encoded = entry.encode();
        decoded.know(encoded, entry);
        replica.handle(new ReplicaInput.Put(encoded), now);
    }

    /** Whether there is capacity for an entry of this node about a subject. */
    protected final boolean hasRoomFor(String subject) {
        return replica.hasRoomFor(OwnedEntry.key(subject, ports.self()));
    }

    /** The entry of a member about a subject; null if there is none. */
    protected final @Nullable OwnedEntry said(String subject, NodeId by) {
        ReplicaEntry entry = replica.get(OwnedEntry.key(subject, by));
        return entry == null ? null : decoded.of(entry);
    }

    /** The monotonic time of what is handled now, in milliseconds. */
    protected final long now() {
        return now;
    }

    /** What this state may use of its node. */
    protected final PartPorts ports() {
        return ports;
    }

    /** Emits an output. */
    protected final void want(PartOutput output) {
        effects.emit(output);
    }

    /** Publishes an event to the application. */
    protected final void emit(NodeEvent event) {
        want(new PartOutput.Emit(event));
    }

    /**
     * What the roster knows about a member; null if it does not know it. This node itself always counts as present,
     * because it may not have joined yet.
     */
    protected final @Nullable Standing standing(NodeId node) {
        return lives.standing(node);
    }

    /**
     * Whether an entry belongs to an incarnation of its owner. A node whose clock was corrected takes a new incarnation
     * and keeps its entries. The roster may learn of that before or after this state, so both count meanwhile. After a
     * restart of the owner, the next sweep removes its old entries.
     */
    protected final boolean isOfLife(OwnedEntry entry, long life) {
        return lives.isSame(entry.incarnation(), life);
    }

    /** Equal on nodes that have the same entries. */
    public final long digest() {
        return replica.digest();
    }

    /** How many sync sessions with other nodes were completed. */
    protected final long compared() {
        return replica.sessionsCompleted();
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean hasCompared() {
        return compared() > 0;
    }

    @Override
    public final void handle(PartInput input, long when) {
        now = when;
        if (input instanceof ReplicaInput.Delta delta) {
            delta.entries().forEach(entry -> delivered(delta.origin(), entry));
        } else if (input instanceof ReplicaInput of) {
            replica.handle(of, now);
        } else if (input instanceof PartInput.Told told) {
            effects.emit(new PartOutput.Answered(told.command(), carryOut(told.command())));
        } else if (input instanceof PartInput.Reincarnated reincarnated) {
            lives.continueAs(reincarnated.incarnation());
            List.copyOf(own.values()).forEach(this::sayAgain);
        } else if (input instanceof PartInput.KeepTombstones) {
            // A member that comes back writes its entries again.
        } else if (input instanceof PartInput.MemberChanged
                || input instanceof PartInput.Notified
                || input instanceof PartInput.Woken
                || input instanceof PartInput.Leaving) {
            // The subclass handles them below.
        } else {
            throw new UnhandledCaseException(input);
        }
        heard(input);
        broadcasts.flush();
    }

    private void sayAgain(OwnedEntry entry) {
        ByteString value = entry.value();
        say(entry.name(), value == null ? null : again(entry.name(), value));
    }

    private void delivered(NodeId origin, ReplicaEntry entry) {
        NodeId owner;
        try {
            owner = decoded.of(entry).owner();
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
        effects.emit(new PartOutput.Refused(from, what, refusal));
    }

    private void carryOut(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changed) {
            replaced(changed.before(), changed.after());
        } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
            broadcast.entries().forEach(broadcasts::add);
        } else if (output instanceof PartOutput of) {
            effects.emit(of);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            refuse(refused.from(), "an entry of " + name, refused.refusal());
            if (refused.refusal() == Refusal.CLOCK_SKEW) {
                OwnedEntry entry = decoded.of(refused.entry());
                if (entry.owner().equals(refused.from())) {
                    untimely(entry);
                }
            }
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void replaced(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry held = after == null ? before : after;
        if (held == null) {
            return;
        }
        OwnedEntry entry = decoded.of(held);
        changed(entry, after == null);
        if (after != null && entry.owner().equals(ports.self()) && !entry.equals(own.get(entry.name()))) {
            contradict(entry);
        }
    }

    /** Refutes a different entry of this node that another node has, by writing a later one. */
    private void contradict(OwnedEntry said) {
        ports.clock().observe(said.stamp());
        if (said.incarnation() > lives.own()) {
            effects.emit(new PartOutput.KnownLater(said.incarnation()));
            return;
        }
        OwnedEntry mine = own.get(said.name());
        if (mine != null) {
            sayAgain(mine);
        } else if (said.value() != null) {
            say(said.name(), null);
        }
    }
}
