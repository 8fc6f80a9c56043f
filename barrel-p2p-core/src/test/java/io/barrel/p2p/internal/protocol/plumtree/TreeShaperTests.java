package io.barrel.p2p.internal.protocol.plumtree;

import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.announcement;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.bytes;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.id;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.ihave;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.node;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.push;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Graft;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Prune;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What keeps the tree connected while its edges change. */
class TreeShaperTests {

    private static final Graft EMPTY_GRAFT = new Graft(List.of());

    private final PlumtreeFixture machine = PlumtreeFixture.with("parent", "child", "x", "y")
            .receive("x", new Prune())
            .receive("y", new Prune());

    private static Push of(String origin, long number) {
        return new Push(id(number), "topic", node(origin), 1, bytes("payload"), Map.of(), 0);
    }

    @Test
    void lossOfAnEagerNeighbourMakesTheLazyEdgesEagerAtBothEnds() {
        machine.down("parent");

        assertThat(machine.eager()).containsExactly("child", "x", "y");
        assertThat(machine.receivers(Graft.class)).containsExactly("child", "x", "y");
        assertThat(machine.sent("x", Graft.class)).containsExactly(EMPTY_GRAFT);
    }

    @Test
    void lossOfALazyNeighbourChangesNothing() {
        assertThat(machine.down("x").sent()).isEmpty();
        assertThat(machine.lazy()).containsExactly("y");
    }

    @Test
    void emptyGraftOverAnEagerEdgeMakesOneLazyEdgeEagerAndGoesNoFurther() {
        assertThat(machine.receive("parent", EMPTY_GRAFT).receivers(Graft.class))
                .containsExactly("x");
        assertThat(machine.receive("parent", EMPTY_GRAFT).receivers(Graft.class))
                .containsExactly("y");
        assertThat(machine.receive("parent", EMPTY_GRAFT).sent()).isEmpty();
    }

    @Test
    void emptyGraftThatCrossesThisNodesOwnAsksForNothing() {
        machine.receive("parent", EMPTY_GRAFT);

        assertThat(machine.receive("x", EMPTY_GRAFT).sent()).isEmpty();
        assertThat(machine.advance(PruneArbiter.CONCURRENT_MILLIS)
                        .receive("x", EMPTY_GRAFT)
                        .receivers(Graft.class))
                .containsExactly("y");
    }

    @Test
    void emptyGraftThatCrossesAPruneIsAnswered() {
        machine.receive("parent", push(1, 1)).receive("child", push(1, 3));

        assertThat(machine.receive("child", EMPTY_GRAFT).sent("child", Graft.class))
                .containsExactly(EMPTY_GRAFT);
        assertThat(machine.receive("child", EMPTY_GRAFT).sent()).isEmpty();
    }

    @Test
    void nodeOfAFullMeshRepairsNoTree() {
        machine.handle(tree -> Stream.of("child", "x", "y").forEach(name -> tree.onMemberUp(node(name), 0)));

        assertThat(machine.down("parent").sent()).isEmpty();
    }

    @Test
    void duplicatePrunesNothingIfTheFirstCopyCameOverAnEdgeThatIsGone() {
        machine.receive("parent", push(1, 1)).down("parent");

        assertThat(machine.receive("x", push(1, 3)).sent()).isEmpty();
    }

    @Test
    void broadcastThatANodeForwardsWhileItLeavesPrunesNothing() {
        PlumtreeFixture leaving = PlumtreeFixture.with("a", "b");
        leaving.handle(tree -> tree.onLeaving(leaving.now)).receive("a", push(1, 1));

        machine.receive("x", leaving.sent("b", Push.class).get(0));

        assertThat(machine.receive("parent", push(1, 3)).sent()).isEmpty();
    }

    @Test
    void edgeThatBecomesEagerCarriesWhatWaitsToBeAnnounced() {
        machine.receive("parent", push(1, 1)).receive("x", EMPTY_GRAFT);

        assertThat(machine.sent("x", Push.class)).containsExactly(push(1, 2).keepingTree());
        assertThat(machine.advance(50).announced("x")).isEmpty();
        assertThat(machine.announced("y")).containsExactly(announcement(1, 2));
    }

    @Test
    void congestedNeighbourStillGetsOnlyTheAnnouncement() {
        machine.congested.add(node("x"));

        machine.receive("parent", push(1, 1)).receive("x", EMPTY_GRAFT);

        assertThat(machine.sent()).isEmpty();
        assertThat(machine.advance(50).announced("x")).containsExactly(announcement(1, 2));
    }

