package io.barrel.p2p.internal.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LinkMigrationsTests {

    private static final NodeId SELF = NodeId.of("me@test");
    private static final NodeId PEER = NodeId.of("peer@test");

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor threads = new ManualExecutor();
    private final LoopCallQueue requests = new LoopCallQueue(loop, new CompletionBatcher(threads, loop));
    private final LinkTable links = new LinkTable(SELF, LinkConfig.DEFAULT, loop, new NoOpLinkOwner());
    private final NodeStatistics statistics = new NodeStatistics();
    private final LinkMigrations migrations = new LinkMigrations(links, requests, statistics);

    private CompletableFuture<PeerPath> migrate() {
        return migrations.migrate(PEER, Duration.ofSeconds(1));
    }

    private void run() {
        loop.advance(0);
        threads.runAll();
    }

    /** Each failure is counted once. */
    private void assertFailed(CompletableFuture<PeerPath> move, Reason reason) {
        assertThat(move)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(MigrationException.class, failure -> {
                    assertThat(failure.reason()).isEqualTo(reason);
                    assertThat(failure).hasMessageStartingWith("The link to peer@test was not moved: ");
                });
        assertThat(statistics.linksNotMoved(reason).sum()).isOne();
        assertThat(statistics.linksMoved().sum()).isZero();
    }

    @Test
    void pathAfterTheMoveIsReported() {
        links.linkUp(FakeLink.to(PEER), null);

        CompletableFuture<PeerPath> move = migrate();
        run();

        assertThat(move.join().node()).isEqualTo(PEER);
        assertThat(statistics.linksMoved().sum()).isOne();
    }

    @Test
    void nodeWithoutALinkHasNothingToMove() {
        CompletableFuture<PeerPath> move = migrate();
        run();

        assertFailed(move, Reason.NOT_LINKED);
    }

    @Test
    void linkOverRelaysIsNotMoved() {
        links.linkUp(FakeLink.over(new Route(List.of(SELF, NodeId.of("relay@test"), PEER))), null);

        CompletableFuture<PeerPath> move = migrate();
        run();

        assertFailed(move, Reason.RELAYED);
    }

    @Test
    void reasonOfTheTransportIsPassedOn() {
        FakeLink link = FakeLink.to(PEER);
        link.stuck = new MigrationException(Reason.TIMEOUT, "The link to peer@test was not moved: nothing came");
        links.linkUp(link, null);

        CompletableFuture<PeerPath> move = migrate();
        run();

        assertFailed(move, Reason.TIMEOUT);
    }

    @Test
    void linkThatEndsWhenItHasMovedHasNoPath() {
        FakeLink link = FakeLink.to(PEER);
        link.broken = true;
        links.linkUp(link, null);

        CompletableFuture<PeerPath> move = migrate();
        run();

        assertFailed(move, Reason.NOT_LINKED);
    }

    @Test
    void tooManyCallersAreRefused() {
        for (int i = 0; i < LinkMigrations.MAX_PENDING; i++) {
            assertThat(migrate()).isNotDone();
        }

        assertFailed(migrate(), Reason.REFUSED);
    }

    @Test
    void nodeThatStopsAnswersEachCaller() {
        CompletableFuture<PeerPath> move = migrate();

        requests.close();
        threads.runAll();

        assertFailed(move, Reason.NOT_LINKED);
    }
}
