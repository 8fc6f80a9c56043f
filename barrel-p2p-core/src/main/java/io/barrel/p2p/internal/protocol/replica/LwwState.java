package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A replicated state that any node may write, backed by an {@link LwwMap}. Subclasses handle commands and changes. */
public abstract class LwwState implements ReplicatedState {

    private final String name;
    private final LwwMap map;
    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;

    /**
     * Creates an empty state. Its name includes the reserved prefix; the other parameters are those of {@link LwwMap}.
     */
    @SuppressWarnings("this-escape") // the callback is not called during construction
    protected LwwState(
            String name,
            ReplicaConfig config,
            NodeId self,
            HybridClock clock,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this.name = name;
        this.map = new LwwMap(config, self, clock, random, effects.nested(this::apply));
        this.effects = effects;
    }

    /** Creates an empty state with rules for its entries, which is kept on disk. */
    @SuppressWarnings("this-escape") // the callback is not called during construction
    protected LwwState(
            String name,
            ReplicaConfig config,
            StatePorts ports,
            SyncPorts sync,
            LwwRules rules,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this.name = name;
        this.map = new LwwMap(config, ports, sync, rules, effects.nested(this::apply));
        this.effects = effects;
    }

    /** Applies a command; changes entries only by {@link #write}. */
    protected abstract CommandResult apply(StateCommand command, long now);

    /**
     * An entry was written, by this node or another; the map has changed already. Does nothing by default.
     *
     * @param value null if the key was removed
     * @param writer the node that wrote it, according to the entry
     */
    protected void onWritten(ByteString key, @Nullable ByteString value, NodeId writer) {}

    /**
     * An entry was written or has expired; the map has changed already. Calls {@link #onWritten} by default.
     *
     * @param after the entry now; null if it has expired
     */
    protected void onChanged(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        if (after != null) {
            onWritten(after.key(), after.value(), LwwMap.writer(after));
        }
    }

    /** Called after each input, when the map has handled it. Does nothing by default. */
    protected void onInput(StateInput input, long now) {}

    /** Broadcasts entries that this node has written. Immediately by default. */
    protected void broadcast(ReplicaOutput.Broadcast broadcast) {
        effects.emit(broadcast);
    }

    /** Sets the value of a key; removes the key if the value is null. */
    protected final CommandResult write(ByteString key, @Nullable ByteString value, long now) {
        return attempt(() -> {
            if (value == null) {
                map.remove(key, now);
            } else {
                map.put(key, value, now);
            }
        });
    }

    /** Removes a key, and has all nodes remember that even if it has no value here. */
    protected final CommandResult writeTombstone(ByteString key, long now) {
        return attempt(() -> map.writeTombstone(key, now));
    }

    private static CommandResult attempt(Runnable change) {
        try {
            change.run();
            return CommandResult.DONE;
        } catch (ReplicaFullException e) {
            return CommandResult.full(String.valueOf(e.getMessage()));
        } catch (MalformedInputException e) {
            return CommandResult.refused(String.valueOf(e.getMessage()));
        }
    }

    /** Publishes an event to the application. */
    protected final void emit(NodeEvent event) {
        effects.emit(new StateOutput.Emit(event));
    }

    /** The entries; not to be changed. */
    public final LwwMap map() {
        return map;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final void handle(StateInput input, long now) {
        if (input instanceof ReplicaInput replicaInput) {
            map.handle(replicaInput, now);
        } else if (input instanceof StateInput.Execute execute) {
            effects.emit(new StateOutput.CommandCompleted(execute.command(), apply(execute.command(), now)));
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            if (reincarnated.clockSetBack()) {
                map.rewriteFutureTimestamps(now);
            }
        } else if (input instanceof StateInput.KeepTombstones tombstones) {
            map.keepTombstones(tombstones.keep());
        } else if (input instanceof StateInput.MemberChanged
                || input instanceof StateInput.Notified
                || input instanceof StateInput.WakeUp
                || input instanceof StateInput.Leaving) {
            // The content of a map does not depend on these inputs.
        } else {
            throw new UnhandledCaseException(input);
        }
        onInput(input, now);
    }

    private void apply(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Broadcast broadcast) {
            broadcast(broadcast);
        } else if (output instanceof StateOutput stateOutput) {
            effects.emit(stateOutput);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new RefusedUpdate(refused.from(), "an entry of " + name, refused.refusal()));
        } else if (output instanceof ReplicaOutput.Changed changed) {
            onChanged(changed.before(), changed.after());
        } else {
            throw new UnhandledCaseException(output);
        }
    }
}
