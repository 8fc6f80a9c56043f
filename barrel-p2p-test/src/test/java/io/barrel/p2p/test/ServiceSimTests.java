package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The registry of services of full nodes in the simulator: who offers what follows who is there, and nothing else. */
@Tag("long")
class ServiceSimTests {

    private static final int NODES = 20;
    private static final String PRICES = "prices";

    /** For how long nodes remember a member that is gone; a day unless configured. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private final Recorder recorder = new Recorder();
    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(17)
            .fullStack(settings())
            .joinedThrough(first())
            .settle(Duration.ofMinutes(1));

    /** What nodes reported about services. */
    private static final class Recorder implements SimProtocols.Listener {

        private final Map<String, Integer> counts = new TreeMap<>();
        private final List<RefusedUpdate> refused = new ArrayList<>();

        @Override
        public void event(int node, NodeEvent event) {
            boolean ofService = event instanceof ServiceRegistered
                    || event instanceof ServiceUpdated
                    || event instanceof ServiceUnregistered
                    || event instanceof ServiceDown;
            if (ofService) {
                counts.merge(event.getClass().getSimpleName(), 1, Integer::sum);
            }
        }

        @Override
        public void refused(int node, RefusedUpdate what) {
            refused.add(what);
        }
    }

    private static SimSettings settings() {
        SimSettings usual = SimSettings.DEFAULT;
        return new SimSettings(
                usual.gossip(),
                usual.replica(),
                RosterConfig.builder().deadRetention(RETENTION).build(),
                usual.withRoster(),
                usual.maps(),
                usual.prefilledRosters(),
                usual.idleMillis(),
                usual.claims());
    }

    ServiceSimTests() {
        cluster.protocols().listen(recorder);
    }

    private void offer(int node, String service) {
        cluster.protocols()
                .inject(node, new NodeInput.Execute(new ServiceCommand.Offer(service, Map.of("zone", "z" + node))));
    }

    private void withdraw(int node, String service) {
        cluster.protocols().inject(node, new NodeInput.Execute(new ServiceCommand.Withdraw(service)));
    }

    private void seconds(int seconds) {
        cluster.settle(Duration.ofSeconds(seconds));
    }

    private static NodeId name(int node) {
        return NodeId.of("n" + node + "@sim");
    }

    private List<NodeId> lookup(int node) {
        return cluster.protocols().services(node).view().lookup(PRICES).stream()
                .map(ServiceInstance::node)
                .toList();
    }

    private void offeredEverywhereBy(NodeId... offering) {
        assertThat(cluster.up()).allSatisfy(node -> assertThat(lookup(node)).containsExactlyInAnyOrder(offering));
    }

