package io.barrel.p2p.internal.node;

import static io.barrel.p2p.internal.node.TestNodes.ADDRESS;
import static io.barrel.p2p.internal.node.TestNodes.MAP;
import static io.barrel.p2p.internal.node.TestNodes.SELF;
import static io.barrel.p2p.messaging.MessagingFailure.REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipOutput;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.relay.RelayMessage;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.LwwMapState;
import io.barrel.p2p.internal.protocol.replica.MapCommand;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.internal.protocol.swim.RosterBroadcast;
import io.barrel.p2p.internal.protocol.swim.RosterCodec;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import io.barrel.p2p.internal.state.service.ServiceReplica;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A whole node among peers that send it frames of their own making. */
class NodeMachineFuzzTests implements TestNodes.TestLinks {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final List<Peer> PEERS = List.of(peer("a"), peer("b"), peer("c"));
    private static final List<String> REPLICAS =
            List.of(NodeRoster.ROSTER, ServiceReplica.NAME, LwwMapState.PREFIX + MAP, "unknown");

    private static final NodeId FAR = NodeId.of("far@h");

    private final List<Object> outputs = new ArrayList<>();
    private final Set<ProtocolTimer> timers = new LinkedHashSet<>();
    private final Set<NodeId> linked = new HashSet<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();
    private long now;

    private static Peer peer(String name) {
        return new Peer(NodeId.of(name + "@h"), new PeerAddress("h", 9_100));
    }

    @Override
    public boolean isLinked(NodeId node) {
        return linked.contains(node);
    }

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void nodeOutlivesItsPeers(FuzzedDataProvider data) {
        new NodeMachineFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        NodeMachine machine = TestNodes.node(EPOCH << 16, () -> EPOCH + now, this, random, outputs::add);
        machine.handle(new NodeInput.OfMembership(new MembershipInput.Start()), now);
        while (random.hasMore()) {
            now += random.nextInt(4) == 0 ? random.nextInt(40_000) : 0;
            input(random).ifPresent(input -> machine.handle(input, now));
            applyOutputs();
            assertThat(machine.roster().view().member(SELF.node()))
                    .hasValueSatisfying(member -> assertThat(member.status()).isEqualTo(MemberStatus.ALIVE));
            assertThat(machine.membership().activeCount()).isLessThanOrEqualTo(PEERS.size());
        }
    }

    private Optional<ProtocolInput> input(FuzzedRandom random) {
        Peer peer = random.any(PEERS);
        return switch (random.nextInt(16)) {
            case 0 -> {
                linked.add(peer.node());
                long incarnation = (EPOCH << 16) + random.nextInt(3);
                yield Optional.of(
                        random.nextBoolean()
                                ? new NodeInput.Linked(peer, incarnation, over(random, peer))
                                : new NodeInput.Relinked(
                                        peer.node(), incarnation, over(random, peer), random.nextBoolean()));
            }
            case 1 -> Optional.of(new NodeInput.ConnectFailed(peer.node(), random.nextBoolean(), "fuzzed"));
            case 2 -> {
                linked.remove(peer.node());
                yield Optional.of(new NodeInput.Unlinked(
                        peer.node(),
                        random.any(List.of(MembershipInput.Loss.values())),
                        random.nextInt(4) == 0,
                        random.nextBoolean()));
            }
            case 3 -> Optional.of(new NodeInput.ProbeEnded(peer.node(), random.nextBoolean()));
            case 4 ->
                Optional.of(new NodeInput.Execute(new MapCommand(
                        MAP, ByteString.copyFromUtf8("k" + random.nextInt(3)), ByteString.copyFrom(random.bytes(9)))));
            case 5 ->
                Optional.of(
                        random.nextBoolean()
                                ? new NodeInput.Execute(new ServiceCommand.Offer("s", Map.of()))
                                : new NodeInput.Execute(new ServiceCommand.Withdraw("s")));
            case 6, 7 -> timer(random);
            case 8 -> Optional.of(new NodeInput.Publish("t", ByteBuffer.wrap(random.bytes(9)), Map.of()));
            case 9 ->
                Optional.of(new ExchangeInput.Submit(new OutboundCall(
                        random.nextInt(4) == 0 ? SELF.node() : peer.node(),
                        ADDRESS,
                        ByteBuffer.wrap(random.bytes(9)),
                        Map.of(),
                        random.nextBoolean(),
                        1_000,
                        null)));
            default ->
                DecoderContract.decoded(() -> NodeFrames.decode(asReceived(frame(random, peer))))
                        .flatMap(message -> message)
                        .map(message -> new NodeInput.Received(peer, message));
        };
    }

