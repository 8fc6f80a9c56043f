package io.barrel.p2p.memory;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/**
 * The part of the JVM's heap that a node gives to messages and broadcasts, while they wait, are handled or are kept. Each kind has its own
 * budget, so that none takes the place of another. The same object over restarts of the node. Any thread.
 */
public final class Memory {

    /** The share of the heap if none is configured, in percent: with all budgets exhausted, 256 MiB leave 100 MiB to the application. */
    public static final int DEFAULT_PERCENT = 60;

    /** The share of the heap for maps and reminders if none is configured, in percent. */
    public static final int DEFAULT_DATA_PERCENT = 40;

    /** What a message takes in addition to its content: its objects, and its places in queues and maps. */
    public static final int OBJECTS = 512;

    /** Heaps below this are treated as if they had so much: one largest message must always fit. */
    private static final long SMALLEST = 16 << 20;

    /** A JVM without a limit says that it has one of the largest number there is. */
    private static final long LARGEST = 1L << 50;

    /** Regions of the G1 collector on heaps up to 4 GiB. An array of more than half a region takes whole ones. */
    private static final long REGION = 1 << 20;

    private static final int ARRAY_HEADER = 16;

    private final Budget sent;
    private final Budget changes;
    private final Budget received;
    private final Budget heard;
    private final long kept;
    private final long data;

    /** Divides so many bytes, and sets no limit on maps and reminders. */
    public Memory(long bytes) {
        this(bytes, LARGEST);
    }

    /** Divides so many bytes, and has others for maps and reminders. */
    public Memory(long bytes, long data) {
        this.data = Math.min(data, LARGEST);
        long sixteenth = Math.min(Math.max(bytes, SMALLEST), LARGEST) / 16;
        this.sent = budget(8 * sixteenth, "messages and broadcasts that leave this node");
        this.changes = budget(4 * sixteenth, "changes of maps and reminders");
        this.received = budget(6 * sixteenth, "messages of other nodes");
        this.heard = budget(sixteenth, "broadcasts that wait for listeners");
        this.kept = sixteenth;
    }

    /** Takes shares of the largest heap that this JVM may have, in percent: for messages, and for maps and reminders. */
    public static Memory ofHeap(int percent, int dataPercent) {
        long hundredth = Runtime.getRuntime().maxMemory() / 100;
        return new Memory(hundredth * percent, hundredth * dataPercent);
    }

    /** A new budget for the maps and reminders of one run of the node. */
    public Budget data() {
        return new Budget(
                data,
                "maps and reminders take the " + (data >> 20)
                        + " MiB of heap that they may, and a larger heap or memory.data-percent allows more");
    }

    private static Budget budget(long bytes, String what) {
        return new Budget(
                bytes,
                "the " + (bytes >> 20) + " MiB for " + what
                        + " are taken already, and a larger heap or memory.heap-percent allows more");
    }

    /** How much of the heap an array of that length takes. */
    public static long size(int bytes) {
        return bytes <= REGION / 2 ? bytes : (bytes + ARRAY_HEADER + REGION - 1) / REGION * REGION;
    }

    /** For what the application sends, until it has arrived or its reply has. */
    public Budget sent() {
        return sent;
    }

    /** For changes that are not applied yet. They count for {@link #sent}, too, and leave half of it to others. */
    public Budget changes() {
        return changes;
    }

    /** For what other nodes send to handlers, until it is handled, and for the replies until they have arrived. */
    public Budget received() {
        return received;
    }

    /** For broadcasts that wait for a listener. */
    public Budget heard() {
        return heard;
    }

    /** How many bytes of broadcasts may be kept for nodes that missed them. */
    public long kept() {
        return kept;
    }

    /**
     * Registers the meters.
     *
     * @param keptNow how many bytes of broadcasts are kept for nodes that missed them
     */
    public void bindTo(MeterRegistry registry, Supplier<Number> keptNow) {
        bind(registry, "sent", sent::used, sent.most());
        bind(registry, "changes", changes::used, changes.most());
        bind(registry, "received", received::used, received.most());
        bind(registry, "heard", heard::used, heard.most());
        bind(registry, "kept", keptNow, kept);
    }

    private static void bind(MeterRegistry registry, String kind, Supplier<Number> used, long most) {
        Gauge.builder("barrel.p2p.memory.used", used)
                .description("Memory taken by messages and broadcasts that wait, are handled or are kept")
                .baseUnit("bytes")
                .tag("kind", kind)
                .register(registry);
        Gauge.builder("barrel.p2p.memory.max", () -> most)
                .description("Memory that they may take")
                .baseUnit("bytes")
                .tag("kind", kind)
                .register(registry);
    }
}
