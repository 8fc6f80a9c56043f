package io.barrel.p2p.links;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs the link migrations that the application requests, and counts their results. */
public final class LinkMigrations {

    /** How many may be in flight. */
    static final int MOST = 64;

    private final LinkTable links;
    private final Requests requests;
    private final NodeStatistics statistics;
    private final Limit limit = new Limit("migrations", MOST);

    /** For these links. */
    public LinkMigrations(LinkTable links, Requests requests, NodeStatistics statistics) {
        this.links = links;
        this.requests = requests;
        this.statistics = statistics;
    }

    /** See {@link io.barrel.p2p.path.Paths#migrate}. Any thread; the future always completes. */
    public CompletableFuture<PeerPath> migrate(NodeId peer, Duration timeout) {
        return requests.submit(limit, 0, new Move(peer, timeout.toMillis()));
    }

    /** One attempt to move a link. */
    private final class Move implements Request.Task<PeerPath> {

        private final NodeId peer;
        private final long boundMillis;

        Move(NodeId peer, long boundMillis) {
            this.peer = peer;
            this.boundMillis = boundMillis;
        }

        @Override
        public void begin(Request<PeerPath> request) {
            Link link = links.link(peer).orElse(null);
            if (link == null) {
                request.fail(counted(failure(Reason.NOT_LINKED, "there is none")));
            } else if (link.route().isPresent()) {
                request.fail(counted(failure(Reason.RELAYED, "other nodes pass its packets on")));
            } else {
                link.migrate(boundMillis, failure -> ended(request, link, failure));
            }
        }

        private void ended(Request<PeerPath> request, Link link, @Nullable MigrationException failure) {
            PeerPath path = link.path().orElse(null);
            if (failure != null) {
                request.fail(counted(failure));
            } else if (path == null) {
                request.fail(counted(failure(Reason.NOT_LINKED, "it has ended")));
            } else {
                statistics.linksMoved().increment();
                request.complete(path);
            }
        }

        @Override
        public Exception refused(String full) {
            return counted(failure(Reason.REFUSED, full + ", try again later"));
        }

        @Override
        public Exception stopped() {
            return counted(failure(Reason.NOT_LINKED, "this node has stopped"));
        }

        private MigrationException failure(Reason reason, String why) {
            return new MigrationException(reason, "The link to " + peer + " was not moved: " + why);
        }

        private MigrationException counted(MigrationException failure) {
            statistics.linksNotMoved(failure.reason()).increment();
            return failure;
        }
    }
}
