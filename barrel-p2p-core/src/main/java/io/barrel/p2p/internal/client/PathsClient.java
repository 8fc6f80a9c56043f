package io.barrel.p2p.internal.client;

import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The paths of a node that may be started and stopped; none while it does not run. Any thread. */
public final class PathsClient implements Paths {

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    private final Supplier<Optional<? extends PathPort>> running;

    /**
     * The paths of the node that currently runs.
     *
     * @param running the running node; empty while none runs
     */
    public PathsClient(Supplier<Optional<? extends PathPort>> running) {
        this.running = running;
    }

    @Override
    public CompletionStage<List<PeerPath>> all() {
        return paths(peer -> true);
    }

    @Override
    public CompletionStage<Optional<PeerPath>> to(NodeId peer) {
        return paths(peer::equals).thenApply(paths -> paths.stream().findFirst());
    }

    @Override
    public CompletionStage<PeerPath> migrate(NodeId peer, Duration timeout) {
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("the timeout must be 1 ms to 1 minute, not " + timeout);
        }
        return running.get()
                .map(node -> node.migrate(peer, timeout))
                .orElseGet(() -> CompletableFuture.failedFuture(new MigrationException(
                        MigrationException.Reason.NOT_LINKED,
                        "Cannot move the link to " + peer + ": this node is not running")));
    }

    private CompletableFuture<List<PeerPath>> paths(Predicate<NodeId> filter) {
        PathPort node = running.get().orElse(null);
        return node == null ? CompletableFuture.completedFuture(List.of()) : node.paths(filter);
    }
}
