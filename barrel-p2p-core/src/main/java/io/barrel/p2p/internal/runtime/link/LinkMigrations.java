package io.barrel.p2p.internal.runtime.link;

import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs the link migrations that the application requests, and counts their results. */
public final class LinkMigrations {

    /** How many may be in flight. */
    static final int MAX_PENDING = 64;

    private final LinkTable links;
    private final LoopCallQueue requests;
    private final NodeStatistics statistics;
    private final InFlightLimit limit = new InFlightLimit("migrations", MAX_PENDING);

    /** Creates an instance that migrates the links of this table. */
    public LinkMigrations(LinkTable links, LoopCallQueue requests, NodeStatistics statistics) {
        this.links = links;
        this.requests = requests;
        this.statistics = statistics;
    }

    /** See {@link io.barrel.p2p.path.Paths#migrate}. Any thread; the future always completes. */
    public CompletableFuture<PeerPath> migrate(NodeId peer, Duration timeout) {
        return requests.submit(
                limit,
                0,
                LoopCall.Task.of(
                        request -> begin(peer, timeout, request),
                        full -> failure(peer, Reason.REFUSED, full + ", try again later"),
                        () -> failure(peer, Reason.NOT_LINKED, "this node has stopped")));
    }

    private void begin(NodeId peer, Duration timeout, LoopCall<PeerPath> request) {
        Link link = links.link(peer).orElse(null);
        if (link == null) {
            request.fail(failure(peer, Reason.NOT_LINKED, "there is none"));
        } else if (link.route().isPresent()) {
            request.fail(failure(peer, Reason.RELAYED, "it is relayed through other nodes"));
        } else {
            link.migrate(timeout.toMillis(), failure -> ended(request, link, failure));
        }
    }

    private void ended(LoopCall<PeerPath> request, Link link, @Nullable MigrationException failure) {
        PeerPath path = link.path().orElse(null);
        if (failure != null) {
            request.fail(counted(failure));
        } else if (path == null) {
            request.fail(failure(link.peer(), Reason.NOT_LINKED, "it has ended"));
        } else {
            statistics.linksMoved().increment();
            request.complete(path);
        }
    }

    private MigrationException failure(NodeId peer, Reason reason, String why) {
        return counted(new MigrationException(reason, "The link to " + peer + " was not moved: " + why));
    }

    private MigrationException counted(MigrationException failure) {
        statistics.linksNotMoved(failure.reason()).increment();
        return failure;
    }
}
