package io.barrel.p2p.internal.protocol.plumtree;

import static io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture.node;
import static org.assertj.core.api.Assertions.assertThat;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Graft;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.IHave;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Prune;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FullMeshTests {

    /** The neighbours in the smallest mesh that has a ring. The successor is t. */
    private static final String[] RING = {"origin", "b", "c", "d", "z", "t"};

    private static PlumtreeFixture meshOf(String... others) {
        PlumtreeFixture machine = PlumtreeFixture.with(others);
        Stream.of(others).forEach(name -> machine.handle(tree -> tree.onMemberUp(node(name), machine.now)));
        return machine;
    }

    private static FullMesh withoutChannels(Set<NodeId> members, Set<NodeId> neighbours) {
        return new FullMesh(
                node("self"),
                members,
                neighbours,
                new MeshChannels(members, neighbours, new NeighbourLinks(peer -> false), peer -> {}));
    }

    /** The same three nodes have the same digest, whichever publishes. */
    private static Push fromOriginToSelfAndB() {
        return fromOriginAmong("origin", "b");
    }

    private static Push fromOriginAmong(String... others) {
        long digest = meshOf(others).publish("x").sent("b", Push.class).get(0).mesh();
        return new Push(
                PlumtreeFixture.id(0), "topic", node("origin"), 0, PlumtreeFixture.bytes("x"), Map.of(), digest);
    }

    @Test
    void originSendsOverLazyEdgesToo() {
        PlumtreeFixture machine = meshOf("a", "b").receive("b", new Prune());
        assertThat(machine.publish("x").receivers(Push.class)).containsExactly("a", "b");
        assertThat(machine.lazy()).containsExactly("b");
    }

    @Test
    void treeIsUsedWhileAMemberIsNoNeighbour() {
        PlumtreeFixture machine = meshOf("a", "b").receive("b", new Prune()).publish("x");
        machine.handle(tree -> tree.onMemberUp(node("c"), machine.now));
        assertThat(machine.publish("y").receivers(Push.class)).containsExactly("a");
        machine.handle(tree -> tree.onMemberDown(node("c")));
        assertThat(machine.publish("z").sent("b", Push.class))
                .as("z must not overtake y")
                .extracting(push -> PlumtreeFixture.text(push.payload()))
                .containsExactly("y", "z");
    }

    @Test
    void channelsAreDialledOnlyForFrequentSmallBroadcastsOfTheirTopics() {
        PlumtreeFixture machine = meshOf("a", "b");
        machine.handle(tree -> tree.onMemberUp(node("c"), machine.now));

        assertThat(dials(machine, "other", 1)).isZero();
        assertThat(dials(machine, "other", 1)).isZero();
        assertThat(dials(machine, "direct", 1)).as("the first").isZero();
        assertThat(dials(machine.advance(30_001), "direct", 1)).as("a rare one").isZero();
        assertThat(dials(machine, "direct", FullMesh.MAX_CHANNEL_PAYLOAD + 1)).isZero();
        assertThat(dials(machine, "direct", FullMesh.MAX_CHANNEL_PAYLOAD)).isOne();
        assertThat(dials(machine.advance(9_999), "direct", 1))
                .as("after a failed dial")
                .isZero();
        assertThat(dials(machine.advance(1), "direct", 1)).isOne();
    }

    private static int dials(PlumtreeFixture machine, String topic, int bytes) {
        machine.handle(tree -> tree.publish(topic, ByteBuffer.allocate(bytes), Map.of(), machine.now));
        return Collections.frequency(machine.outputs, new GossipOutput.Connect(node("c")));
    }

    @Test
    void receiverOnlyAnnouncesItInCaseTheOriginFails() {
        Push push = fromOriginToSelfAndB();
        PlumtreeFixture machine = meshOf("origin", "b").receive("origin", push);
        assertThat(machine.delivered()).containsExactly("x");
        assertThat(machine.sent()).isEmpty();
        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS - 1).sent()).isEmpty();
        assertThat(machine.advance(1).announced("b")).hasSize(1);
        assertThat(machine.receive("b", new Graft(List.of(push.id()))).receivers(Push.class))
                .containsExactly("b");
    }

    private static PlumtreeFixture receivedFrom(String sender, String... others) {
        return meshOf(others).receive(sender, fromOriginAmong(others));
    }

    @Test
    void announcementsToOthersThanTheSuccessorAreDeferred() {
        PlumtreeFixture machine = receivedFrom("origin", RING);

        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS).receivers(IHave.class))
                .containsExactly("t");
        assertThat(machine.advance(Plumtree.MESH_DEFER_MILLIS).receivers(IHave.class))
                .containsExactly("b", "c", "d", "z");
    }

    @Test
    void meshOfTheDefaultSizeDefersNothing() {
        PlumtreeFixture machine = receivedFrom("origin", "origin", "b", "c", "d", "t");

        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS).receivers(IHave.class))
                .hasSize(4);
    }

    @Test
    void lossOfANeighbourSendsTheDeferredAnnouncements() {
        assertThat(receivedFrom("origin", RING).down("c").receivers(IHave.class))
                .containsExactly("b", "d", "z");
    }

    @Test
    void trafficThatFillsTheCacheEndsTheDeferral() {
        PlumtreeFixture machine = receivedFrom("origin", RING).publish("x".repeat(Plumtree.MESH_DEFER_BYTES));

        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS).receivers(IHave.class))
                .hasSize(5);
    }

    @Test
    void leavingNodeSendsInFullWhatItHasDeferred() {
        PlumtreeFixture machine = receivedFrom("origin", RING);

        machine.handle(tree -> tree.onLeaving(machine.now));

        assertThat(machine.receivers(Push.class)).containsExactly("b", "c", "d", "z");
    }

    @Test
    void nodeThatTheOriginMissedSendsItToItsSuccessorAndAnnouncesItToTheOthers() {
        PlumtreeFixture machine = receivedFrom("d", RING);

        assertThat(machine.receivers(Push.class)).containsExactly("t");
        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS).receivers(IHave.class))
                .contains("b", "c", "z");
    }

    @Test
    void congestedSuccessorGetsOnlyTheId() {
        PlumtreeFixture machine = meshOf(RING);
        machine.congested.add(node("t"));

        assertThat(machine.receive("c", fromOriginAmong(RING)).sent()).isEmpty();
        assertThat(machine.advance(Plumtree.MESH_ANNOUNCE_MILLIS).announced("t"))
                .hasSize(1);
    }

    @Test
    void otherAnnouncementsDoNotWaitAsLong() {
        PlumtreeFixture machine = meshOf("origin", "b").receive("b", new Prune());
        machine.receive("origin", fromOriginToSelfAndB()).receive("origin", PlumtreeFixture.push(1, 0));
        assertThat(machine.advance(GossipConfig.DEFAULT.announceDelay().toMillis())
                        .announced("b"))
                .hasSize(2);
    }

    @Test
    void newcomerThatTheOriginDoesNotKnowGetsItAtOnce() {
        PlumtreeFixture machine = meshOf("origin", "b").publish("earlier").up("newcomer");
        machine.receive("origin", fromOriginToSelfAndB());
        assertThat(machine.receivers(Push.class)).contains("newcomer");
    }

    @Test
    void copiesLeaveTheTreeAsItIs() {
        Push push = fromOriginToSelfAndB();
        PlumtreeFixture machine = meshOf("origin", "b").receive("origin", new Prune());
        assertThat(machine.receive("origin", push).receive("b", push.after(1)).sent())
                .isEmpty();
        assertThat(machine.eager()).containsExactly("b");
    }

    @Test
    void eachBroadcastArrivesOnceWhileLinksFailAndViewsDiffer() {
        for (int seed = 0; seed < 300; seed++) {
            PlumtreeNet net = new PlumtreeNet(3 + seed % 3, seed);
            net.introduce(seed % 2 == 0 ? 1 : 0.7);
            net.deliverAtOnce();
            net.storm(200, 20);
            assertThat(net.delivered())
                    .as("seed %d", seed)
                    .allSatisfy(
                            counts -> assertThat(counts.values()).hasSize(20).containsOnly(1));
        }
    }

    @Test
    void copyThatKeepsTheTreeVisitsNoMember() {
        Set<NodeId> members = new AbstractSet<>() {
            @Override
            public Iterator<NodeId> iterator() {
                throw new AssertionError("The members are visited");
            }

            @Override
            public int size() {
                return 1_000;
            }
        };

        assertThat(withoutChannels(members, Set.of()).isCoveredBy(Push.KEEP_TREE))
                .isFalse();
    }

    @Property
    void digestIsTheSumOfTheHashesOfAllKnownNames(Inputs inputs) {
        Set<NodeId> members = new HashSet<>();
        Set<NodeId> neighbours = new HashSet<>();
        FullMesh mesh = withoutChannels(members, neighbours);
        for (int step = 0; step < 50; step++) {
            Set<NodeId> changed = inputs.nextBoolean() ? members : neighbours;
            NodeId node = node("n" + inputs.intBetween(0, 3));
            if (!changed.add(node)) {
                changed.remove(node);
            }
            mesh.invalidate();
            long digest = Stream.of(members, neighbours, Set.of(node("self")))
                    .flatMap(Set::stream)
                    .distinct()
                    .map(known -> known.value().getBytes(StandardCharsets.US_ASCII))
                    .mapToLong(Hashing.xxh3_64()::hashBytesToLong)
                    .sum();
            long received = inputs.oneOf(List.of(0L, Push.KEEP_TREE, digest, inputs.nextLong()));

            assertThat(mesh.isCoveredBy(received)).isEqualTo(received == digest);
            assertThat(mesh.digestToPublish(true, 1, 0, 0))
                    .isEqualTo(members.size() > 1 && members.equals(neighbours) ? digest : 0);
        }
    }
}
