package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.EPOCH;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.timestamp;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.protocol.swim.RosterNet.Node;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;

/** A machine alone, and what others would send it. */
abstract class RosterFixture {

    static final long INCARNATION = timestamp(EPOCH - 10_000);
    static final NodeId X = node("x");
    static final NodeId A = node("a");
    static final NodeId B = node("b");
    static final NodeId C = node("c");
    static final NodeId P = node("p");

    static final RosterConfig NO_PROBES =
            new RosterConfig(Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ofHours(1), Duration.ofHours(24));

    final RosterNet net = new RosterNet(42, NO_PROBES);
    final Node self = net.start("self");

    /** With a neighbour it may report on others. */
    RosterFixture() {
        self.handle(roster -> roster.onNeighbourUp(node("neighbour")));
        self.outputs.clear();
    }

    static MemberEntry alive(int refutation) {
        return RosterNet.alive("x", INCARNATION, refutation);
    }

    static MemberEntry suspect(NodeId accuser) {
        return alive(0).with(MemberStatus.SUSPECT, EPOCH, accuser, SuspicionReason.LINK_LOST);
    }

    MemberEntry localEntry() {
        return self.entry(self.id);
    }

    void know() {
        self.deliver(X, alive(0));
        self.outputs.clear();
    }

    void accuse(NodeId accuser) {
        self.deliver(accuser, suspect(accuser));
    }

    List<P2pEvent> events() {
        return self.events(P2pEvent.class);
    }

    void millis(long millis) {
        net.run(Duration.ofMillis(millis));
    }

    void vouch(NodeId from, NodeId accuser) {
        self.deliver(from, new RosterBroadcast.Vouch(X, INCARNATION, 0, accuser));
    }
}
