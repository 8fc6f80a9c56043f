package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.proto.RosterProto;
import io.barrel.p2p.internal.base.proto.ServiceProto;
import io.barrel.p2p.internal.base.proto.SessionProto;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.swim.RosterBroadcast;
import io.barrel.p2p.internal.protocol.swim.RosterCodec;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** False gossip from an attacker with a key and the cookie: about others, about the time, and replayed. */
@Tag("long")
class MemberAttackTests {

    private static final String ROSTER = "barrel_p2p:roster";
    private static final String SERVICES = "barrel_p2p:services";
    private static final NodeId MALLORY = NodeId.of("mallory@test");
    private static final int SUSPECT = 1;
    private static final int DEAD = 2;
    private static final MessageHandler ECHO = MessageHandler.replying(message -> message.payload());

    private static final List<P2pEvent> events = new CopyOnWriteArrayList<>();

    @AutoClose
    private static LoadAttackFixture fixture;

    private static long ids;

    /** Greater than any a member has by itself, so that nobody has answered it yet. */
    private static int refutation = 100;

    private HostileMember mallory;

    @BeforeAll
    static void begin(@TempDir Path base) {
        fixture = new LoadAttackFixture(base);
        fixture.node.p2p.subscribe(events::add);
        fixture.peer.p2p.subscribe(events::add);
    }

    @BeforeEach
    void link() {
        mallory = fixture.member("mallory");
        events.clear();
    }

    /**
     * ALIVE, LEFT, SUSPECT and DEAD of the friend: only it may send the first two, the others claim to come from the
     * node.
     */
    @ParameterizedTest
    @CsvSource({"0, 900, ", "3, 0, ", "1, 0, victim@test", "2, 0, victim@test"})
    void memberUpdateInTheNameOfAnotherIsRefused(int rank, int refutation, @Nullable String accuser) {
        Member friend = friend();
        NodeId by = accuser == null ? null : NodeId.of(accuser);
        assertRefused("forged", () -> publish(delta(entry(friend, friend.incarnation(), refutation, rank, by))));

        assertThat(friend()).isEqualTo(friend);
        assertAllAlive();
        fixture.assertUnharmed("mallory");
    }

    /** Any member may send that, and the accused refutes it. */
    @ParameterizedTest
    @CsvSource({"1", "2"})
    void accusationOfALiveMemberIsRefutedAndNobodyDies(int rank) {
        publish(delta(entry(friend(), friend().incarnation(), ++refutation, rank, MALLORY)));

        eventually().until(() -> events.stream().anyMatch(event -> isSuspected(event, fixture.peer.name)));
        assertAllAlive();
        fixture.assertUnharmed("mallory");
    }

    @Test
    void accusationOfTheNodeItselfIsRefuted() {
        Member self = member(fixture.node.name);
        publish(delta(entry(self, self.incarnation(), ++refutation, DEAD, MALLORY)));

        eventually().until(() -> events.stream().anyMatch(event -> isSuspected(event, fixture.node.name)));
        assertAllAlive();
        fixture.assertUnharmed("mallory");
    }

    @Test
    void timestampsFromTheFarFutureAreRefusedAndMoveNoClock() {
        long future = (System.currentTimeMillis() + Duration.ofDays(365).toMillis()) << 16;
        Member friend = friend();
        assertRefused("clock_skew", () -> publish(delta(entry(friend, future, 0, SUSPECT, MALLORY))));
        assertRefused(
                "clock_skew",
                () -> publish(SERVICES, ReplicaCodec.encodeEntries(List.of(service("time", MALLORY, 1, future)))));

        assertThat(friend()).isEqualTo(friend);
        assertAllAlive();
        try (Subscription offer = fixture.node.p2p.services().register("after", Map.of(), ECHO)) {
            assertThat(offer).isNotNull();
            // A poisoned clock would timestamp this service so far ahead that the friend refused it.
            eventually().until(() -> fixture.peer.p2p.services().services().contains("after"));
        }
        assertThat(HybridClock.millis(member(fixture.node.name).incarnation()))
                .isLessThanOrEqualTo(System.currentTimeMillis());
        fixture.assertUnharmed("mallory");
    }

    @Test
    void servicesInTheNameOfAnotherAreRefused() {
        long timestamp = System.currentTimeMillis() << 16;
        ReplicaEntry offer = service("forged", fixture.peer.name, friend().incarnation(), timestamp);
        ReplicaEntry withdrawal = new ReplicaEntry(offer.key(), offer.version(), null);
        for (ReplicaEntry entry : List.of(offer, withdrawal)) {
            assertRefused("forged", () -> publish(SERVICES, ReplicaCodec.encodeEntries(List.of(entry))));
        }
        assertThat(fixture.node.p2p.services().services()).doesNotContain("forged");
        fixture.assertUnharmed("mallory");
    }

