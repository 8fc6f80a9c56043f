package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A view of members whose states a test sets, without a replica. */
public final class ShownMembers {

    private static final NodeId SELF = NodeId.of("self@test");

    private final RosterView view = new RosterView();
    private final MemberViewUpdater updater = new MemberViewUpdater(SELF, view, output -> {});

    public RosterView view() {
        return view;
    }

    /** Shows the member {@code name@test}, and returns its whole name. */
    public NodeId show(String name, MemberStatus status, @Nullable String version) {
        NodeId node = NodeId.of(name + "@test");
        PeerAddress address = new PeerAddress("127.0.0.1", 9100);
        MemberEntry entry = new MemberEntry(node, 1, 0, status, address, Map.of(), 0, null, null, version, false, 0);
        boolean accused = status == MemberStatus.SUSPECT || status == MemberStatus.DEAD;
        updater.update(
                node, RosterCodec.encode(accused ? entry.with(status, 0, SELF, SuspicionReason.LINK_LOST) : entry));
        return node;
    }
}
