package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A stub node that gives the same response to each command. */
public final class StubClaimPort implements ClaimPort {

    public static final long WALL_MILLIS = 1_800_000_000_000L;

    public final List<StateCommand> commands = new ArrayList<>();
    private final CommandResult result;

    public StubClaimPort(CommandResult result) {
        this.result = result;
    }

    @Override
    public CompletableFuture<CommandResult> submit(StateCommand command) {
        commands.add(command);
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public <P extends ReplicatedState> P state(String name, Class<P> type) {
        throw new IllegalArgumentException("this node has no part " + name);
    }

    @Override
    public Runnable schedule(long delayMillis, Runnable task) {
        throw new UnsupportedOperationException("the clients of jobs and reminders set no timers");
    }

    @Override
    public long now() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return WALL_MILLIS;
    }
}
