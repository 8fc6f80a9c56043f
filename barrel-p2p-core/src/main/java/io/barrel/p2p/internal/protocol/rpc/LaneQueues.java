package io.barrel.p2p.internal.protocol.rpc;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The conversations with a node that wait for a lane of the link to become writable, in FIFO order. */
final class LaneQueues {

    private final Map<Integer, Set<Conversation>> queues = new HashMap<>();

    /** Adds a conversation behind the others that wait for its lane, unless it waits already. */
    void add(Conversation conversation) {
        queues.computeIfAbsent(conversation.lane(), lane -> new LinkedHashSet<>())
                .add(conversation);
    }

    boolean isEmpty(int lane) {
        return queues.getOrDefault(lane, Set.of()).isEmpty();
    }

    /** Removes the next one; null if none waits for that lane. */
    @Nullable
    Conversation poll(int lane) {
        Set<Conversation> queue = queues.getOrDefault(lane, Set.of());
        Iterator<Conversation> first = queue.iterator();
        if (!first.hasNext()) {
            return null;
        }
        Conversation next = first.next();
        first.remove();
        return next;
    }

    void clear() {
        queues.clear();
    }
}
