package io.barrel.p2p.engine;

import io.barrel.p2p.transport.Loop;
import java.util.ArrayList;
import java.util.List;

/** Leave requests that wait until enough members have acknowledged the leave. On the loop. */
final class Farewells {

    private final Loop loop;
    private final List<Runnable> waiting = new ArrayList<>();

    Farewells(Loop loop) {
        this.loop = loop;
    }

    /**
     * Adds a request.
     *
     * @param left run once, on acknowledgement or timeout
     */
    void await(Runnable left, long boundMillis) {
        waiting.add(left);
        loop.schedule(() -> end(left), boundMillis);
    }

    private void end(Runnable left) {
        if (waiting.remove(left)) {
            left.run();
        }
    }

    /** Enough members have acknowledged. The requests complete after this call, when the new state is visible. */
    void heard() {
        List.copyOf(waiting).forEach(left -> loop.execute(() -> end(left)));
    }
}
