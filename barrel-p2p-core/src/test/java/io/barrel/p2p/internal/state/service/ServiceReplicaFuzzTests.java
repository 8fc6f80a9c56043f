package io.barrel.p2p.internal.state.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.FuzzedState;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Other nodes send arbitrary service entries, their own and forged ones, while members join and leave. */
class ServiceReplicaFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"), NodeId.of("z@h"));
    private static final List<String> SERVICES = List.of("a", "b", "c");

    private final Set<String> offered = new HashSet<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void ownServicesAreShownAndThoseOfMembersOnly(FuzzedDataProvider data) {
        new ServiceReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        roster.put(SELF, new MemberLiveness(INCARNATION, true, false));
        ServiceReplica replica =
                new ServiceReplica(ReplicaConfig.DEFAULT, ports(random), new RecordingEffects<>(outputs::add));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            wall += random.nextInt(4) == 0 ? random.nextInt(120_000) : 0;
            replica.handle(input(random, hostile), wall - EPOCH);
            check(replica.view());
        }
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        NodeId node = random.any(NODES);
        NodeId peer = NODES.get(1 + random.nextInt(3));
        String service = random.any(SERVICES);
        return switch (random.nextInt(10)) {
            case 0 -> {
                offered.add(service);
                yield new StateInput.Execute(new ServiceCommand.Offer(service, Map.of("k", "v" + random.nextInt(3))));
            }
            case 1 -> {
                offered.remove(service);
                yield new StateInput.Execute(new ServiceCommand.Withdraw(service));
            }
            case 2 -> {
                if (random.nextInt(4) == 0) {
                    roster.remove(peer);
                } else {
                    roster.put(peer, new MemberLiveness(INCARNATION + random.nextInt(3), random.nextBoolean(), false));
                }
                yield new StateInput.MemberChanged(peer);
            }
            case 3 -> new ReplicaInput.NeighbourUp(peer);
            case 4 -> new ReplicaInput.NeighbourDown(peer);
            case 5 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 6, 7 -> new ReplicaInput.Delta(node, List.of(entry(random), entry(random)));
            default -> hostile.received(peer, lastSent);
        };
    }

    private void check(ServiceView view) {
        for (Object output : outputs) {
            if (output instanceof RecordingEffects.Send send) {
                lastSent = send.message(ReplicaEnvelope.class).message();
                ReplicaFrame frame = new ReplicaFrame("r", lastSent);
                assertThat(ReplicaCodec.decode(ReplicaCodec.encode(frame))).contains(frame);
            } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
                assertThat(broadcast.entries())
                        .allSatisfy(entry ->
                                assertThat(ServiceEntries.decode(entry).node()).isEqualTo(SELF));
            } else if (output instanceof StateOutput.Emit emit && emit.event() instanceof ServiceRegistered event) {
                assertThat(SERVICES).contains(event.service());
            }
        }
        outputs.clear();
        for (String service : view.services()) {
            for (ServiceInstance instance : view.lookup(service)) {
                MemberLiveness liveness = roster.get(instance.node());
                assertThat(instance.node().equals(SELF) || (liveness != null && liveness.present()))
                        .as("%s of %s is shown", service, instance.node())
                        .isTrue();
            }
        }
        for (String service : SERVICES) {
            assertThat(view.lookup(service).stream()
                            .anyMatch(instance -> instance.node().equals(SELF)))
                    .as("%s of this node is shown", service)
                    .isEqualTo(offered.contains(service));
        }
    }

    private static ReplicaEntry entry(FuzzedRandom random) {
        NodeId node = random.any(NODES);
        // A later incarnation of this node itself is an update that the roster gets first, and supersedes.
        long incarnation = random.nextInt(8) == 0 ? random.nextLong() : INCARNATION + random.nextInt(3);
        ServiceEntry decoded = new ServiceEntry(
                random.any(SERVICES),
                node,
                node.equals(SELF) ? Math.min(incarnation, INCARNATION) : incarnation,
                ((EPOCH + random.nextInt(200_000)) << 16) + random.nextInt(3),
                random.nextBoolean(),
                Map.of(),
                random.nextInt(8) == 0 ? random.nextLong() : EPOCH);
        ReplicaEntry entry = ServiceEntries.encode(decoded);
        return random.nextInt(8) == 0
                ? new ReplicaEntry(entry.key(), entry.version(), ByteString.copyFrom(random.bytes(40)))
                : entry;
    }
}
