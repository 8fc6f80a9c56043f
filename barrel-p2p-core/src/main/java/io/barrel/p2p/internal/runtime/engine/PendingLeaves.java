package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayList;
import java.util.List;

/** Leave requests that wait until enough members have acknowledged the leave. On the loop. */
final class PendingLeaves {

    private final Loop loop;
    private final List<Runnable> waiting = new ArrayList<>();

    PendingLeaves(Loop loop) {
        this.loop = loop;
    }

    /**
     * Adds a request.
     *
     * @param onLeft run once, on acknowledgement or timeout
     */
    void await(Runnable onLeft, long timeoutMillis) {
        waiting.add(onLeft);
        loop.schedule(() -> complete(onLeft), timeoutMillis);
    }

    private void complete(Runnable onLeft) {
        if (waiting.remove(onLeft)) {
            onLeft.run();
        }
    }

    /** Enough members have acknowledged. The requests complete after this call, when the new state is visible. */
    void onAcknowledged() {
        List.copyOf(waiting).forEach(onLeft -> loop.execute(() -> complete(onLeft)));
    }
}
