package io.barrel.p2p.internal.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LinkPathQueryTests {

    private static final int MANY = 3 * LinkPathQuery.BATCH;

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor threads = new ManualExecutor();
    private final LoopCallQueue requests = new LoopCallQueue(loop, new CompletionBatcher(threads, loop));
    private final LinkTable links = new LinkTable(NodeId.of("me@test"), LinkConfig.DEFAULT, loop, new NoOpLinkOwner());
    private final LinkPathQuery paths = new LinkPathQuery(links, loop, requests);
    private final List<NodeId> queried = new ArrayList<>();

    private FakeLink link(int number, long rttMillis) {
        FakeLink link = FakeLink.to(NodeId.of("n" + number + "@test"));
        link.rttMillis = rttMillis;
        links.linkUp(link, null);
        return link;
    }

    /** Requests all paths, and records which links the node has queried. */
    private CompletableFuture<List<PeerPath>> all() {
        return paths.find(peer -> {
            queried.add(peer);
            return true;
        });
    }

    private void run() {
        loop.advance(0);
        threads.runAll();
    }

    @Test
    void nearestComesFirst() {
        link(1, 30);
        link(2, 10);
        link(3, 20);

        CompletableFuture<List<PeerPath>> found = all();
        run();

        assertThat(found.join())
                .extracting(path -> path.node().value())
                .containsExactly("n2@test", "n3@test", "n1@test");
    }

    @Test
    void onlyWantedPathsAreReported() {
        link(1, 10);
        FakeLink wanted = link(2, 20);

        CompletableFuture<List<PeerPath>> found = paths.find(wanted.peer()::equals);
        run();

        assertThat(found.join())
                .singleElement()
                .returns(wanted.peer(), PeerPath::node)
                .returns(Duration.ofMillis(20), PeerPath::roundTrip);
    }

    @Test
    void scanOfManyLinksYieldsTheLoop() {
        for (int i = 0; i < MANY; i++) {
            link(i, i);
        }
        List<Integer> between = new ArrayList<>();

        CompletableFuture<List<PeerPath>> found = all();
        loop.execute(() -> between.add(queried.size()));
        run();

        assertThat(between).containsExactly(LinkPathQuery.BATCH);
        assertThat(found.join()).hasSize(MANY);
    }

    @Test
    void callerThatDoesNotWaitAnyMoreCostsNothing() {
        for (int i = 0; i < MANY; i++) {
            link(i, i);
        }

        CompletableFuture<List<PeerPath>> found = all();
        loop.execute(() -> found.cancel(false));
        run();

        assertThat(queried).hasSizeLessThan(MANY);
    }

    @Test
    void linkThatEndedIsNotReported() {
        FakeLink gone = link(1, 10);
        links.linkDown(gone, new LinkEnd(LinkEnd.By.US, CloseReason.IDLE));

        CompletableFuture<List<PeerPath>> found = all();
        run();

        assertThat(found.join()).isEmpty();
    }

    @Test
    void tooManyCallersAreRefused() {
        for (int i = 0; i < LinkPathQuery.MAX_PENDING; i++) {
            assertThat(all()).isNotDone();
        }

        assertThat(all())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining("64 queries of paths are already in flight");
    }

    @Test
    void nodeThatStopsAnswersEachCaller() {
        CompletableFuture<List<PeerPath>> found = all();

        requests.close();
        threads.runAll();

        assertThat(found)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class)
                .withMessageContaining("this node has stopped");
    }
}
