package io.barrel.p2p.internal.client;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.client.lease.LeasePort;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.task.StubClaimPort;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** A stub node that records commands and timers, and lets a second thread overtake the one that submits a command. */
public class RacingNode implements LeasePort {

    public final List<StateCommand> commands = new CopyOnWriteArrayList<>();
    public final List<Runnable> timers = new CopyOnWriteArrayList<>();
    public volatile boolean running = true;

    private volatile Consumer<StateCommand> beforeSubmit = command -> {};

    /** Starts a task on another thread, and returns when it has ended or waits for a monitor. */
    public static FutureTask<Boolean> overtake(Runnable task) {
        FutureTask<Boolean> result = new FutureTask<>(task, true);
        Thread thread = new Thread(result, "overtaking");
        thread.start();
        await().atMost(AWAIT_TIMEOUT).until(() -> result.isDone() || thread.getState() == Thread.State.BLOCKED);
        return result;
    }

    /** Runs the first task up to such a command, then the second as far as it gets, then both to their ends. */
    public void race(Class<? extends StateCommand> at, Runnable first, Runnable second) {
        CompletableFuture<FutureTask<Boolean>> overtaking = new CompletableFuture<>();
        beforeSubmit = command -> {
            if (at.isInstance(command)) {
                beforeSubmit = later -> {};
                overtaking.complete(overtake(second));
            }
        };
        first.run();
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> overtaking.isDone() && overtaking.join().get());
    }

    public Optional<RacingNode> ifRunning() {
        return running ? Optional.of(this) : Optional.empty();
    }

    @Override
    public CompletableFuture<CommandResult> submit(StateCommand command) {
        beforeSubmit.accept(command);
        commands.add(command);
        return CompletableFuture.completedFuture(CommandResult.DONE);
    }

    @Override
    public <P extends ReplicatedState> P state(String name, Class<P> type) {
        return type.cast(new ClaimReplica(
                ClaimConfig.DEFAULT,
                WorkGate.Settings.OPEN,
                new GroupScopes(Scope.NONE, group -> true),
                ReplicaConfig.DEFAULT,
                StandaloneReplica.statePorts(name(), 1, this::wallMillis, node -> null, new SplittableRandom(1)),
                new RecordingEffects<>(output -> {})));
    }

    @Override
    public Runnable schedule(long delayMillis, Runnable task) {
        timers.add(task);
        return () -> timers.remove(task);
    }

    @Override
    public long now() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return StubClaimPort.WALL_MILLIS;
    }

    @Override
    public NodeId name() {
        return NodeId.of("a@test");
    }

    @Override
    public void publishEvent(NodeEvent event) {}

    @Override
    public boolean hasSharedStore() {
        return false;
    }

    @Override
    public boolean isSplit() {
        return false;
    }

    @Override
    public boolean mayBeSplit() {
        return false;
    }

    @Override
    public CompletableFuture<Void> reconcile() {
        return CompletableFuture.completedFuture(null);
    }
}
