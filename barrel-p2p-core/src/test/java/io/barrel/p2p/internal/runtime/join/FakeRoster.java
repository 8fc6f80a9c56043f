package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A member list that a test fills. */
final class FakeRoster implements Roster {

    private final Map<NodeId, Member> members = new TreeMap<>();

    void set(Peer peer, MemberStatus status) {
        members.put(
                peer.node(),
                new Member(peer.node(), 1, status, peer.address(), Map.of(), Instant.EPOCH, null, null, null));
    }

    @Override
    public List<Member> members() {
        return List.copyOf(members.values());
    }

    @Override
    public int count(MemberStatus status) {
        return (int) members.values().stream()
                .filter(member -> member.status() == status)
                .count();
    }

    @Override
    public Optional<Member> member(NodeId node) {
        return Optional.ofNullable(members.get(node));
    }

    @Override
    public List<Suspicion> suspicions() {
        return List.of();
    }
}
