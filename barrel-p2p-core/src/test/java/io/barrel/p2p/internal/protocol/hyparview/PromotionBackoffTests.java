package io.barrel.p2p.internal.protocol.hyparview;

import static io.barrel.p2p.internal.protocol.hyparview.HyParViewFixture.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Neighbor.Priority;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.NeighborReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with free slots among twenty passive peers, which all refuse it. */
class PromotionBackoffTests {

    private static final List<String> PASSIVE =
            IntStream.range(0, 20).mapToObj(index -> "p" + index).toList();

    private final HyParViewFixture machine = HyParViewFixture.started().withActive("a", "b", "c", "d", "e");
    private final List<Priority> requests = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"17, 1, 1", "17, 2, 3", "17, 3, 20", "16, 1, 20"})
    void refusalEndsTheSearchOnlyInALargeClusterWithMostNeighboursLeft(int members, int lost, int asked) {
        form(members);

        IntStream.range(0, lost).forEach(this::lose);

        assertThat(requests).hasSize(asked);
    }

    @Test
    void backoffDoublesAndDelaysNoRequestWithHighPriority() {
        form(17);
        lose(0);
        long lostAt = machine.now;

        while (!requests.contains(Priority.HIGH) && machine.now - lostAt < 120_000) {
            machine.now += machine.maintenance();
            machine.handle(new MembershipInput.TimerFired(new MembershipTimer.Maintain()));
            refuseAll();
        }

        assertThat(requests).hasSizeBetween(6, 8).endsWith(Priority.HIGH);
        assertThat(machine.now - lostAt).isBetween(45_000L, 76_250L);
    }

    private void form(int members) {
        machine.members = members;
        PASSIVE.forEach(name -> machine.receive(name, new Neighbor(1, Priority.LOW)));
    }

    private void lose(int index) {
        String name = List.of("a", "b", "c").get(index);
        machine.receive(name, new Disconnect(100 + index, Disconnect.Reason.LEAVING));
        refuseAll();
    }

    private void refuseAll() {
        Deque<String> dialled = new ArrayDeque<>(dialled());
        while (!dialled.isEmpty()) {
            String name = dialled.remove();
            machine.handle(new MembershipInput.LinkUp(peer(name)));
            Neighbor request = machine.sent(name, Neighbor.class).get(0);
            requests.add(request.priority());
            machine.receive(name, new NeighborReply(request.edge(), false));
            dialled.addAll(dialled());
        }
    }

    private List<String> dialled() {
        return PASSIVE.stream().filter(machine::connects).toList();
    }
}
