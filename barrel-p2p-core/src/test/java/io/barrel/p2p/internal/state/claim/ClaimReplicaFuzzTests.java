package io.barrel.p2p.internal.state.claim;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.FuzzedState;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.Claim.HandOver;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Others claim what they like, in their name and in that of others, while members come and go and time jumps. */
class ClaimReplicaFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"), NodeId.of("z@h"));
    private static final List<String> GROUPS = List.of("a", "b");
    private static final int SEATS = 4;

    private final Map<String, Fence> granted = new HashMap<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void seatsAreGrantedOnceAndWithRisingFences(FuzzedDataProvider data) {
        new ClaimReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        ClaimReplica replica = new ClaimReplica(
                ClaimConfig.builder().arrivalTimeout(Duration.ZERO).build(),
                WorkGate.Settings.OPEN,
                new GroupScopes(Scope.NONE, anyGroup -> true),
                ReplicaConfig.DEFAULT,
                ports(random),
                new RecordingEffects<>(outputs::add));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            long passes = random.nextInt(4) == 0 ? random.nextInt(60_000) : random.nextInt(300);
            now += passes;
            wall += passes;
            replica.handle(input(random, hostile), now);
            check();
        }
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        NodeId node = random.any(NODES);
        NodeId peer = NODES.get(1 + random.nextInt(3));
        String group = random.any(GROUPS);
        return switch (random.nextInt(12)) {
            case 0 -> new StateInput.Execute(new ClaimCommand.Enter(group, options(random), random.nextInt(4) == 0));
            case 1 -> new StateInput.Execute(command(random, group));
            case 2 -> {
                roster.put(
                        peer,
                        new MemberLiveness(
                                INCARNATION + random.nextInt(3), random.nextBoolean(), random.nextBoolean()));
                yield new StateInput.MemberChanged(peer);
            }
            case 3 -> new ReplicaInput.NeighbourUp(peer);
            case 4 -> new ReplicaInput.NeighbourDown(peer);
            case 5 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 6, 7 -> new ReplicaInput.Delta(node, List.of(entry(random)));
            case 8, 9 -> new StateInput.WakeUp();
            case 10 -> random.nextInt(4) == 0 ? new StateInput.Leaving() : new StateInput.WakeUp();
            default -> hostile.received(peer, lastSent);
        };
    }

    private static ClaimOptions options(FuzzedRandom random) {
        Placement placement = random.nextBoolean() ? Placement.FIRST : Placement.SPREAD;
        return new ClaimOptions(
                SEATS,
                placement,
                random.nextBoolean(),
                random.nextInt(3),
                random.nextBoolean(),
                1 + random.nextInt(2),
                500,
                false);
    }

    private ClaimCommand command(FuzzedRandom random, String group) {
        int seat = random.nextInt(SEATS);
        Fence fence = granted.getOrDefault(group + seat, new Fence(1, SELF));
        return switch (random.nextInt(5)) {
            case 0 -> new ClaimCommand.Quit(group);
            case 1 -> new ClaimCommand.Resign(group, random.nextInt(5_000));
            case 2 -> new ClaimCommand.Fit(group, random.nextBoolean());
            case 3 -> new ClaimCommand.ReleasedAll(group, Map.of(seat, fence));
            default ->
                new ClaimCommand.Refused(
                        group, seat, fence, new Fence(fence.term() + random.nextInt(1 << 30), random.any(NODES)));
        };
    }

    private void check() {
        for (Object output : outputs) {
            if (output instanceof RecordingEffects.Send send) {
                lastSent = send.message(ReplicaEnvelope.class).message();
            } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
                assertThat(broadcast.entries())
                        .allSatisfy(entry ->
                                assertThat(OwnedEntry.decode(entry).owner()).isEqualTo(SELF));
            } else if (output instanceof StateOutput.Notify notify && notify.notice() instanceof SeatNotice notice) {
                noticed(notice);
            }
        }
        outputs.clear();
    }

    private void noticed(SeatNotice notice) {
        String seat = notice.group() + notice.seat();
        if (notice instanceof SeatNotice.Granted) {
            assertThat(granted.put(seat, notice.fence())).as("granted before").isNull();
            assertThat(notice.fence().holder()).isEqualTo(SELF);
        } else {
            assertThat(granted).as("held before").containsEntry(seat, notice.fence());
            if (notice instanceof SeatNotice.Lost) {
                granted.remove(seat);
            }
        }
    }

    private ReplicaEntry entry(FuzzedRandom random) {
        NodeId node = random.any(NODES);
        long timestamp = ((wall + random.nextInt(50_000)) << 16) + random.nextInt(3);
        long incarnation = node.equals(SELF) ? INCARNATION - 1 : INCARNATION + random.nextInt(3);
        Map<Integer, Long> held = Map.of(random.nextInt(SEATS), timestamp - random.nextInt(1 << 20));
        Claim claim = new Claim(
                random.nextInt(8) == 0 ? SEATS + 1 : SEATS,
                random.nextInt(3),
                random.nextBoolean(),
                random.nextBoolean(),
                timestamp - 1,
                random.nextBoolean() ? held : Map.of(),
                random.nextBoolean() ? held : Map.of(),
                List.of(new HandOver(random.any(NODES), timestamp, Set.of(random.nextInt(SEATS)))),
                false);
        ByteString value =
                random.nextInt(8) == 0 ? ByteString.copyFrom(random.bytes(40)) : ClaimCodec.encode(claim, Scope.NONE);
        return new OwnedEntry(random.any(GROUPS), node, incarnation, timestamp, random.nextInt(8) == 0 ? null : value)
                .encode();
    }
}
