package io.barrel.p2p.test.evidence;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.proto.RosterProto;
import io.barrel.p2p.internal.base.proto.SessionProto;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.swim.RosterBroadcast;
import io.barrel.p2p.internal.protocol.swim.RosterCodec;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.test.internal.TestDirectories;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** One whole in-memory node, whose only neighbour forwards the roster broadcasts of members that do not run. */
final class ScriptedMembers implements AutoCloseable {

    private final TestDirectories directories = TestDirectories.create();
    private final MemoryNetwork network = new MemoryNetwork(1);
    private final List<MemoryHost> hosts = List.of(network.host(address(0)), network.host(address(1)));
    private final List<Link> linksOfNeighbour = new ArrayList<>();
    private final BarrelP2p node = create(0, hosts.get(0));
    private final BarrelP2p neighbour = create(1, recordingLinks(hosts.get(1)));
    private final long incarnation =
            HybridClock.timestamp(network.time().clock().millis());
    private final String version;
    private long broadcasts;

    /** Starts the members 0 and 1. */
    ScriptedMembers() {
        network.latency(0, 0);
        node.leaders().campaign("election");
        node.schedules().schedule("job", Recurrence.every(Duration.ofSeconds(2)), run -> {});
        node.start();
        neighbour.start();
        advance(Duration.ofSeconds(1));
        version = Objects.requireNonNull(node.roster().members().get(0).version());
    }

    private static PeerAddress address(int index) {
        return new PeerAddress("10.0." + index / 250 + "." + (1 + index % 250), 9_100);
    }

    private static NodeId name(int index) {
        return NodeId.of("orders-" + index + "@sim");
    }

    private BarrelP2p create(int index, NodeRuntime runtime) {
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(name(index))
                .dataDir(directories.of(name(index)))
                .contactNodes(List.of(address(0).toString()));
        hosts.get(index).configure(config);
        return BarrelP2p.create(config.build(), runtime);
    }

    private NodeRuntime recordingLinks(NodeRuntime host) {
        return decorate(NodeRuntime.class, host, value -> {
            if (!(value instanceof BoundTransport bound)) {
                return value;
            }
            return new BoundTransport(
                    bound.transport(),
                    (authenticator, listener) -> bound.opener()
                            .open(authenticator, decorate(TransportListener.class, listener, this::recordLink)));
        });
    }

    private Object recordLink(Object value) {
        if (value instanceof Link link && !linksOfNeighbour.contains(link)) {
            linksOfNeighbour.add(link);
        }
        return value;
    }

    /** Applies a function to the first argument and to the result of each call. */
    private static <T> T decorate(Class<T> type, T target, UnaryOperator<Object> function) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (args != null) {
                args[0] = function.apply(args[0]);
            }
            try {
                return function.apply(method.invoke(target, args));
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /** Lets the node handle the broadcast of a member's new status. No time passes. */
    void announce(int index, MemberStatus status) {
        RosterProto.MemberValue.Builder value = RosterProto.MemberValue.newBuilder()
                .setAddress(SessionProto.Address.newBuilder()
                        .setHost(address(index).host())
                        .setPort(address(index).port()))
                .setSince(network.time().clock().millis())
                .setVersion(version);
        NodeId origin = name(index);
        if (status == MemberStatus.SUSPECT || status == MemberStatus.DEAD) {
            origin = name(2);
            value.setAccuser(origin.value()).setReason(RosterProto.MemberValue.Reason.LINK_LOST);
        }
        ByteBuffer order =
                ByteBuffer.allocate(13).putLong(incarnation).putInt(0).put((byte) status.rank());
        ReplicaEntry entry = new ReplicaEntry(
                ByteString.copyFromUtf8(name(index).value()),
                ByteString.copyFrom(order.flip()),
                value.build().toByteString());
        ByteBuffer payload = RosterCodec.encode(new RosterBroadcast.Delta(List.of(entry)));
        // The broadcasts of a node that leaves prune no edges.
        long mesh = status == MemberStatus.LEFT ? 1 : 0;
        Push push = new Push(new MessageId(0, ++broadcasts), "barrel_p2p:roster", origin, 1, payload, Map.of(), mesh);
        linksOfNeighbour.get(0).send(NodeFrames.encode(new GossipFrame(GossipFrame.NO_EDGE, push)));
        advance(Duration.ZERO);
    }

    /** Runs the problem checks, as the node does every few seconds. */
    void check() {
        node.problems().poll();
    }

    int count(MemberStatus status) {
        return node.roster().count(status);
    }

    void advance(Duration duration) {
        network.time().advance(duration);
    }

    @Override
    public void close() {
        hosts.forEach(MemoryHost::crash);
        node.stop(Duration.ZERO);
        neighbour.stop(Duration.ZERO);
        directories.close();
    }
}
