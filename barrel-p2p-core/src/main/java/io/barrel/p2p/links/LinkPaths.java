package io.barrel.p2p.links;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the path statistics of links for the application. */
public final class LinkPaths {

    /** How many links are scanned before the loop does other work. */
    static final int TURN = 64;

    /** How many callers may wait. */
    static final int MOST = 64;

    private static final Comparator<PeerPath> NEAREST_FIRST =
            Comparator.comparing(PeerPath::roundTrip).thenComparing(PeerPath::node);

    private final LinkTable links;
    private final Loop loop;
    private final Requests requests;
    private final Limit limit = new Limit("looks at paths", MOST);

    /** For these links, which belong to that loop. */
    public LinkPaths(LinkTable links, Loop loop, Requests requests) {
        this.links = links;
        this.loop = loop;
        this.requests = requests;
    }

    /** The paths to the wanted nodes that are linked, the nearest first. Any thread; the future always completes. */
    public CompletableFuture<List<PeerPath>> find(Predicate<NodeId> wanted) {
        return requests.submit(limit, 0, new Look(wanted));
    }

    /** One scan of all links, in as many loop tasks as it takes. On the loop. */
    private final class Look implements Request.Task<List<PeerPath>> {

        private final Predicate<NodeId> wanted;
        private final List<PeerPath> found = new ArrayList<>();
        private @Nullable Iterator<Link> left;

        Look(Predicate<NodeId> wanted) {
            this.wanted = wanted;
        }

        @Override
        public void begin(Request<List<PeerPath>> request) {
            if (request.isEnded()) {
                // The caller does not wait any more, or the node stops.
                return;
            }
            Iterator<Link> open = left == null ? links.links().iterator() : left;
            left = open;
            for (int looked = 0; looked < TURN && open.hasNext(); looked++) {
                Link link = open.next();
                if (wanted.test(link.peer())) {
                    link.path().ifPresent(found::add);
                }
            }
            if (open.hasNext()) {
                loop.execute(request);
            } else {
                found.sort(NEAREST_FIRST);
                request.complete(List.copyOf(found));
            }
        }

        @Override
        public Exception refused(String full) {
            return new IllegalStateException("Cannot look at the paths to other nodes: " + full + ", try again later");
        }

        @Override
        public Exception stopped() {
            return new IllegalStateException("Cannot look at the paths to other nodes: this node has stopped");
        }
    }
}
