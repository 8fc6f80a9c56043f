package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.node.NodeSettings;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.LwwState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A plain last-writer-wins map on a simulated node. */
public final class SimLwwMap extends LwwState {

    /** Sets a key of the map with that name, or removes it if the value is null. */
    public record Write(
            String map, ByteString key, @Nullable ByteString value) implements StateCommand {

        @Override
        public int size() {
            return value == null ? key.size() : key.size() + value.size();
        }

        @Override
        public String stateName() {
            return nameOf(map);
        }
    }

    private SimLwwMap(
            String name,
            NodeSettings settings,
            HybridClock clock,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        super(name, settings.replica(), settings.self().node(), clock, random, effects);
    }

    static NodeSettings.StateFactory factory(String map) {
        String name = nameOf(map);
        return (settings, clock, random, effects) -> new SimLwwMap(name, settings, clock, random, effects.apply(name));
    }

    /** The name of a map's replicated state. */
    static String nameOf(String map) {
        return "barrel_p2p:map:" + map;
    }

    @Override
    protected CommandResult apply(StateCommand command, long now) {
        Write change = (Write) command;
        return write(change.key(), change.value(), now);
    }
}
