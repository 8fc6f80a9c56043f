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
    private int packets;
    private int dataBytes;

    ReadCompleteExecutor(Executor loop) {
        this.loop = loop;
    }

    /** A packet is read. Tasks are deferred until {@link #end}. */
    void begin() {
        reading = true;
        packets++;
    }

    /** That many bytes have arrived on a data lane. */
    void onData(int bytes) {
        dataBytes += bytes;
    }

    /**
     * Whether the acknowledgement may wait for a reply: it is for one small message, and nothing else is to be sent. That for
     * two packets must not wait (RFC 9000, section 13.2.2).
     */
    boolean mayDelayAck() {
        return packets == 1 && dataBytes > 0 && dataBytes <= PathMtu.UNPROBED && waiting.isEmpty();
    }

    /** Runs the tasks, and those that they add. If one fails, the loop runs the others. */
    void end() {
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        } finally {
            reading = false;
            packets = 0;
            dataBytes = 0;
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
