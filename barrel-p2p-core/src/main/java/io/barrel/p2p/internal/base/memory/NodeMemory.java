package io.barrel.p2p.internal.base.memory;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/**
 * The part of the JVM's heap that a node gives to messages and broadcasts, while they wait, are handled or are kept.
 * Each kind has its own budget, so that none starves another. The same object over restarts of the node. Any thread.
 *
 * <p>One address or sender gets at most seven eighths of a budget.
 */
public final class NodeMemory {

    /** The default heap share, in percent: with all budgets exhausted, 256 MiB leave 100 MiB to the application. */
    public static final int DEFAULT_PERCENT = 60;

    /** The share of the heap for maps and reminders if none is configured, in percent. */
    public static final int DEFAULT_DATA_PERCENT = 40;

    /** What a message takes in addition to its content: its objects, and its places in queues and maps. */
    public static final int MESSAGE_OVERHEAD_BYTES = 512;

    /** Heaps below this are treated as if they had so much: one largest message must always fit. */
    private static final long MIN_BYTES = 16 << 20;

    /** A cap, because a JVM without a heap limit reports {@link Long#MAX_VALUE}. */
    private static final long MAX_BYTES = 1L << 50;

    /** Regions of the G1 collector on heaps up to 4 GiB. An array of more than half a region takes whole ones. */
    private static final long G1_REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER = 16;

    private final MemoryBudget sent;
    private final MemoryBudget changes;
    private final MemoryBudget received;
    private final MemoryBudget listenerQueues;
    private final long gossipCacheBytes;
    private final long data;

    /** Divides {@code bytes} among the budgets of messages and broadcasts; {@code data} is for maps and reminders. */
    public NodeMemory(long bytes, long data) {
        this.data = Math.min(data, MAX_BYTES);
        long sixteenth = Math.min(Math.max(bytes, MIN_BYTES), MAX_BYTES) / 16;
        this.sent = budget(8 * sixteenth, "outgoing messages and broadcasts");
        this.changes = budget(4 * sixteenth, "changes of maps and reminders");
        this.received = budget(6 * sixteenth, "incoming messages");
        this.listenerQueues = budget(sixteenth, "broadcasts that wait for listeners");
        this.gossipCacheBytes = sixteenth;
    }

    /** Takes shares of a heap of so many bytes, in percent: for messages, and for maps and reminders. */
    public static NodeMemory ofHeap(long heap, int percent, int dataPercent) {
        long hundredth = heap / 100;
        return new NodeMemory(hundredth * percent, hundredth * dataPercent);
    }

    /** A new budget for the maps and reminders of one run of the node. */
    public MemoryBudget data() {
        return new MemoryBudget(
                data,
                "maps and reminders use all " + (data >> 20)
                        + " MiB of their share of the heap; a larger heap or memory.data-percent allows more");
    }

    private static MemoryBudget budget(long bytes, String what) {
        return new MemoryBudget(
                bytes,
                "the " + (bytes >> 20) + " MiB for " + what
                        + " are in use; a larger heap or memory.heap-percent allows more");
    }

    /** How much of the heap an array of that length takes. */
    public static long heapSize(int bytes) {
        return bytes <= G1_REGION_BYTES / 2
                ? bytes
                : (bytes + ARRAY_HEADER + G1_REGION_BYTES - 1) / G1_REGION_BYTES * G1_REGION_BYTES;
    }

    /** For what the application sends, until it has arrived or its reply has. */
    public MemoryBudget sent() {
        return sent;
    }

    /** For changes that are not applied yet. They count for {@link #sent}, too, and leave half of it to others. */
    public MemoryBudget changes() {
        return changes;
    }

    /** For what other nodes send to handlers, until it is handled, and for the replies until they have arrived. */
    public MemoryBudget received() {
        return received;
    }

    /** For broadcasts that wait for a listener. */
    public MemoryBudget listenerQueues() {
        return listenerQueues;
    }

    /** How many bytes of broadcasts may be kept for nodes that missed them. */
    public long gossipCacheBytes() {
        return gossipCacheBytes;
    }

    /**
     * Registers the meters.
     *
     * @param gossipCacheUsed how many bytes of broadcasts are kept for nodes that missed them
     */
    public void bindTo(MeterRegistry registry, Supplier<Number> gossipCacheUsed) {
        bind(registry, "sent", sent::used, sent.max());
        bind(registry, "changes", changes::used, changes.max());
        bind(registry, "received", received::used, received.max());
        bind(registry, "heard", listenerQueues::used, listenerQueues.max());
        bind(registry, "kept", gossipCacheUsed, gossipCacheBytes);
    }

    private static void bind(MeterRegistry registry, String kind, Supplier<Number> used, long max) {
        Gauge.builder("barrel.p2p.memory.used", used)
                .description("Heap used by messages and broadcasts")
                .baseUnit("bytes")
                .tag("kind", kind)
                .register(registry);
        Gauge.builder("barrel.p2p.memory.max", () -> max)
                .description("Heap limit for messages and broadcasts")
                .baseUnit("bytes")
                .tag("kind", kind)
                .register(registry);
    }
}
