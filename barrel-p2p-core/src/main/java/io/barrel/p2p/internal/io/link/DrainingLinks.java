package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Links that were superseded and are being drained. The node that dialled one closes it, because only that node knows
 * that nothing else will come on it; the other end does so only after a grace period. Goodbye and its acknowledgement
 * flush both directions, so that frames in flight arrive.
 */
final class DrainingLinks {

    /** How long a link may wait for its dialler to close it, in milliseconds. */
    static final long GRACE_MILLIS = 5_000;

    private final Loop loop;
    private final Map<Link, Loop.Cancellable> closing = new HashMap<>();

    DrainingLinks(Loop loop) {
        this.loop = loop;
    }

    void add(Link loser) {
        loser.watch(false);
        long delay = loser.dialled() ? 0 : GRACE_MILLIS;
        closing.put(loser, loop.schedule(() -> loser.close(CloseReason.SUPERSEDED), delay));
    }

    boolean contains(Link link) {
        return closing.containsKey(link);
    }

    void remove(Link link) {
        Loop.Cancellable grace = closing.remove(link);
        if (grace != null) {
            grace.cancel();
        }
    }

    /** Removes the links to a peer, whose frames are not accepted any more. */
    List<Link> removeAll(NodeId peer) {
        List<Link> links = closing.keySet().stream()
                .filter(link -> link.peer().equals(peer))
                .toList();
        links.forEach(this::remove);
        return links;
    }
}
