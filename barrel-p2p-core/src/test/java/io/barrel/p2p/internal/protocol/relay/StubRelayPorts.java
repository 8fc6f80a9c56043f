package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The surroundings of a relay under test: its links, which are all direct, and the members it knows. */
final class StubRelayPorts implements RelayPorts {

    final Set<NodeId> linked = new HashSet<>();
    boolean busy;
    private final List<Peer> members;

    StubRelayPorts(Peer... members) {
        this.members = List.of(members);
    }

    @Override
    public boolean isLinked(NodeId node) {
        return linked.contains(node);
    }

    @Override
    public Collection<NodeId> neighbours() {
        return linked;
    }

    @Override
    public int lanes() {
        return 8;
    }

    @Override
    public boolean isWritable(NodeId node, int lane) {
        return !busy;
    }

    @Override
    public Optional<Peer> member(NodeId node) {
        return members.stream().filter(peer -> peer.node().equals(node)).findFirst();
    }
}