    private Optional<ProtocolInput> timer(FuzzedRandom random) {
        if (timers.isEmpty()) {
            return Optional.empty();
        }
        ProtocolTimer timer = random.any(List.copyOf(timers));
        timers.remove(timer);
        return Optional.of(new NodeInput.TimerFired(timer));
    }

    /** As the other side gets it. */
    private static Frame asReceived(Frame sent) {
        return new Frame(sent.protocol(), sent.assemble());
    }

    private Frame frame(FuzzedRandom random, Peer from) {
        return switch (random.nextInt(8)) {
            case 0 ->
                new Frame(
                        random.any(List.of(
                                Protocols.MEMBERSHIP,
                                Protocols.GOSSIP,
                                Protocols.REPLICA,
                                Protocols.MESSAGE,
                                Protocols.RELAY,
                                99)),
                        ByteBuffer.wrap(random.bytes(200)));
            case 1 -> NodeFrames.encode(overlay(random));
            case 2, 3 -> NodeFrames.encode(new GossipFrame(random.nextInt(3), push(random, from)));
            case 4 -> NodeFrames.encode(message(random));
            case 5 -> NodeFrames.encode(relayed(random, from));
            default -> {
                FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
                ReplicaMessage said = DecoderContract.decoded(() -> hostile.message(lastSent))
                        .flatMap(message -> message)
                        .orElse(lastSent);
                yield NodeFrames.encode(new ReplicaFrame(random.any(REPLICAS), said));
            }
        };
    }

    private static @Nullable Route over(FuzzedRandom random, Peer to) {
        Peer between = random.any(PEERS);
        return random.nextInt(4) > 0 || between.equals(to)
                ? null
                : new Route(List.of(SELF.node(), between.node(), to.node()));
    }

    private static MessageFrame message(FuzzedRandom random) {
        MessageFrame.Kind kind = random.any(List.of(MessageFrame.Kind.values()));
        return new MessageFrame(
                kind,
                random.nextBoolean(),
                random.nextInt(4) == 0 ? "elsewhere" : ADDRESS,
                random.nextInt(3),
                random.nextInt(4),
                random.nextInt(4),
                random.nextInt(4),
                random.nextInt(4),
                random.nextInt(2_000),
                kind == MessageFrame.Kind.FAILURE || kind == MessageFrame.Kind.REFUSED ? REJECTED : null,
                "",
                Map.of(),
                ByteBuffer.wrap(random.bytes(9)));
    }

    private static RelayMessage relayed(FuzzedRandom random, Peer from) {
        NodeId target = random.nextInt(3) == 0 ? SELF.node() : random.any(PEERS).node();
        List<NodeId> nodes = new ArrayList<>(new LinkedHashSet<>(List.of(from.node(), SELF.node(), target, FAR)));
        int position = random.nextInt(nodes.size());
        return switch (random.nextInt(4)) {
            case 0 -> new RelayMessage.Request(random.nextInt(3), FAR, 1 + random.nextInt(5), List.of(from.node()));
            case 1 -> new RelayMessage.Reply(random.nextInt(3), random.nextBoolean(), nodes);
            case 2 -> new RelayMessage.Packet(new Route(nodes), position, ByteBuffer.wrap(random.bytes(20)));
            default -> new RelayMessage.Lost(new Route(nodes), position);
        };
    }

