package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipOutput;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.plumtree.NeighbourLinks;
import io.barrel.p2p.internal.protocol.plumtree.Plumtree;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OriginValidatorTests {

    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId PEER = NodeId.of("peer@h");
    private static final NodeId OTHER = NodeId.of("other@h");
    private static final Duration KEPT = Duration.ofMinutes(1);
    private static final long BEGIN = 500_000;

    private final List<Object> gossiped = new ArrayList<>();
    private final List<RefusedUpdate> outputs = new ArrayList<>();
    private final Plumtree gossip = new Plumtree(
            SELF,
            GossipConfig.DEFAULT,
            new SplittableRandom(1),
            new NeighbourLinks(node -> false),
            topic -> false,
            push -> false,
            new RecordingEffects<>(gossiped::add));
    private final OriginValidator origins = new OriginValidator(SELF, gossip, KEPT, outputs::add);

    private void receive(NodeId from, NodeId origin, int round, long now) {
        origins.receive(from, push(origin, round), now);
    }

    private static GossipMessage.Push push(NodeId origin, int round) {
        return new GossipMessage.Push(new MessageId(1, 2), "news", origin, round, ByteBuffer.allocate(1), Map.of(), 0);
    }

    private List<Refusal> refusals() {
        return outputs.stream().map(RefusedUpdate::refusal).toList();
    }

    private long delivered() {
        return gossiped.stream().filter(GossipOutput.Deliver.class::isInstance).count();
    }

    @Test
    void forwardedBroadcastIsAcceptedAndForgedOriginIsNot() {
        origins.begin(BEGIN);
        receive(PEER, OTHER, 0, BEGIN);
        assertThat(refusals()).containsExactly(Refusal.FORGED);
        assertThat(delivered()).isZero();

        receive(PEER, OTHER, 1, BEGIN);
        assertThat(refusals()).hasSize(1);
        assertThat(delivered()).isOne();
    }

    @Test
    void cachedBroadcastOfAnEarlierIncarnationIsAnEchoAndNotDelivered() {
        origins.begin(BEGIN);
        receive(PEER, SELF, 1, BEGIN + KEPT.toMillis());

        assertThat(refusals()).containsExactly(Refusal.ECHO);
        assertThat(delivered()).isZero();
    }

    @Test
    void echoIsRememberedSoThatItIsNoLongerMissed() {
        origins.begin(BEGIN);
        MessageId id = push(SELF, 1).id();
        GossipMessage.IHave have = new GossipMessage.IHave(List.of(new GossipMessage.Announcement(id, 1)));
        gossip.onNeighbourUp(PEER, BEGIN);
        gossip.onReceived(PEER, have, BEGIN);
        assertThat(gossip.status().missing()).isOne();

        receive(PEER, SELF, 1, BEGIN);
        gossip.onReceived(PEER, have, BEGIN);

        assertThat(gossip.status().missing()).isZero();
        assertThat(gossip.hasSeen(id)).isTrue();
    }

    @Test
    void broadcastThatPeersCannotHaveCachedIsForged() {
        origins.begin(BEGIN);
        origins.begin(BEGIN + KEPT.toMillis());
        receive(PEER, SELF, 1, BEGIN + KEPT.toMillis() + 1);

        assertThat(refusals()).containsExactly(Refusal.FORGED);
        assertThat(gossip.hasSeen(push(SELF, 1).id())).isFalse();
    }

    @Test
    void echoIsNeverPublishedByAPeer() {
        origins.begin(BEGIN);
        receive(PEER, SELF, 0, BEGIN);

        assertThat(refusals()).containsExactly(Refusal.FORGED);
    }

    @Test
    void copyOfABroadcastOfThisIncarnationIsNeitherEchoNorForged() {
        origins.begin(BEGIN);
        gossip.onNeighbourUp(PEER, BEGIN);
        gossip.publish("news", ByteBuffer.allocate(1), Map.of(), BEGIN);
        MessageId id = gossiped.stream()
                .filter(RecordingEffects.Send.class::isInstance)
                .map(output -> ((RecordingEffects.Send) output).message())
                .map(GossipMessage.Push.class::cast)
                .findFirst()
                .orElseThrow()
                .id();

        origins.receive(
                PEER,
                new GossipMessage.Push(id, "news", SELF, 1, ByteBuffer.allocate(1), Map.of(), 0),
                BEGIN + 2 * KEPT.toMillis());

        assertThat(outputs).isEmpty();
        assertThat(gossip.status().lazy()).containsExactly(PEER);
    }
}
