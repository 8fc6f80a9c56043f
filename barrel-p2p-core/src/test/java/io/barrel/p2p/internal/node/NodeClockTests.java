package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.replica.LwwMapState;
import io.barrel.p2p.internal.protocol.replica.MapCommand;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.service.ServiceCommand;
import io.barrel.p2p.internal.state.service.ServiceReplica;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A node whose clock was an hour ahead when its incarnation began. */
class NodeClockTests {

    private static final long NOW = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final long INCARNATION = (NOW + HOUR) << 16;
    private static final NodeId PEER = NodeId.of("peer@h");
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final List<Object> outputs = new ArrayList<>();
    private long ahead = HOUR;
    private long now;
    private final NodeMachine machine =
            TestNodes.node(INCARNATION, () -> NOW + ahead + now, new SplittableRandom(1), outputs::add);

    NodeClockTests() {
        handle(new NodeInput.OfMembership(new MembershipInput.Start()));
        handle(new NodeInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        handle(new NodeInput.Execute(new MapCommand(TestNodes.MAP, KEY, ByteString.copyFromUtf8("v"))));
    }

    private void handle(NodeInput input) {
        now += 1_000;
        machine.handle(input, now);
    }

    private List<RecordingDriver.ClockSetBack> setBack() {
        return outputs.stream()
                .filter(RecordingDriver.ClockSetBack.class::isInstance)
                .map(RecordingDriver.ClockSetBack.class::cast)
                .toList();
    }

    private Member self() {
        return machine.roster().view().member(TestNodes.SELF.node()).orElseThrow();
    }

    private void isOfThePresent(Supplier<Long> timestamp) {
        assertThat(timestamp.get() >>> 16).isBetween(NOW, NOW + now);
    }

    @Test
    void entriesAreRepublishedWhenTheClockIsCorrected() {
        ahead = 0;
        handle(new NodeInput.CheckClock());

        assertThat(setBack()).singleElement().satisfies(event -> {
            assertThat(event.aheadMillis()).isBetween(HOUR - 1_000, HOUR + 1_000);
            isOfThePresent(event::incarnation);
            assertThat(self().incarnation()).isEqualTo(event.incarnation());
        });
        assertThat(self().since().toEpochMilli()).isLessThanOrEqualTo(NOW + now);
        assertThat(machine.state(ServiceReplica.NAME, ServiceReplica.class)
                        .view()
                        .lookup("prices"))
                .singleElement()
                .satisfies(
                        instance -> assertThat(instance.since().toEpochMilli()).isLessThanOrEqualTo(NOW + now));
        isOfThePresent(() -> ReplicaPolicy.timestamp(
                Objects.requireNonNull(machine.state(LwwMapState.PREFIX + TestNodes.MAP, LwwMapState.class)
                                .map()
                                .replica()
                                .get(KEY))
                        .version(),
                0));
        assertThat(machine.state(LwwMapState.PREFIX + TestNodes.MAP, LwwMapState.class)
                        .map()
                        .get(KEY))
                .isEqualTo(ByteString.copyFromUtf8("v"));
    }

    @Test
    void incarnationIsKeptWhileAnotherNodeContradictsTheClock() {
        handle(new NodeInput.ClockRead(PEER, NOW + HOUR + now, true));
        ahead = 0;
        handle(new NodeInput.CheckClock());
        assertThat(setBack()).isEmpty();
        assertThat(self().incarnation()).isEqualTo(INCARNATION);

        handle(new NodeInput.ClockRead(PEER, NOW + now, true));
        handle(new NodeInput.CheckClock());
        assertThat(setBack()).hasSize(1);
    }

    @Test
    void smallSetBackKeepsTheIncarnation() {
        ahead = HOUR - 59_000;
        handle(new NodeInput.CheckClock());
        assertThat(setBack()).isEmpty();
    }

    @Test
    void nodeWhoseClockWasRightKeepsItsIncarnationThoughItRanAheadMeanwhile() {
        NodeMachine right = TestNodes.node(NOW << 16, () -> NOW + ahead + now, new SplittableRandom(1), outputs::add);
        ahead = 0;
        right.handle(new NodeInput.OfMembership(new MembershipInput.Start()), now);
        ahead = HOUR;
        right.handle(new NodeInput.Execute(new ServiceCommand.Offer("prices", Map.of())), ++now);
        ahead = 0;
        right.handle(new NodeInput.CheckClock(), ++now);

        assertThat(setBack())
                .singleElement()
                .satisfies(event -> assertThat(event.incarnation()).isEqualTo(NOW << 16));
    }
}
