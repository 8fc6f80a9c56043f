package io.barrel.p2p.flag;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.LwwState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The flags of the cluster as one node holds them: a key for each that is up, without a value. */
public final class FlagPart extends LwwState {

    /** Its name as a part of a node. */
    public static final String NAME = "barrel_p2p:flags";

    private final FlagConfig config;
    private final NodeId self;
    private final Map<ByteString, NodeId> raised = new ConcurrentHashMap<>();

    /** No flags; the rest is as for {@link LwwState}. */
    public FlagPart(
            FlagConfig config,
            ReplicaConfig replica,
            NodeId self,
            HybridClock clock,
            RandomGenerator random,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        super(NAME, replica, self, clock, random, effects);
        this.config = config;
        this.self = self;
    }

    @Override
    protected CommandResult apply(StateCommand command, long now) {
        FlagCommand change = (FlagCommand) command;
        ByteString flag = ByteString.copyFromUtf8(change.flag());
        if (!change.up()) {
            return write(flag, null, now);
        }
        if (raised.containsKey(flag)) {
            return CommandResult.DONE;
        }
        if (raised.values().stream().filter(self::equals).count() >= config.maxRaised()) {
            return CommandResult.full("this node has raised " + config.maxRaised() + " flags, and may raise no more");
        }
        return write(flag, ByteString.EMPTY, now);
    }

    @Override
    protected void onWritten(ByteString flag, @Nullable ByteString value, NodeId writer) {
        if (value == null) {
            raised.remove(flag);
        } else if (raised.put(flag, writer) == null) {
            emit(new FlagRaised(flag.toStringUtf8(), writer));
        }
    }

    /** The names of those that are up. Any thread. */
    List<String> raised() {
        return raised.keySet().stream().map(ByteString::toStringUtf8).sorted().toList();
    }
}
