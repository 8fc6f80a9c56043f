package io.barrel.p2p.loop;

import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.transport.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The timers of a node on its loop. Setting a timer that is set replaces it. Confined to the loop. */
public final class NodeTimers {

    private final Loop loop;
    private final Consumer<ProtocolTimer> fired;
    private final Map<ProtocolTimer, Loop.Cancellable> tasks = new HashMap<>();

    /** Creates it without timers. {@code fired} is called on the loop. */
    public NodeTimers(Loop loop, Consumer<ProtocolTimer> fired) {
        this.loop = loop;
        this.fired = fired;
    }

    /** Sets a timer, or replaces it. */
    public void schedule(ProtocolTimer timer, long delayMillis) {
        Loop.Cancellable former = tasks.put(timer, start(timer, delayMillis));
        if (former != null) {
            former.cancel();
        }
    }

    private Loop.Cancellable start(ProtocolTimer timer, long delayMillis) {
        if (delayMillis > 0) {
            return loop.schedule(() -> fire(timer), delayMillis);
        }
        Soon soon = new Soon(timer);
        loop.execute(soon);
        return soon;
    }

    /** A timer without a delay: fires when the loop has done what is waiting now. */
    private final class Soon implements Runnable, Loop.Cancellable {

        private final ProtocolTimer timer;
        private boolean cancelled;

        Soon(ProtocolTimer timer) {
            this.timer = timer;
        }

        @Override
        public void run() {
            if (!cancelled) {
                fire(timer);
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }

    /** Does nothing if the timer is not set. */
    public void cancel(ProtocolTimer timer) {
        Loop.Cancellable task = tasks.remove(timer);
        if (task != null) {
            task.cancel();
        }
    }

    private void fire(ProtocolTimer timer) {
        tasks.remove(timer);
        fired.accept(timer);
    }
}
