package io.barrel.p2p.internal.runtime.loop;

import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;

/** The timers of a node on its loop. Setting a timer that is set replaces it. Confined to the loop. */
public final class NodeTimers {

    private final Loop loop;
    private final ObjLongConsumer<ProtocolTimer> onTimer;
    private final Map<ProtocolTimer, Loop.Cancellable> tasks = new HashMap<>();

    /** Creates a queue without timers. {@code onTimer} is called on the loop, with the milliseconds a timer is late. */
    public NodeTimers(Loop loop, ObjLongConsumer<ProtocolTimer> onTimer) {
        this.loop = loop;
        this.onTimer = onTimer;
    }

    /** Sets a timer, or replaces it. */
    public void schedule(ProtocolTimer timer, long delayMillis) {
        Loop.Cancellable previous = tasks.put(timer, start(timer, delayMillis));
        if (previous != null) {
            previous.cancel();
        }
    }

    private Loop.Cancellable start(ProtocolTimer timer, long delayMillis) {
        long due = loop.now() + Math.max(0, delayMillis);
        if (delayMillis > 0) {
            return loop.schedule(() -> fire(timer, due), delayMillis);
        }
        // Fires when the loop has done what is waiting now.
        AtomicBoolean cancelled = new AtomicBoolean();
        loop.execute(() -> {
            if (!cancelled.get()) {
                fire(timer, due);
            }
        });
        return () -> cancelled.set(true);
    }

    /** Does nothing if the timer is not set. */
    public void cancel(ProtocolTimer timer) {
        Loop.Cancellable task = tasks.remove(timer);
        if (task != null) {
            task.cancel();
        }
    }

    private void fire(ProtocolTimer timer, long due) {
        tasks.remove(timer);
        onTimer.accept(timer, loop.now() - due);
    }
}
