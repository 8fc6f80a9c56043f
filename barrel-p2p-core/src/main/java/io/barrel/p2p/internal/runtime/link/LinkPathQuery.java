package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the path statistics of links for the application. */
public final class LinkPathQuery {

    /** How many links are scanned before the loop does other work. */
    static final int BATCH = 64;

    /** How many callers may wait. */
    static final int MAX_PENDING = 64;

    private static final Comparator<PeerPath> NEAREST_FIRST =
            Comparator.comparing(PeerPath::roundTrip).thenComparing(PeerPath::node);

    private final LinkTable links;
    private final Loop loop;
    private final LoopCallQueue requests;
    private final InFlightLimit limit = new InFlightLimit("queries of paths", MAX_PENDING);

    /** Creates a query of the links of this table, which belongs to {@code loop}. */
    public LinkPathQuery(LinkTable links, Loop loop, LoopCallQueue requests) {
        this.links = links;
        this.loop = loop;
        this.requests = requests;
    }

    /** The paths to the wanted nodes that are linked, the nearest first. Any thread; the future always completes. */
    public CompletableFuture<List<PeerPath>> find(Predicate<NodeId> filter) {
        return requests.submit(limit, 0, new Scan(filter));
    }

    /** One scan of all links, in as many loop tasks as it takes. On the loop. */
    private final class Scan implements LoopCall.Task<List<PeerPath>> {

        private final Predicate<NodeId> filter;
        private final List<PeerPath> found = new ArrayList<>();
        private @Nullable Iterator<Link> remaining;

        Scan(Predicate<NodeId> filter) {
            this.filter = filter;
        }

        @Override
        public void begin(LoopCall<List<PeerPath>> request) {
            if (request.isDone()) {
                // The caller does not wait any more, or the node stops.
                return;
            }
            Iterator<Link> open = remaining == null ? links.links().iterator() : remaining;
            remaining = open;
            for (int scanned = 0; scanned < BATCH && open.hasNext(); scanned++) {
                Link link = open.next();
                if (filter.test(link.peer())) {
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
        public Exception rejectedException(String full) {
            return new IllegalStateException("Cannot list the paths to other nodes: " + full + ", try again later");
        }

        @Override
        public Exception stoppedException() {
            return new IllegalStateException("Cannot list the paths to other nodes: this node has stopped");
        }
    }
}
