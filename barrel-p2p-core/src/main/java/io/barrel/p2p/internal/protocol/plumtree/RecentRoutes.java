package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers whether the recent broadcasts of each origin and topic took the tree or were sent directly. A broadcast
 * could overtake those that took the other route, so a node repeats them on the new route first. Their ids make that
 * idempotent.
 */
final class RecentRoutes {

    /** A broadcast has arrived after this time, or is being repaired. */
    static final long WINDOW_MILLIS = 2_000;
    /** What a copy costs besides its payload, in bytes. */
    private static final int COPY_BYTES = 128;

    /** The least recently used first. */
    private final Map<Source, Window> windows = new LinkedHashMap<>(16, 0.75f, true);

    private record Source(NodeId origin, String topic) {}

    private record Sent(MessageId id, long at, int bytes) {}

    private static final class Window {

        final Deque<Sent> oldestFirst = new ArrayDeque<>();
        long bytes;
        boolean direct;
        /** How many broadcasts have taken the current route. */
        long sinceChange;

        void expire(long now) {
            while (!oldestFirst.isEmpty() && now - oldestFirst.element().at() > WINDOW_MILLIS) {
                bytes -= oldestFirst.remove().bytes();
            }
        }
    }

    /** The bytes of an origin's recent broadcasts of a topic, on both routes. */
    long bytes(NodeId origin, String topic, long now) {
        Window window = windows.get(new Source(origin, topic));
        if (window == null) {
            return 0;
        }
        window.expire(now);
        return window.bytes;
    }

    /** Notes the route of a broadcast. If the route has changed, returns the broadcasts that it could overtake. */
    List<MessageId> add(Push push, boolean direct, long now) {
        expire(now);
        Window window = windows.computeIfAbsent(new Source(push.origin(), push.topic()), source -> new Window());
        window.expire(now);
        List<MessageId> overtaken = List.of();
        if (window.direct != direct) {
            overtaken = window.oldestFirst.stream()
                    .skip(Math.max(0, window.oldestFirst.size() - window.sinceChange))
                    .map(Sent::id)
                    .toList();
            window.direct = direct;
            window.sinceChange = 0;
        }
        Sent sent = new Sent(push.id(), now, push.payload().remaining() + Bounds.bytes(push.context()) + COPY_BYTES);
        window.oldestFirst.add(sent);
        window.bytes += sent.bytes();
        window.sinceChange++;
        return overtaken;
    }

    /** Whether a recent broadcast of the same origin and topic is remembered. */
    boolean knowsSourceOf(Push push) {
        return !windows.isEmpty() && windows.containsKey(new Source(push.origin(), push.topic()));
    }

    /** Forgets the sources without a recent broadcast. */
    void expire(long now) {
        for (Iterator<Window> oldestFirst = windows.values().iterator(); oldestFirst.hasNext(); oldestFirst.remove()) {
            Window window = oldestFirst.next();
            window.expire(now);
            if (!window.oldestFirst.isEmpty()) {
                return;
            }
        }
    }
}
