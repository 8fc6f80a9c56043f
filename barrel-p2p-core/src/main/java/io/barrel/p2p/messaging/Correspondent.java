package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The messaging state for one peer: its conversations, its link state and the memory it uses. */
final class Correspondent {

    /** Max addresses of this node that the peer may send messages to at the same time. */
    static final int MAX_ANSWERING = 4_096;

    /** How long all replies are kept for a node that cannot be reached, in milliseconds: it may reach this one. */
    static final long GONE = 5_000;

    /** How long an idle conversation is kept, in milliseconds: no message is retransmitted later than that. */
    private static final long REMEMBERED = 15 * 60_000;

    final NodeId node;

    /** Conversations in which this node sends messages to addresses of the other. */
    final Map<String, Conversation> calling = new LinkedHashMap<>();

    /** Conversations in which the other sends messages to addresses of this node. */
    final Map<String, Conversation> answering = new LinkedHashMap<>();

    /** The conversations of both kinds that wait for a lane to become writable. */
    final LaneQueues queues = new LaneQueues();

    long incarnation;
    boolean linked;
    boolean connecting;

    /** Releases the memory of replies that were acknowledged or discarded. */
    final Consumer<Item> heard = reply -> giveBack(reply.memory());

    private final Budget budget;
    private long memory;

    /** Since when it cannot be reached; 0 if it can, or if that was not tried. */
    private long goneSince;

    Correspondent(NodeId node, Budget budget) {
        this.node = node;
        this.budget = budget;
    }

    /** How much memory its messages take, and the replies to it. */
    long memory() {
        return memory;
    }

    /** Whether that much memory can be reserved for its messages. Headroom is left for replies, which free others. */
    boolean mayTake(long size) {
        return budget.mayHold(memory + size) && budget.used() + size <= budget.most() - budget.most() / 4;
    }

    /** Reserves memory for an inbound message, if there is enough. */
    boolean take(long size) {
        boolean taken = mayTake(size) && budget.take(size, budget.most() / 4);
        memory += taken ? size : 0;
        return taken;
    }

    /** Reserves memory for a reply. */
    void keep(Item reply) {
        memory += reply.memory();
        budget.add(reply.memory());
    }

    /** Releases reserved memory. After a stop nothing is left to release. */
    void giveBack(long size) {
        long taken = Math.min(size, memory);
        memory -= taken;
        budget.giveBack(taken);
    }

    /** All conversations of both kinds. */
    Stream<Conversation> conversations() {
        return Stream.concat(calling.values().stream(), answering.values().stream());
    }

    boolean isIdle() {
        return conversations().allMatch(Conversation::isIdle);
    }

    boolean needsLink() {
        return conversations().anyMatch(Conversation::needsLink);
    }

    boolean awaitsReceipt() {
        return conversations().anyMatch(conversation -> conversation.out.awaitsReceipt());
    }

    /** Whether the peer may begin another conversation. */
    boolean hasRoom() {
        return answering.size() < MAX_ANSWERING;
    }

    void linked(long newIncarnation) {
        incarnation = newIncarnation;
        linked = true;
        connecting = false;
        goneSince = 0;
        queues.clear();
    }

    /** It could not be reached. */
    void missed(long now) {
        goneSince = goneSince == 0 ? Math.max(1, now) : goneSince;
    }

    /** Whether it cannot be reached, and replies are kept for it. */
    boolean isMissed() {
        return goneSince != 0 && answering.values().stream().anyMatch(conversation -> conversation.out.hasContent());
    }

    /** Whether it could not be reached for some time. */
    boolean isGone(long now) {
        return goneSince != 0 && now - goneSince >= GONE;
    }

    /** Whether it has been unreachable for so long that it will not retransmit any request. */
    boolean isLost(long now) {
        return goneSince != 0 && now - goneSince > REMEMBERED;
    }

    /** Removes conversations that ended long ago; true if none is left. */
    boolean forget(long now) {
        Predicate<Conversation> over =
                conversation -> conversation.isIdle() && now - conversation.lastUsed > REMEMBERED;
        calling.values().removeIf(over);
        answering.values().removeIf(over);
        // A handler may still be running for it. Its memory must be released if this node stops first.
        return !linked && memory == 0 && calling.isEmpty() && answering.isEmpty();
    }
}