    @Test
    void registrationIsSeenEverywhereAndSoIsItsEnd() {
        offer(3, PRICES);
        offer(7, PRICES);
        seconds(1);
        offeredEverywhereBy(name(3), name(7));
        assertThat(lookup(7)).first().isEqualTo(name(7));
        assertThat(cluster.protocols().services(0).view().lookup(PRICES).get(0).metadata())
                .containsEntry("zone", "z3");
        withdraw(3, PRICES);
        // A node whose neighbours only announced the broadcast fetches it after half a second.
        seconds(2);
        offeredEverywhereBy(name(7));
        assertThat(recorder.counts)
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("ServiceRegistered", 2 * NODES, "ServiceUnregistered", NODES));
    }

    @Test
    void metadataUpdateIsPublishedOnce() {
        offer(3, PRICES);
        seconds(1);
        cluster.protocols().inject(3, new NodeInput.Execute(new ServiceCommand.Offer(PRICES, Map.of("zone", "other"))));
        seconds(1);
        assertThat(cluster.up())
                .allSatisfy(node -> assertThat(
                                cluster.protocols().services(node).view().lookup(PRICES))
                        .singleElement()
                        .satisfies(instance -> assertThat(instance.metadata()).containsEntry("zone", "other")));
        assertThat(recorder.counts)
                .containsExactlyInAnyOrderEntriesOf(Map.of("ServiceRegistered", NODES, "ServiceUpdated", NODES));
    }

    @Test
    void servicesAreRemovedWhenTheRosterMarksTheNodeDeadAndNotBefore() {
        for (int i = 0; i < 50; i++) {
            offer(9, PRICES + i);
        }
        offer(9, PRICES);
        seconds(1);
        cluster.crash(node(9));
        cluster.settle(Duration.ofMillis(1_500));
        assertThat(recorder.counts).doesNotContainKey("ServiceDown");
        offeredEverywhereBy(name(9));
        cluster.settle(Duration.ofMinutes(1));
        offeredEverywhereBy();
        assertThat(cluster.up())
                .allSatisfy(node -> assertThat(
                                cluster.protocols().services(node).view().size())
                        .isZero());
        assertThat(recorder.counts).containsEntry("ServiceDown", 51 * (NODES - 1));
    }

    @Test
    void churnOfTheActiveViewRemovesNothing() {
        offer(4, PRICES);
        seconds(1);
        cluster.settle(Duration.ofMinutes(30));
        assertThat(cluster.downs(DownReason.DROPPED)).isPositive();
        offeredEverywhereBy(name(4));
        assertThat(recorder.counts).containsOnlyKeys("ServiceRegistered");
    }

    @Test
    void servicesOfAPausedMemberAreBackWithIt() {
        offer(5, PRICES);
        seconds(1);
        cluster.pause(node(5)).settle(Duration.ofSeconds(60));
        assertThat(lookup(0)).isEmpty();
        cluster.resume(node(5)).settle(Duration.ofMinutes(1));
        offeredEverywhereBy(name(5));
    }

    @Test
    void restartedMemberOffersOnlyTheServicesOfItsNewIncarnation() {
        offer(6, PRICES);
        seconds(1);
        cluster.crash(node(6)).start(node(6)).settle(Duration.ofMinutes(1));
        offeredEverywhereBy();
        offer(6, PRICES);
        seconds(1);
        offeredEverywhereBy(name(6));
    }

    @Test
    void lateJoinerLearnsAllServices() {
        cluster.crash(node(19)).settle(Duration.ofMinutes(1));
        offer(2, PRICES);
        cluster.settle(Duration.ofMinutes(2)).start(node(19)).settle(Duration.ofSeconds(20));
        offeredEverywhereBy(name(2));
    }

    @Test
    void sidesConvergeAfterAPartition() {
        offer(1, PRICES);
        offer(15, PRICES);
        seconds(1);
        cluster.partition(range(0, 10)).settle(Duration.ofMinutes(2));
        assertThat(lookup(0)).containsExactly(name(1));
        assertThat(lookup(12)).containsExactly(name(15));
        offer(2, PRICES);
        withdraw(15, PRICES);
        cluster.settle(Duration.ofMinutes(1)).heal().settle(Duration.ofMinutes(1));
        offeredEverywhereBy(name(1), name(2));
    }

    @Test
    void servicesOfALeavingNodeAreRemoved() {
        offer(8, PRICES);
        seconds(1);
        cluster.leave(node(8)).settle(Duration.ofSeconds(5));
        for (int node : cluster.up()) {
            if (node != 8) {
                assertThat(lookup(node)).isEmpty();
            }
        }
        cluster.contactsAre(first()).start(node(8)).settle(Duration.ofMinutes(1));
        offeredEverywhereBy(name(8));
    }

    @Test
    void servicesExpireWithTheirRosterEntry() {
        offer(3, PRICES);
        seconds(1);
        cluster.crash(node(3)).settle(RETENTION.multipliedBy(2));
        long digest = cluster.protocols().services(0).digest();
        assertThat(digest).isZero();
        assertThat(cluster.up())
                .allSatisfy(node ->
                        assertThat(cluster.protocols().services(node).digest()).isEqualTo(digest));
    }

    @Test
    void nobodyOffersInAnothersName() {
        Peer liar = cluster.views(4).active().get(0).peer();
        ReplicaEntry entry = new ReplicaEntry(
                ByteString.copyFromUtf8(PRICES + "\0n9@sim"),
                ByteString.copyFrom(
                        ByteBuffer.allocate(16).putLong(1).putLong(1).flip()),
                ByteString.EMPTY);
        deliver(4, liar, entry);
        ReplicaEntry junk = new ReplicaEntry(ByteString.copyFromUtf8("junk"), entry.version(), ByteString.EMPTY);
        deliver(4, liar, junk);
        assertThat(recorder.refused).extracting(RefusedUpdate::refusal).contains(Refusal.FORGED, Refusal.MALFORMED);
        seconds(1);
        offeredEverywhereBy();
    }

    private void deliver(int to, Peer from, ReplicaEntry entry) {
        GossipMessage.Push push = new GossipMessage.Push(
                new MessageId(entry.hashCode(), 2),
                "barrel_p2p:services",
                from.node(),
                0,
                ReplicaCodec.encodeEntries(List.of(entry)),
                Map.of(),
                0);
        cluster.protocols().inject(to, new NodeInput.Received(from, new GossipFrame(0, push)));
    }
}