    @Test
    void broadcastOfANodeThatLeavesChangesNoEdge() {
        PlumtreeFixture leaving = PlumtreeFixture.with("a");
        leaving.handle(tree -> tree.onLeaving(leaving.now)).publish("farewell");
        Push farewell = leaving.sent("a", Push.class).get(0).after(9);

        machine.receive("parent", farewell);

        assertThat(machine.receivers(Push.class)).containsExactly("child");
        assertThat(machine.receive("child", farewell).sent()).isEmpty();
        assertThat(machine.receive("x", ihave(new GossipMessage.Announcement(farewell.id(), 0)))
                        .sent())
                .isEmpty();
    }

    @Test
    void pruneIsUndoneIfABroadcastOfALesserOriginMayBePruningToo() {
        machine.receive("parent", of("m", 1)).receive("child", of("m", 1));
        assertThat(machine.lazy()).contains("child");

        machine.advance(PruneArbiter.CONCURRENT_MILLIS - 1).receive("parent", of("a", 2));

        assertThat(machine.receivers(Graft.class)).containsExactly("child");
        assertThat(machine.receivers(Push.class)).containsExactly("child");
    }

    @Test
    void pruneStaysAfterAGreaterIdAGreaterOriginOrALateBroadcast() {
        machine.receive("parent", of("m", 1)).receive("child", of("m", 1));

        machine.receive("parent", of("m", 2)).receive("parent", of("z", 3));
        machine.advance(PruneArbiter.CONCURRENT_MILLIS).receive("parent", of("a", 4));

        assertThat(machine.eager()).containsExactly("parent");
    }

    @Test
    void onlyTheLeastIdOfABurstPrunes() {
        machine.receive("parent", of("m", 5)).receive("child", of("m", 6));
        assertThat(machine.receive("parent", of("m", 6)).sent()).isEmpty();
        assertThat(machine.receive("child", of("m", 5)).receivers(Prune.class)).containsExactly("child");

        assertThat(machine.receive("parent", of("m", 4)).receivers(Graft.class)).containsExactly("child");
        assertThat(machine.receive("child", of("m", 5)).sent()).isEmpty();
    }

    @Test
    void pruneIsUndoneAlsoIfAFirstCopyHasMadeTheEdgeEagerAtThisEnd() {
        machine.receive("parent", of("m", 5)).receive("child", of("m", 5)).receive("child", of("m", 6));

        assertThat(machine.receive("child", of("m", 4)).receivers(Graft.class)).containsExactly("child");
    }

    @Test
    void copyThatKeepsTheTreeStillDisplacesAConcurrentBroadcast() {
        machine.receive("parent", of("m", 5)).receive("child", of("m", 5));

        assertThat(machine.receive("parent", of("m", 4).keepingTree()).receivers(Graft.class))
                .containsExactly("child");
    }

    @Test
    void duplicateThatLagsBehindAStreamStillPrunes() {
        for (int number = 1; number <= 20; number++) {
            machine.receive("parent", of("m", number)).advance(PruneArbiter.CONCURRENT_MILLIS);
        }

        assertThat(machine.receive("child", of("m", 1)).receivers(Prune.class)).containsExactly("child");
    }

    @Test
    void originThatWasOutrankedStillOutranksGreaterOnes() {
        machine.receive("parent", of("a", 1)).advance(PruneArbiter.EXCLUSIVE_MILLIS - 1);
        machine.receive("parent", of("m", 2)).advance(1).receive("parent", of("z", 3));

        assertThat(machine.receive("child", of("z", 3)).sent()).isEmpty();
        machine.receive("parent", of("m", 4));
        assertThat(machine.receive("child", of("m", 4)).receivers(Prune.class)).containsExactly("child");
    }

    @Test
    void longPathStaysWhileItMayBeBringingAnotherBroadcast() {
        machine.receive("parent", push(1, 9)).receive("x", ihave(announcement(1, 0), announcement(2, 0)));
        machine.receive("x", ihave(announcement(3, 0))).receive("parent", push(2, 9));
        assertThat(machine.eager()).containsExactly("parent", "child");

        machine.advance(PruneArbiter.CONCURRENT_MILLIS).receive("parent", push(3, 9));

        assertThat(machine.eager()).containsExactly("child", "x");
    }

    @Test
    void announcementOfAnEarlierBroadcastOverANewEdgeOptimisesNothing() {
        machine.receive("parent", push(1, 9)).advance(1_000).up("new").receive("new", new Prune());

        assertThat(machine.receive("new", ihave(announcement(1, 0))).sent()).isEmpty();
    }
}
