package io.barrel.p2p.internal.io.quic;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Defers tasks to the end of the current read loop ({@code channelReadComplete}), or else runs them soon. What such a
 * task sends shares a datagram with the acknowledgement of the packets read. Confined to the loop.
 */
final class ReadCompleteExecutor implements Executor {

    private final Executor loop;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean reading;

    ReadCompleteExecutor(Executor loop) {
        this.loop = loop;
    }

    /** Packets are being read, until {@link #end}. */
    void begin() {
        reading = true;
    }

    /** Runs the tasks, and those that they add. If one fails, the loop runs the others. */
    void end() {
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        } finally {
            reading = false;
            waiting.forEach(loop::execute);
            waiting.clear();
        }
    }

    @Override
    public void execute(Runnable task) {
        if (reading) {
            waiting.add(task);
        } else {
            loop.execute(task);
        }
    }
}
