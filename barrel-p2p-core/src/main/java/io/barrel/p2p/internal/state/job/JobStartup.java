package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.state.job.ScheduleCommand.Operate;
import io.barrel.p2p.internal.state.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Puts the operations of a starting application before the first runs of its jobs: operations wait until this node is
 * synchronized, and runs wait until the application has started. Times are those of the monotonic clock. On the loop.
 */
public final class JobStartup {

    /** How long a synchronized node holds its runs back at most, because a start may never end, or wait for a run. */
    private static final long MAX_HOLD_MILLIS = 2_000;

    private record Waiting(Operate command, long since) {}

    private final BooleanSupplier isSynchronized;
    private final BooleanSupplier isNodeStarting;
    private final Function<Operate, CommandResult> operations;
    private final Consumer<StateOutput> outputs;
    private List<Waiting> waiting = new ArrayList<>();
    private long checkAt = Long.MIN_VALUE;

    /** {@link Long#MAX_VALUE} until the node is synchronized. */
    private long holdUntil = Long.MIN_VALUE;

    JobStartup(
            BooleanSupplier isSynchronized,
            BooleanSupplier isNodeStarting,
            Function<Operate, CommandResult> operations,
            Consumer<StateOutput> outputs) {
        this.isSynchronized = isSynchronized;
        this.isNodeStarting = isNodeStarting;
        this.operations = operations;
        this.outputs = outputs;
    }

    /** As {@link ScheduleCommand.Starting}. */
    public void setStarting(boolean starting) {
        holdUntil = starting ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    /** Until when runs wait for the application. */
    long holdUntil() {
        return holdUntil;
    }

    /** Answers an operation with this or a later {@link #check}, after those that came before it. */
    public void submit(Operate command, long now) {
        waiting.add(new Waiting(command, now));
        checkAt = command.mayWait() ? checkAt : now;
    }

    /** Answers the operations that can be applied or have waited long enough. Called before any job is reviewed. */
    public void check(long now) {
        if (nextCheckAt() == Long.MAX_VALUE) {
            return;
        }
        boolean synced = isSynchronized.getAsBoolean();
        if (synced && holdUntil == Long.MAX_VALUE && !isNodeStarting.getAsBoolean()) {
            holdUntil = now + MAX_HOLD_MILLIS;
        }
        if (!synced && now < checkAt) {
            return;
        }
        checkAt = now + TaskRunner.RECHECK_MILLIS;
        for (Waiting next : drain()) {
            if (synced || now - next.since() >= next.command().waitMillis()) {
                outputs.accept(new StateOutput.CommandCompleted(next.command(), operations.apply(next.command())));
            } else {
                waiting.add(next);
            }
        }
    }

    /** When {@link #check} is due; {@link Long#MAX_VALUE} if nothing waits for the synchronization. */
    public long nextCheckAt() {
        return waiting.isEmpty() && holdUntil != Long.MAX_VALUE ? Long.MAX_VALUE : checkAt;
    }

    /** Refuses the operations that still wait, because no other node would learn of them. */
    public void onLeaving() {
        drain().forEach(next ->
                outputs.accept(new StateOutput.CommandCompleted(next.command(), CommandResult.STOPPING)));
    }

    private List<Waiting> drain() {
        List<Waiting> all = waiting;
        waiting = new ArrayList<>();
        return all;
    }
}
