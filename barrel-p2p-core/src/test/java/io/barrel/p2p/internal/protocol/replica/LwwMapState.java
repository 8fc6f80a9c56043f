package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.random.RandomGenerator;

/** A plain last-writer-wins map as a replicated state. */
public final class LwwMapState extends LwwState {

    /** The name prefix of a map's replicated state. */
    public static final String PREFIX = "barrel_p2p:map:";

    /** Creates an empty map with that name. The other parameters are those of {@link LwwMap}. */
    public LwwMapState(
            String name,
            ReplicaConfig config,
            NodeId self,
            HybridClock clock,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        super(PREFIX + name, config, self, clock, random, effects);
    }

    @Override
    protected CommandResult apply(StateCommand command, long now) {
        MapCommand write = (MapCommand) command;
        return write(write.key(), write.value(), now);
    }
}
