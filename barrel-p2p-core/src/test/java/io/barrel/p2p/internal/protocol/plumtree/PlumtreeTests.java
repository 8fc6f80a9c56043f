package io.barrel.p2p.internal.protocol.plumtree;

import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.announcement;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.id;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.ihave;
import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.push;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Graft;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.IHave;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Prune;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The tree: who gets a broadcast in full, who gets an announcement, and how edges change. */
class PlumtreeTests {

    @Test
    void newNeighboursAreEager() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b");
        assertThat(machine.eager()).containsExactly("a", "b");
        assertThat(machine.lazy()).isEmpty();
    }

    @Test
    void ownBroadcastIsDeliveredHereAndPushedToTheEagerOnes() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b", "c").receive("c", new Prune());
        machine.publish("hello");
        assertThat(machine.delivered()).containsExactly("hello");
        assertThat(machine.receivers(Push.class)).containsExactly("a", "b");
        Push pushed = machine.sent("a", Push.class).get(0);
        assertThat(pushed.round()).isZero();
        assertThat(pushed.origin()).isEqualTo(PlumtreeFixture.SELF);
        assertThat(pushed.topic()).isEqualTo("topic");
        assertThat(machine.advance(50).announced("c")).containsExactly(new GossipMessage.Announcement(pushed.id(), 0));
    }

    @Test
    void publisherThatWasPrunedByAllPushesToAllRatherThanWaitToBeAsked() {
        PlumtreeFixture machine =
                PlumtreeFixture.with("a", "b").receive("a", new Prune()).receive("b", new Prune());
        machine.publish("hello");
        assertThat(machine.receivers(Push.class)).containsExactly("a", "b");
        assertThat(machine.eager()).containsExactly("a", "b");
        assertThat(machine.advance(50).sent()).isEmpty();
    }

    @Test
    void recentBroadcastsOfATopicAreHandedOverInFull() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").receive("a", PlumtreeFixture.push(1, 1));
        machine.advance(Plumtree.HANDED_OVER_MILLIS + 1).receive("a", PlumtreeFixture.push(2, 1));
        machine.publish("own");

        machine.handle(tree -> tree.handOver(PlumtreeFixture.node("x"), "topic", false, machine.now));
        assertThat(machine.sent("x", Push.class)).extracting(Push::id).containsExactly(PlumtreeFixture.id(2));
        machine.handle(tree -> tree.handOver(PlumtreeFixture.node("x"), "topic", true, machine.now));
        assertThat(machine.sent("x", Push.class)).extracting(Push::origin).containsExactly(PlumtreeFixture.SELF);
        machine.handle(tree -> tree.handOver(PlumtreeFixture.node("x"), "another", false, machine.now));
        assertThat(machine.sent()).isEmpty();

        machine.receive("a", PlumtreeFixture.push(3, 1));
        assertThat(machine.receivers(Push.class)).containsExactly("x");
    }

    @Test
    void broadcastBeforeLeavingIsPushedToAll() {
        PlumtreeFixture machine =
                PlumtreeFixture.with("a", "b", "c").receive("a", new Prune()).receive("c", new Prune());
        machine.handle(tree -> tree.onLeaving(machine.now));
        machine.publish("farewell");
        assertThat(machine.receivers(Push.class)).containsExactly("a", "b", "c");
        assertThat(machine.advance(50).sent()).isEmpty();
    }

    @Test
    void leavingNodeHasMembersForwardWhatItsNeighboursMayLack() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").publish("old").advance(Plumtree.REANNOUNCE_MILLIS + 1);
        machine.publish("pushed").receive("a", push(1, 1));
        machine.congested.add(PlumtreeFixture.node("a"));
        machine.publish("announced");

        assertThat(forwarded(machine.handle(tree -> tree.onLeaving(machine.now))))
                .containsExactly("announced");
        assertThat(forwarded(machine.advance(1).publish("late"))).containsExactly("late");
        assertThat(forwarded(machine.handle(Plumtree::onLeaveUnconfirmed))).containsExactly("pushed", "announced");
        assertThat(forwarded(machine.up("b").publish("joined again"))).isEmpty();
    }

    private static List<String> forwarded(PlumtreeFixture machine) {
        return machine.outputs.stream()
                .filter(GossipOutput.Forward.class::isInstance)
                .flatMap(output -> ((GossipOutput.Forward) output).pushes().stream())
                .map(push -> PlumtreeFixture.text(push.payload().duplicate()))
                .toList();
    }

    @Test
    void equalPayloadsAreTwoBroadcasts() {
        PlumtreeFixture machine = PlumtreeFixture.with("a");
        MessageId first = machine.publish("same").sent("a", Push.class).get(0).id();
        MessageId second = machine.publish("same").sent("a", Push.class).get(0).id();
        assertThat(second).isNotEqualTo(first);
        assertThat(machine.delivered()).containsExactly("same");
    }

    @Test
    void firstCopyIsDeliveredForwardedToTheEagerAndAnnouncedToTheLazy() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b", "c").receive("c", new Prune());
        machine.receive("a", push(1, 3));
        assertThat(machine.delivered()).containsExactly("payload 1");
        assertThat(machine.receivers(Push.class)).containsExactly("b");
        assertThat(machine.sent("b", Push.class)).extracting(Push::round).containsExactly(4);
        assertThat(machine.receivers(IHave.class)).isEmpty();
        machine.advance(50);
        assertThat(machine.receivers(IHave.class)).containsExactly("c");
        assertThat(machine.announced("c")).containsExactly(announcement(1, 4));
    }

    @Test
    void firstCopyOverALazyEdgeMakesItEager() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").receive("a", new Prune());
        assertThat(machine.lazy()).containsExactly("a");
        machine.receive("a", push(1, 0));
        assertThat(machine.eager()).containsExactly("a");
    }

    @Test
    void duplicateIsNotDeliveredAndPrunesItsSender() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("a", push(1, 0));
        machine.receive("b", push(1, 2));
        assertThat(machine.delivered()).isEmpty();
        assertThat(machine.sent()).containsExactly(new RecordingEffects.Send(PlumtreeFixture.node("b"), new Prune()));
        assertThat(machine.eager()).containsExactly("a");
        assertThat(machine.lazy()).containsExactly("b");
    }

    @Test
    void pruneMakesTheEdgeLazy() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("a", new Prune());
        assertThat(machine.lazy()).containsExactly("a");
        assertThat(machine.sent()).isEmpty();
    }

    @Test
    void muchShorterLazyPathReplacesTheEagerOne() {
        PlumtreeFixture machine = PlumtreeFixture.with("far", "near").receive("near", new Prune());
        machine.receive("near", ihave(announcement(1, 1)));
        machine.receive("far", push(1, 5));
        assertThat(machine.eager()).containsExactly("near");
        assertThat(machine.lazy()).containsExactly("far");
        assertThat(machine.sent("near", Graft.class)).containsExactly(new Graft(List.of()));
        assertThat(machine.sent("far", Prune.class)).hasSize(1);
    }

    @Test
    void shorterPathIsNotSentWhatItAnnounced() {
        // Else it would find a duplicate and prune the edge that was just made eager.
        PlumtreeFixture machine = PlumtreeFixture.with("far", "near").receive("near", new Prune());
        machine.receive("near", ihave(announcement(1, 1)));
        machine.receive("far", push(1, 5));
        assertThat(machine.receivers(Push.class)).isEmpty();
        assertThat(machine.advance(50).receivers(IHave.class)).isEmpty();
    }

    @Test
    void slightlyShorterLazyPathChangesNothing() {
        PlumtreeFixture machine = PlumtreeFixture.with("far", "near").receive("near", new Prune());
        machine.receive("near", ihave(announcement(1, 1)));
        machine.receive("far", push(1, 4));
        assertThat(machine.eager()).containsExactly("far");
        assertThat(machine.sent()).isEmpty();
    }

    @Test
    void shorterPathIsTakenWhenItsAnnouncementComesAfterTheBroadcastToo() {
        PlumtreeFixture machine = PlumtreeFixture.with("far", "near").receive("near", new Prune());
        machine.receive("far", push(1, 5));
        assertThat(machine.receive("near", ihave(announcement(1, 2))).sent()).isEmpty();
        machine.receive("near", ihave(announcement(1, 1)));
        assertThat(machine.eager()).containsExactly("near");
        assertThat(machine.lazy()).containsExactly("far");
        assertThat(machine.sent())
                .containsExactly(
                        new RecordingEffects.Send(PlumtreeFixture.node("near"), new Graft(List.of())),
                        new RecordingEffects.Send(PlumtreeFixture.node("far"), new Prune()));
        assertThat(machine.receive("near", ihave(announcement(1, 0))).sent()).isEmpty();
    }

    @Test
    void lateAnnouncementChangesNothingWhereTheParentIsLazyAlready() {
        PlumtreeFixture machine = PlumtreeFixture.with("far", "near").receive("near", new Prune());
        machine.receive("far", push(1, 5)).receive("far", new Prune());
        assertThat(machine.receive("near", ihave(announcement(1, 0))).sent()).isEmpty();
        assertThat(machine.lazy()).containsExactly("far", "near");
    }

    @Test
    void announcerIsNotAnnouncedTo() {
        PlumtreeFixture machine =
                PlumtreeFixture.with("a", "b", "c").receive("b", new Prune()).receive("c", new Prune());
        machine.receive("b", ihave(announcement(1, 0)));
        machine.receive("a", push(1, 0));
        machine.advance(50);
        assertThat(machine.receivers(IHave.class)).containsExactly("c");
    }

    @Test
    void eagerAnnouncerIsNotSentWhatItHas() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("b", ihave(announcement(1, 0)));
        machine.receive("a", push(1, 0));
        assertThat(machine.receivers(Push.class)).isEmpty();
    }

    @Test
    void queuedAnnouncementIsDroppedIfThePeerAnnouncesItFirst() {
        PlumtreeFixture machine =
                PlumtreeFixture.with("a", "b").receive("b", new Prune()).receive("a", push(1, 0));
        machine.receive("b", ihave(announcement(1, 0)));
        assertThat(machine.advance(50).sent()).isEmpty();
    }

    @Test
    void congestedPeerGetsAnAnnouncementInstead() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "slow");
        machine.congested.add(PlumtreeFixture.node("slow"));
        machine.receive("a", push(1, 0));
        assertThat(machine.receivers(Push.class)).isEmpty();
        assertThat(machine.advance(50).announced("slow")).containsExactly(announcement(1, 1));
        assertThat(machine.eager()).containsExactly("a", "slow");
    }

    @Test
    void graftOfACongestedPeerIsAnsweredWithAnAnnouncement() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "slow").receive("a", push(1, 0));
        machine.congested.add(PlumtreeFixture.node("slow"));
        machine.receive("slow", new Graft(List.of(id(1))));
        assertThat(machine.sent()).isEmpty();
        assertThat(machine.advance(50).announced("slow")).containsExactly(announcement(1, 1));
    }

    @Test
    void roundGrowsNoFurtherThanACodecTakes() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("a", push(1, GossipCodec.MAX_ROUND));
        assertThat(machine.sent("b", Push.class)).extracting(Push::round).containsExactly(GossipCodec.MAX_ROUND);
    }

    @Test
    void broadcastOfANonNeighbourIsDeliveredAndForwardedAndTheTreeStays() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("b", new Prune());
        machine.receive("stranger", push(1, 0));
        assertThat(machine.delivered()).containsExactly("payload 1");
        assertThat(machine.receivers(Push.class)).containsExactly("a");
        assertThat(machine.advance(50).receivers(IHave.class)).containsExactly("b");
        assertThat(machine.receive("stranger", push(1, 0)).outputs).isEmpty();
        assertThat(machine.receive("stranger", new Prune()).outputs).isEmpty();
        assertThat(machine.eager()).containsExactly("a");
        assertThat(machine.lazy()).containsExactly("b");
    }

    @Test
    void longPathOfANonNeighbourOptimisesNothing() {
        PlumtreeFixture machine = PlumtreeFixture.with("near").receive("near", new Prune());
        machine.receive("near", ihave(announcement(1, 0)));
        machine.receive("stranger", push(1, 900));
        assertThat(machine.lazy()).containsExactly("near");
        assertThat(machine.sent()).isEmpty();
    }

    @Test
    void nonNeighbourIsGraftedAndAnsweredAndDoesNotBecomeANeighbour() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").receive("stranger", ihave(announcement(1, 0)));
        assertThat(machine.advance(500).receivers(Graft.class)).containsExactly("stranger");
        machine.receive("a", push(2, 0)).receive("stranger", new Graft(List.of(id(2))));
        assertThat(machine.receivers(Push.class)).containsExactly("stranger");
        assertThat(machine.eager()).containsExactly("a");
        assertThat(machine.lazy()).isEmpty();
    }

    @Test
    void newNeighbourGetsAnnouncementsOfTheLastTenSeconds() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").receive("a", push(1, 0));
        machine.now += 1;
        machine.receive("a", push(2, 0));
        machine.now += Plumtree.REANNOUNCE_MILLIS;
        machine.up("b");
        assertThat(machine.announced("b")).isEmpty();
        assertThat(machine.advance(50).announced("b")).containsExactly(announcement(2, 1));
        assertThat(machine.receivers(Push.class)).isEmpty();
    }

    @Test
    void replacedLinkGetsAnnouncementsOfTheLastTenSeconds() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "b").receive("a", push(1, 0));
        machine.now += 1;
        machine.receive("a", push(2, 0));
        machine.now += Plumtree.REANNOUNCE_MILLIS;
        machine.handle(tree -> tree.onLinkReplaced(PlumtreeFixture.node("b"), machine.now));
        assertThat(machine.advance(50).announced("b")).containsExactly(announcement(2, 1));
    }

    @Test
    void repeatedAnnouncementsAreTheNewestThatOneMessageTakes() {
        PlumtreeFixture machine = PlumtreeFixture.with("a");
        LongStream.rangeClosed(1, 300).forEach(i -> machine.receive("a", push(i, 0)));
        machine.up("b");
        assertThat(machine.sent("b", IHave.class)).hasSize(1);
        assertThat(machine.announced("b"))
                .hasSize(GossipMessage.MAX_IDS)
                .startsWith(announcement(45, 1))
                .endsWith(announcement(300, 1));
        assertThat(machine.advance(50).sent()).isEmpty();
    }

    @Test
    void neighbourThatIsUpAlreadyChangesNothing() {
        PlumtreeFixture machine =
                PlumtreeFixture.with("a", "b").receive("a", push(1, 0)).receive("b", new Prune());
        assertThat(machine.up("b").outputs).isEmpty();
        assertThat(machine.lazy()).containsExactly("b");
    }

    @Test
    void replacedLinkOfANonNeighbourChangesNothing() {
        PlumtreeFixture machine = PlumtreeFixture.with("a").receive("a", push(1, 0));
        machine.handle(tree -> tree.onLinkReplaced(PlumtreeFixture.node("stranger"), machine.now));
        assertThat(machine.outputs).isEmpty();
    }

    /** Regression: a node that had left stayed in the peer sets, and broadcasts were sent to it for ever. */
    @Test
    void leaverLeftInPlumtreePeerSets() {
        PlumtreeFixture machine = PlumtreeFixture.with("a", "eager", "lazy").receive("lazy", new Prune());
        machine.receive("lazy", ihave(announcement(7, 0))).receive("a", push(1, 0));
        machine.down("eager").down("lazy");
        assertThat(machine.eager()).containsExactly("a");
        assertThat(machine.lazy()).isEmpty();
        assertThat(machine.plumtree.status().missing()).isZero();
        machine.advance(1_000);
        assertThat(machine.sent()).isEmpty();
        machine.receive("a", push(2, 0));
        assertThat(machine.sent()).isEmpty();
        assertThat(machine.advance(1_000).sent()).isEmpty();
        machine.receive("eager", new Graft(List.of())).receive("lazy", new Graft(List.of()));
        assertThat(machine.eager()).containsExactly("a");
    }
}
