package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The messaging state for one peer: its conversations, its link state and the memory it uses. */
final class PeerSession {

    /** How long all replies are kept for a node that cannot be reached, in milliseconds: it may reach this one. */
    static final long UNREACHABLE_GRACE_MILLIS = 5_000;

    /** How long an idle conversation is kept, in milliseconds: no message is retransmitted later than that. */
    private static final long IDLE_RETENTION_MILLIS = 15 * 60_000;

    final NodeId node;

    /** Conversations in which this node sends messages to addresses of the other. */
    final ConversationTable clientConversations = new ConversationTable();

    /** Conversations in which the other sends messages to addresses of this node. */
    final ConversationTable serverConversations = new ConversationTable();

    /** The conversations of both kinds that wait for a lane to become writable. */
    final LaneQueues queues = new LaneQueues();

    long incarnation;
    boolean linked;
    boolean connecting;

    /** Releases the memory of replies that were acknowledged or discarded. */
    final Consumer<OutboundMessage> replyReleaser = reply -> release(reply.memory());

    private final MemoryBudget budget;
    private long memory;

    /** Since when the peer cannot be reached; 0 if it can, or if that was not tried. */
    private long unreachableSince;

    PeerSession(NodeId node, MemoryBudget budget) {
        this.node = node;
        this.budget = budget;
    }

    /** How much memory the peer's messages and the replies to them take. */
    long memory() {
        return memory;
    }

    /**
     * Whether that much memory can be reserved for the peer's messages. Headroom is left for replies, which free other
     * memory.
     */
    boolean canReserve(long size) {
        return budget.isFairShare(memory + size) && budget.used() + size <= budget.max() - budget.max() / 4;
    }

    /** Reserves memory for an inbound message, if there is enough. */
    boolean tryReserve(long size) {
        boolean reserved = canReserve(size) && budget.tryReserve(size, budget.max() / 4);
        memory += reserved ? size : 0;
        return reserved;
    }

    /** Reserves memory for a reply. */
    void reserveForReply(OutboundMessage reply) {
        memory += reply.memory();
        budget.forceReserve(reply.memory());
    }

    /** Releases reserved memory. After a stop nothing is left to release. */
    void release(long size) {
        long reserved = Math.min(size, memory);
        memory -= reserved;
        budget.release(reserved);
    }

    /** All conversations of both kinds. */
    Stream<Conversation> conversations() {
        return Stream.concat(clientConversations.values().stream(), serverConversations.values().stream());
    }

    boolean isIdle() {
        return conversations().allMatch(Conversation::isIdle);
    }

    boolean needsLink() {
        return conversations().anyMatch(Conversation::needsLink);
    }

    boolean hasUnacked() {
        return conversations().anyMatch(conversation -> conversation.sendWindow.hasUnacked());
    }

    void onLinked(long newIncarnation) {
        incarnation = newIncarnation;
        linked = true;
        connecting = false;
        unreachableSince = 0;
        queues.clear();
    }

    /** The peer could not be reached. */
    void markUnreachable(long now) {
        unreachableSince = unreachableSince == 0 ? Math.max(1, now) : unreachableSince;
    }

    /** Whether the peer cannot be reached, and replies are kept for it. */
    boolean hasUndeliverableReplies() {
        return unreachableSince != 0
                && serverConversations.values().stream()
                        .anyMatch(conversation -> conversation.sendWindow.hasUndeliveredPayload());
    }

    /** Whether the peer could not be reached for some time. */
    boolean isGraceExpired(long now) {
        return unreachableSince != 0 && now - unreachableSince >= UNREACHABLE_GRACE_MILLIS;
    }

    /** Whether the peer has been unreachable for so long that it will not retransmit any request. */
    boolean isRetentionExpired(long now) {
        return unreachableSince != 0 && now - unreachableSince > IDLE_RETENTION_MILLIS;
    }

    /** Removes conversations that ended long ago; true if none is left. */
    boolean removeIdle(long now) {
        Predicate<Conversation> expired =
                conversation -> conversation.isIdle() && now - conversation.lastUsed > IDLE_RETENTION_MILLIS;
        clientConversations.removeIf(expired);
        serverConversations.removeIf(expired);
        // A handler may still be running for this peer. The memory of its message must be released if this node stops
        // first.
        return !linked && memory == 0 && clientConversations.isEmpty() && serverConversations.isEmpty();
    }
}
