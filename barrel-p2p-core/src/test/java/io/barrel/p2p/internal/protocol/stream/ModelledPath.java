package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.IntSupplier;

/**
 * A stream that carries as much as it can over a path with a speed, a delay and a queue, in virtual time. What is sent
 * faster than the path carries it waits in the queue, as in the buffer of a UDP socket, and so would a small message
 * that is sent then. All times are in microseconds.
 */
final class ModelledPath {

    private static final int WRITE = 64 << 10;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final StreamState sender = state(true);
    private final StreamState receiver = state(false);
    private final long readingDelay;
    private final IntSupplier sizes;
    private double speed;
    private long delay;
    private long now;
    private long count;
    private long queueEmptyAt;
    private boolean reading;
    private long read;
    private long longestWait;
    private int burst;
    private long written;

    /** Something that happens, in the order of time. */
    private record Event(long at, long number, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
        }
    }

    /**
     * What was measured over some time.
     *
     * @param speed in MB/s
     * @param longestWait the longest that a small message would have waited
     */
    record Measurements(double speed, long longestWait) {}

    /**
     * A path with a stream that begins now.
     *
     * @param speed in MB/s
     * @param roundTrip with an empty queue
     * @param readingDelay how long the receiving application takes before it reads
     */
    ModelledPath(double speed, long roundTrip, long readingDelay) {
        this(speed, roundTrip, readingDelay, () -> WRITE);
    }

    /** As above, with an application that writes so many bytes each time. */
    ModelledPath(double speed, long roundTrip, long readingDelay, IntSupplier sizes) {
        this.sizes = sizes;
        this.readingDelay = readingDelay;
        become(speed, roundTrip);
        sender.onAccepted(StreamState.INITIAL_WINDOW);
    }

    private static StreamState state(boolean opens) {
        StreamParameters parameters = new StreamParameters(
                new StreamKey(NodeId.of("peer@test"), 7, opens),
                "test",
                StreamState.INITIAL_WINDOW,
                StreamParameters.NO_LIMIT,
                StreamParameters.NO_LIMIT);
        return Objects.requireNonNull(
                StreamState.begin(parameters, new BufferBudget(new MemoryBudget(1 << 30, "full")), 0));
    }

    /** The path is another one from now on. */
    void become(double newSpeed, long roundTrip) {
        speed = newSpeed;
        delay = roundTrip / 2;
    }

    /** Lets time pass. */
    Measurements run(long time) {
        long end = now + time;
        long before = read;
        longestWait = 0;
        send();
        while (!events.isEmpty() && events.element().at() <= end) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
        return new Measurements((read - before) / (double) time, longestWait);
    }

    private void after(long time, Runnable action) {
        events.add(new Event(now + time, count++, action));
    }

    /** From now on, the application writes so many bytes at a time, and pauses in between. */
    void writeAtTimes(int bytes, long pause) {
        burst = bytes;
        after(pause, () -> {
            writeAtTimes(bytes, pause);
            written += bytes;
            sender.write(sender.chunks(ByteBuffer.allocate(bytes)), now);
            send();
        });
    }

    /** How many bytes have been written at times and not been read. */
    long unread() {
        return written - read;
    }

    private void send() {
        do {
            while (burst == 0 && sender.isWritable()) {
                sender.write(sender.chunks(ByteBuffer.allocate(sizes.getAsInt())), now);
            }
            for (ByteBuffer next = sender.nextDataFrame(); next != null; next = sender.nextDataFrame()) {
                transmit(ByteBuffer.allocate(next.remaining()).put(next).flip());
            }
            // When everything is in flight, there may be capacity for more.
        } while (burst == 0 && sender.isWritable());
    }

    private void transmit(ByteBuffer frame) {
        queueEmptyAt = Math.max(queueEmptyAt, now) + Math.round(frame.remaining() / speed);
        longestWait = Math.max(longestWait, queueEmptyAt - now);
        after(queueEmptyAt - now + delay, () -> arrive(frame));
    }

    private void arrive(ByteBuffer frame) {
        receiver.onFrame(StreamFrameCodec.decode(frame).orElseThrow(), now);
        sendControlFrame();
        if (!reading) {
            reading = true;
            after(readingDelay, this::read);
        }
    }

    private void read() {
        reading = false;
        while (receiver.isReadable()) {
            read += receiver.read(now).stream().mapToInt(ByteBuffer::remaining).sum();
        }
        sendControlFrame();
    }

    private void sendControlFrame() {
        ByteBuffer notice = receiver.nextControlFrame(now);
        if (notice != null) {
            after(delay, () -> {
                sender.onFrame(StreamFrameCodec.decode(notice).orElseThrow(), now);
                send();
            });
        }
    }
}