    private static MembershipMessage overlay(FuzzedRandom random) {
        long edge = random.nextInt(3);
        Peer other = random.nextInt(4) == 0 ? SELF : random.any(PEERS);
        return switch (random.nextInt(6)) {
            case 0 -> new MembershipMessage.Join(edge);
            case 1 -> new MembershipMessage.Neighbor(edge, random.any(List.of(Priority.values())));
            case 2 -> new MembershipMessage.NeighborReply(edge, random.nextBoolean(), other);
            case 3 ->
                new MembershipMessage.Disconnect(
                        edge, random.any(List.of(MembershipMessage.Disconnect.Reason.values())));
            case 4 -> new MembershipMessage.ForwardJoin(edge, other, random.nextInt(8));
            default ->
                new MembershipMessage.Shuffle(
                        edge, other, random.nextInt(8), random.nextLong(), List.of(other.node()), PEERS);
        };
    }

    private static GossipMessage push(FuzzedRandom random, Peer from) {
        NodeId origin = random.nextInt(4) == 0 ? SELF.node() : from.node();
        ByteBuffer payload = switch (random.nextInt(4)) {
            case 0 -> ByteBuffer.wrap(random.bytes(100));
            case 1 ->
                RosterCodec.encode(new RosterBroadcast.Vouch(
                        random.any(PEERS).node(), EPOCH << 16, random.nextInt(3), from.node()));
            case 2 -> RosterCodec.encode(new RosterBroadcast.Delta(List.of(entry(random))));
            default -> ReplicaCodec.encodeEntries(List.of(entry(random), entry(random)));
        };
        String topic = random.nextInt(8) == 0 ? "t" : random.any(REPLICAS);
        return new GossipMessage.Push(
                new MessageId(1, random.nextInt()), topic, origin, random.nextInt(4), payload, Map.of(), 0);
    }

    /** Like an entry of the roster, of the services or of the map: a key of theirs, and a version as long as theirs. */
    private static ReplicaEntry entry(FuzzedRandom random) {
        String node = (random.nextInt(3) == 0 ? SELF : random.any(PEERS)).node().value();
        ByteString timestamp = ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES)
                .putLong((EPOCH << 16) + random.nextInt(4))
                .flip());
        ByteString value = random.nextInt(4) == 0 ? null : ByteString.copyFrom(random.bytes(60));
        return switch (random.nextInt(3)) {
            case 0 ->
                new ReplicaEntry(
                        ByteString.copyFromUtf8(node),
                        timestamp.concat(ByteString.copyFrom(new byte[] {0, 0, 0, 0, (byte) random.nextInt(6)})),
                        value);
            case 1 -> new ReplicaEntry(ByteString.copyFromUtf8("s\0" + node), timestamp.concat(timestamp), value);
            default ->
                new ReplicaEntry(
                        ByteString.copyFromUtf8("k" + random.nextInt(3)),
                        timestamp.concat(ByteString.copyFromUtf8(node)),
                        value);
        };
    }

    private void applyOutputs() {
        for (Object output : outputs) {
            if (output instanceof ExchangeOutput.Deliver deliver) {
                assertThat(deliver.delivery().message().address()).isEqualTo(ADDRESS);
            } else if (output instanceof RecordingEffects.Send send) {
                if (send.message() instanceof ReplicaFrame frame) {
                    lastSent = frame.message();
                }
                assertThat(send.to()).isNotEqualTo(SELF.node());
                assertThat(NodeFrames.decode(asReceived(NodeFrames.encode(send.message(ProtocolMessage.class)))))
                        .get()
                        .isEqualTo(send.message());
            } else if (output instanceof RecordingEffects.Schedule schedule) {
                timers.add(schedule.timer(ProtocolTimer.class));
            } else if (output instanceof RecordingEffects.Cancel cancel) {
                timers.remove(cancel.timer());
            } else if (output instanceof GossipOutput.Deliver deliver) {
                assertThat(deliver.broadcast().topic()).isIn("t", "unknown");
            }
        }
        outputs.clear();
    }
}
