package io.barrel.p2p.internal.protocol.hyparview;

import static io.barrel.p2p.internal.protocol.hyparview.HyParViewFixture.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.ForwardJoin;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Join;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.NeighborReply;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a large cluster, a join splits edges and so leaves no other node with a free slot. */
class EdgeSplitTests {

    private static final long EDGE_OF_A = 100;

    private final HyParViewFixture machine = HyParViewFixture.started().withActive("a", "b", "c", "d", "e");

    @ParameterizedTest
    @CsvSource({"16, 4", "17, 1"})
    void contactStartsFewerWalksInALargeCluster(int members, int walks) {
        machine.members = members;

        machine.receive("new", new Join(1));

        assertThat(forwardJoins()).filteredOn(walk -> walk.ttl() > 0).hasSize(walks);
        assertThat(forwardJoins()).filteredOn(walk -> walk.ttl() == 0).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"16, 0", "17, 1"})
    void endOfAWalkIntroducesTheEvictedPeerInALargeCluster(int members, int introductions) {
        machine.members = members;
        machine.receive("a", new ForwardJoin(EDGE_OF_A, peer("new"), 0));

        acceptAsNewNode();

        assertThat(machine.active()).contains("new").hasSize(5);
        assertThat(forwardJoins()).hasSize(introductions).allMatch(walk -> walk.ttl() == 0);
    }

    @Test
    void evictedPeerKeepsItsSlotForTheNewNode() {
        machine.members = 17;
        machine.receive("spare", new Neighbor(1, Priority.LOW));

        beEvictedByA();
        assertThat(machine.connects("spare")).isFalse();
        machine.receive("other", new Neighbor(2, Priority.LOW));

        assertThat(machine.sent("other", NeighborReply.class)).containsExactly(new NeighborReply(2, false));
    }

    @Test
    void evictedPeerThatIsFullAgainIntroducesNobody() {
        machine.members = 17;
        beEvictedByA();
        machine.receive("f", new Neighbor(1, Priority.HIGH));

        acceptAsNewNode();

        assertThat(machine.active()).contains("new").hasSize(5);
        assertThat(forwardJoins()).isEmpty();
    }

    private void beEvictedByA() {
        machine.receive("a", new ForwardJoin(EDGE_OF_A, peer("new"), 0));
        machine.receive("a", new Disconnect(EDGE_OF_A, Disconnect.Reason.DROPPED));
    }

    private void acceptAsNewNode() {
        machine.handle(new MembershipInput.LinkUp(peer("new")));
        machine.receive(
                "new",
                new NeighborReply(machine.sent("new", Neighbor.class).get(0).edge(), true));
    }

    private List<ForwardJoin> forwardJoins() {
        return Stream.of("a", "b", "c", "d", "e", "f")
                .flatMap(name -> machine.sent(name, ForwardJoin.class).stream())
                .toList();
    }
}
