package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.concurrent.SpinWait;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Lets an event loop spin for packets and tasks before it blocks. Meanwhile neither has to wake it. Confined to the loop. */
final class SpinningSelectStrategy implements SelectStrategy {

    private final Predicate<BooleanSupplier> spin;
    private volatile BooleanSupplier pendingTasks = () -> false;
    private int ready;

    SpinningSelectStrategy() {
        this(new SpinWait(SpinWait.MAX_NANOS)::until);
    }

    SpinningSelectStrategy(Predicate<BooleanSupplier> spin) {
        this.spin = spin;
    }

    /** Whether tasks wait for that loop. */
    static BooleanSupplier pendingTasks(EventLoop loop) {
        SingleThreadEventExecutor executor = (SingleThreadEventExecutor) loop;
        return () -> executor.pendingTasks() > 0;
    }

    /** Sets the loop, which is created after its strategy. Any thread. */
    void attach(EventLoop loop) {
        pendingTasks = pendingTasks(loop);
    }

    @Override
    public int calculateStrategy(IntSupplier selectNow, boolean hasTasks) throws Exception {
        if (hasTasks) {
            return selectNow.get();
        }
        return spin.test(() -> poll(selectNow) || pendingTasks.getAsBoolean()) ? ready : SELECT;
    }

    private boolean poll(IntSupplier selectNow) {
        try {
            ready = selectNow.get();
            return ready > 0;
        } catch (Exception e) {
            throw new IllegalStateException("The sockets could not be polled", e);
        }
    }
}