    @Test
    void oversizedAndMalformedUpdatesAreRefused() {
        Member friend = friend();
        ReplicaEntry honest = entry(friend, friend.incarnation(), 0, SUSPECT, MALLORY);
        ReplicaEntry bloated =
                new ReplicaEntry(honest.key(), honest.version(), ByteString.copyFrom(new byte[21 << 10]));
        ReplicaEntry junk =
                new ReplicaEntry(ByteString.copyFromUtf8("../../x"), honest.version(), ByteString.copyFromUtf8("junk"));

        assertRefused("too_large", () -> publish(delta(bloated)));
        assertRefused("malformed", () -> publish(delta(junk)));
        assertRefused("malformed", () -> publish(SERVICES, ByteBuffer.wrap(new byte[] {-1, -1, -1})));
        assertAllAlive();
        fixture.assertUnharmed("mallory");
    }

    @Test
    void repeatedBroadcastIsDeliveredOnce() {
        List<Broadcast> delivered = new CopyOnWriteArrayList<>();
        try (Subscription subscription = fixture.node.p2p.gossip().subscribe("prices", delivered::add)) {
            assertThat(subscription).isNotNull();
            GossipMessage price = push("prices", MALLORY, 0, ByteBuffer.wrap(new byte[] {7}));
            for (int i = 0; i < 1_000; i++) {
                sendGossip(price);
            }
            double received = fixture.count("plumtree.gossip.received");
            sendGossip(push("prices", MALLORY, 0, ByteBuffer.wrap(new byte[] {8})));
            eventually().until(() -> delivered.size() == 2 && fixture.count("plumtree.gossip.received") >= received);
        }
        assertThat(delivered)
                .extracting(broadcast -> broadcast.payload().get(0))
                .containsExactly((byte) 7, (byte) 8);
        fixture.assertUnharmed("mallory");
    }

    @Test
    void broadcastInTheNameOfAnotherPublisherIsRefused() {
        assertRefused("forged", () -> sendGossip(push("prices", fixture.peer.name, 0, ByteBuffer.allocate(1))));
        assertRefused("forged", () -> sendGossip(push("prices", fixture.node.name, 0, ByteBuffer.allocate(1))));
        fixture.assertUnharmed("mallory");
    }

    private static void assertRefused(String refusal, Runnable attack) {
        double before = fixture.count("refused", "refusal", refusal);
        attack.run();
        eventually().until(() -> fixture.count("refused", "refusal", refusal) == before + 1);
    }

    private static void assertAllAlive() {
        assertThat(events).noneMatch(MemberDown.class::isInstance);
        eventually()
                .until(() -> fixture.node.p2p.roster().count(MemberStatus.ALIVE) == 2
                        && fixture.peer.p2p.roster().count(MemberStatus.ALIVE) == 2);
    }

    private static boolean isSuspected(P2pEvent event, NodeId member) {
        return event instanceof MemberSuspected suspected && suspected.node().equals(member);
    }

    private static Member friend() {
        return member(fixture.peer.name);
    }

    private static Member member(NodeId name) {
        return fixture.node.p2p.roster().member(name).orElseThrow();
    }

    private void publish(RosterBroadcast update) {
        publish(ROSTER, RosterCodec.encode(update));
    }

    private void publish(String topic, ByteBuffer payload) {
        sendGossip(push(topic, MALLORY, 0, payload));
    }

    private static GossipMessage push(String topic, NodeId origin, int round, ByteBuffer payload) {
        return new GossipMessage.Push(new MessageId(ids, ++ids), topic, origin, round, payload, Map.of(), 0);
    }

    private void sendGossip(GossipMessage message) {
        mallory.send(NodeFrames.encode(new GossipFrame(0, message)));
    }

    private static RosterBroadcast delta(ReplicaEntry entry) {
        return new RosterBroadcast.Delta(List.of(entry));
    }

    private static ReplicaEntry entry(
            Member member, long incarnation, int refutation, int rank, @Nullable NodeId accuser) {
        RosterProto.MemberValue.Builder value = RosterProto.MemberValue.newBuilder()
                .setAddress(SessionProto.Address.newBuilder()
                        .setHost(member.address().host())
                        .setPort(member.address().port()))
                .setSince(System.currentTimeMillis());
        if (accuser != null) {
            value.setAccuser(accuser.value()).setReason(RosterProto.MemberValue.Reason.LINK_LOST);
        }
        ByteBuffer version = ByteBuffer.allocate(Long.BYTES + Integer.BYTES + 1)
                .putLong(incarnation)
                .putInt(refutation)
                .put((byte) rank)
                .flip();
        return new ReplicaEntry(
                ByteString.copyFromUtf8(member.node().value()),
                ByteString.copyFrom(version),
                value.build().toByteString());
    }

    private static ReplicaEntry service(String service, NodeId node, long incarnation, long timestamp) {
        ByteBuffer version = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(incarnation)
                .putLong(timestamp)
                .flip();
        return new ReplicaEntry(
                ByteString.copyFromUtf8(service + '\0' + node),
                ByteString.copyFrom(version),
                ServiceProto.ServiceValue.getDefaultInstance().toByteString());
    }
}
