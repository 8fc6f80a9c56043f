package io.barrel.p2p.test.internal.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Restores the order of messages and drops duplicates. Confined to the loop. */
final class ReorderBuffer {

    private final Consumer<MemoryMessage> receiver;
    private final Map<Long, MemoryMessage> outOfOrder = new HashMap<>();
    private long expected;

    ReorderBuffer(Consumer<MemoryMessage> receiver) {
        this.receiver = receiver;
    }

    void onMessage(long number, MemoryMessage message) {
        if (number < expected) {
            return;
        }
        outOfOrder.put(number, message);
        for (MemoryMessage next = outOfOrder.remove(expected); next != null; next = outOfOrder.remove(expected)) {
            expected++;
            receiver.accept(next);
        }
    }
}
