package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Defers tasks to the end of the current read loop ({@code channelReadComplete}), or else runs them soon. What such a
 * task sends shares a datagram with the acknowledgement of the packets read.
 *
 * <p>The codecs acknowledge at the end of each read loop, and have no delayed ACK (RFC 9000, section 13.2.1). So while
 * small frames arrive in quick succession, this keeps the read loop open for them until there is something to send.
 * Confined to the loop.
 */
final class ReadCompleteExecutor implements Executor {

    /** Well below QUIC's {@code max_ack_delay} of 25 ms, after which the peer retransmits and probes this port. */
    static final long ACK_DELAY_MILLIS = 15;

    /** For so long after a full packet was sent, more data may wait in the codec for the end of a read loop. */
    static final long BULK_MILLIS = 200;

    /** Nearly the smallest full packet, and less than half of the smallest congestion window. */
    static final int FULL_PACKET_BYTES = 1_100;

    private final Loop loop;
    private final Runnable readComplete;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean reading;
    private int packetsWithoutFrames;
    private int unackedBytes;
    private long lastFrameAt;
    private long bulkUntil;
    private long delayedAt;
    private Loop.@Nullable Cancellable delayedAck;

    /** Creates an executor for the codecs whose read loop {@code readComplete} ends. */
    ReadCompleteExecutor(Loop loop, Runnable readComplete) {
        this.loop = loop;
        this.readComplete = readComplete;
        this.bulkUntil = loop.now();
        this.lastFrameAt = loop.now() - ACK_DELAY_MILLIS;
    }

    /** A packet of that size is read. Tasks are deferred until {@link #end}. */
    void begin(int bytes) {
        reading = true;
        packetsWithoutFrames++;
        unackedBytes += bytes;
    }

    /** The packet has frames, so it is not a handshake, a probe or a keep-alive. */
    void onFrames() {
        packetsWithoutFrames--;
    }

    /** A packet of that size is sent. */
    void onSent(int bytes) {
        if (bytes >= FULL_PACKET_BYTES) {
            bulkUntil = loop.now() + BULK_MILLIS;
        }
    }

    /** The socket has no more packets. */
    void end() {
        long now = loop.now();
        boolean dense = packetsWithoutFrames == 0 && now - lastFrameAt < ACK_DELAY_MILLIS;
        lastFrameAt = packetsWithoutFrames == 0 ? now : lastFrameAt;
        // In the second half of the delay, acknowledging now saves the wake-up by the timer.
        boolean due = delayedAck != null && now - delayedAt > ACK_DELAY_MILLIS / 2;
        if (!dense || due || !waiting.isEmpty() || unackedBytes >= FULL_PACKET_BYTES || now < bulkUntil) {
            complete();
            return;
        }
        reading = false;
        if (delayedAck == null) {
            delayedAt = now;
            delayedAck = loop.schedule(LinkageGuard.task(this::complete), ACK_DELAY_MILLIS);
        }
    }

    /** Runs the tasks, and those that they add, and lets the codecs send. If one fails, the loop runs the others. */
    private void complete() {
        if (delayedAck != null) {
            delayedAck.cancel();
            delayedAck = null;
        }
        reading = true;
        try {
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        } finally {
            reading = false;
            packetsWithoutFrames = 0;
            unackedBytes = 0;
            waiting.forEach(this::execute);
            waiting.clear();
            readComplete.run();
        }
    }

    /** Lets the codecs send what is written outside a task: now, or at the end of the current read loop. */
    void flush() {
        if (reading) {
            unackedBytes = FULL_PACKET_BYTES;
        } else if (delayedAck != null) {
            complete();
        }
    }

    @Override
    public void execute(Runnable task) {
        if (reading) {
            waiting.add(task);
        } else {
            loop.execute(LinkageGuard.task(() -> {
                task.run();
                flush();
            }));
        }
    }
}
