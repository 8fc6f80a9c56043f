package io.barrel.p2p.internal.protocol.rpc;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The conversations of one side with one peer, by their addresses. Idle ones give way to new ones, so that a flood of
 * wrong addresses does not lock the right ones out. Only the receiver must keep those that have reached a handler.
 */
final class ConversationTable {

    /** How many addresses of one node another may use. */
    static final int MAX = 4_096;

    /** How many conversations are examined for a new address. */
    private static final int MAX_EXAMINED = 8;

    private final Map<String, Conversation> byAddress = new LinkedHashMap<>();

    /** Those that may be dropped when they are idle, in the order in which they are examined. */
    private final Set<Conversation> droppable = new LinkedHashSet<>();

    @Nullable
    Conversation get(String address) {
        return byAddress.get(address);
    }

    Collection<Conversation> values() {
        return byAddress.values();
    }

    /** Whether a conversation with that address may be added. Drops an idle one if it must. */
    boolean makeRoomFor(String address) {
        if (byAddress.size() < MAX || byAddress.containsKey(address)) {
            return true;
        }
        for (int examined = 0; examined < MAX_EXAMINED && !droppable.isEmpty(); examined++) {
            Conversation next = droppable.iterator().next();
            droppable.remove(next);
            if (next.isIdle()) {
                byAddress.remove(next.address);
                return true;
            }
            droppable.add(next);
        }
        return false;
    }

    /** Returns the conversation that it replaces. */
    @Nullable
    Conversation put(Conversation conversation) {
        Conversation former = remove(conversation.address);
        byAddress.put(conversation.address, conversation);
        droppable.add(conversation);
        return former;
    }

    /** A message may have reached a handler, so the conversation must stay to recognize a duplicate of it. */
    void onHandled(Conversation conversation) {
        if (!droppable.isEmpty()) {
            droppable.remove(conversation);
        }
    }

    @Nullable
    Conversation remove(String address) {
        Conversation removed = byAddress.remove(address);
        droppable.remove(removed);
        return removed;
    }

    void removeIf(Predicate<Conversation> condition) {
        byAddress.values().removeIf(condition);
        droppable.removeIf(condition);
    }

    boolean isEmpty() {
        return byAddress.isEmpty();
    }
}
