package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Broadcasts kept for nodes that ask for them; bounded by age, bytes and number. */
final class MessageCache {

    /** The memory that a broadcast takes besides its payload, in bytes, roughly: its entry, id, topic and buffer. */
    static final int OVERHEAD = 384;

    /** How often one broadcast is sent to the same peer on request: an answer may be lost, but not every time. */
    static final int MAX_RESENDS = 8;

    /** How many broadcasts are announced again to a member: so few that it still remembers the ids it has seen. */
    private static final int MAX_OWED = SeenIds.MAX_SIZE / 4;

    private final long ageMillis;
    private final long maxBytes;
    private final Map<MessageId, CachedPush> cached = new HashMap<>();
    private final Deque<CachedPush> eldestFirst = new ArrayDeque<>();
    private long bytes;
    private long newestOverflowed = Long.MIN_VALUE;

    /** A broadcast as it is passed on, and the peer it came from; null if it was published here. */
    static final class CachedPush {

        private final Push push;
        private final @Nullable NodeId from;
        private final long since;
        private final List<NodeId> sentTo = new ArrayList<>(0);
        private final boolean unsent;
        private boolean pushed;

        private CachedPush(Push push, @Nullable NodeId from, long since, boolean unsent) {
            this.push = push;
            this.from = from;
            this.since = since;
            this.unsent = unsent && isOfApplication();
        }

        Push push() {
            return push;
        }

        @Nullable
        NodeId from() {
            return from;
        }

        /**
         * Whether the peer may be sent the broadcast once more; if so, it is counted. Otherwise it could ask for the
         * same one forever.
         */
        boolean tryResend(NodeId peer) {
            return Collections.frequency(sentTo, peer) < MAX_RESENDS && sentTo.add(peer);
        }

        /** Whether the application published the broadcast. Anti-entropy repairs the loss of internal broadcasts. */
        private boolean isOfApplication() {
            return !push.topic().startsWith(Gossip.RESERVED_PREFIX);
        }

        private int bytes() {
            return sizeOf(push);
        }
    }

    static int sizeOf(Push push) {
        return push.payload().remaining() + Bounds.bytes(push.context()) + OVERHEAD;
    }

    MessageCache(long ageMillis, long maxBytes) {
        this.ageMillis = ageMillis;
        this.maxBytes = maxBytes;
    }

    /** Keeps a broadcast, unless it is kept already. It is unsent if this node has published it without a neighbour. */
    void add(Push push, @Nullable NodeId from, long now, boolean unsent) {
        CachedPush added = new CachedPush(push, from, now, unsent);
        if (cached.putIfAbsent(push.id(), added) != null) {
            return;
        }
        eldestFirst.add(added);
        bytes += added.bytes();
        // Not more than the ids that are remembered, so that a kept broadcast is hardly ever taken for a new one.
        while (bytes > maxBytes || cached.size() > SeenIds.MAX_SIZE) {
            CachedPush eldest = eldestFirst.remove();
            evict(eldest);
            if (eldest.isOfApplication()) {
                newestOverflowed = eldest.since;
            }
        }
    }

    /** Notes that a broadcast was sent in full when it was published. */
    void onPushed(MessageId id) {
        CachedPush sent = cached.get(id);
        if (sent != null) {
            sent.pushed = true;
        }
    }

    /** Whether a broadcast of the application from that time or later would still be kept if there had been room. */
    boolean hasOverflowed(long since, long now) {
        return newestOverflowed >= since && now < newestOverflowed + ageMillis;
    }

    private void evict(CachedPush eldest) {
        cached.remove(eldest.push().id());
        bytes -= eldest.bytes();
    }

    @Nullable
    CachedPush get(MessageId id) {
        return cached.get(id);
    }

    /**
     * Selects from the broadcasts cached at {@code since} or later, oldest first: the newest {@code max}, the unsent
     * ones, and those of the application since {@code owedSince}.
     */
    List<Push> newest(int max, long since, long owedSince) {
        List<Push> newest = new ArrayList<>();
        Iterator<CachedPush> newestFirst = eldestFirst.descendingIterator();
        while (newestFirst.hasNext()) {
            CachedPush next = newestFirst.next();
            if (next.since < since) {
                break;
            }
            boolean owed = next.since >= owedSince && next.isOfApplication() && newest.size() < MAX_OWED;
            if (newest.size() < max || next.unsent || owed) {
                newest.add(next.push());
            }
        }
        Collections.reverse(newest);
        return newest;
    }

    /** The application's broadcasts from a span of time, oldest first: all, or those that no peer was sent in full. */
    List<Push> published(long since, long until, boolean all) {
        return eldestFirst.stream()
                .filter(next -> next.from == null && next.isOfApplication())
                .filter(next -> next.since >= since && next.since <= until)
                .filter(next -> all || (!next.pushed && next.sentTo.isEmpty()))
                .map(CachedPush::push)
                .toList();
    }

    void expire(long now) {
        for (CachedPush eldest = eldestFirst.peek();
                eldest != null && now - eldest.since >= ageMillis;
                eldest = eldestFirst.peek()) {
            evict(eldestFirst.remove());
        }
    }

    int size() {
        return cached.size();
    }

    long bytes() {
        return bytes;
    }
}
