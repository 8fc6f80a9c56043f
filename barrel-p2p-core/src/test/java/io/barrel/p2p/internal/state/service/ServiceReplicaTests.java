package io.barrel.p2p.internal.state.service;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** One registry, and what others would send it. */
class ServiceReplicaTests {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId X = NodeId.of("x@h");
    private static final long INCARNATION = timestamp(EPOCH - 3_600_000);

    private final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    private final List<Object> outputs = new ArrayList<>();
    private long wall = EPOCH;
    private final ServiceReplica replica = new ServiceReplica(
            ReplicaConfig.DEFAULT,
            statePorts(SELF, INCARNATION, () -> wall, roster::get, new SplittableRandom(1)),
            new RecordingEffects<>(outputs::add));

    private static long timestamp(long millis) {
        return millis << 16;
    }

    private void handle(StateInput input) {
        replica.handle(input, wall - EPOCH);
    }

    private void receive(NodeId owner, long incarnation, long timestamp, boolean offered) {
        ReplicaEntry entry = ServiceEntries.encode(
                new ServiceEntry("prices", owner, incarnation, timestamp, offered, Map.of(), offered ? EPOCH : 0));
        handle(new ReplicaInput.Delta(owner, List.of(entry)));
    }

    private List<ServiceEntry> submitted() {
        return outputs.stream()
                .filter(ReplicaOutput.Broadcast.class::isInstance)
                .flatMap(output -> ((ReplicaOutput.Broadcast) output).entries().stream())
                .map(ServiceEntries::decode)
                .toList();
    }

    private List<Object> events() {
        return outputs.stream()
                .filter(StateOutput.Emit.class::isInstance)
                .map(output -> (Object) ((StateOutput.Emit) output).event())
                .toList();
    }

    private void member(NodeId node, long incarnation, boolean present) {
        roster.put(node, new MemberLiveness(incarnation, present, false));
        handle(new StateInput.MemberChanged(node));
    }

    private List<NodeId> lookup() {
        return replica.view().lookup("prices").stream()
                .map(ServiceInstance::node)
                .toList();
    }

    @Test
    void ownServicesAreBroadcastOnceAndComeFirst() {
        member(X, INCARNATION, true);
        receive(X, INCARNATION, timestamp(EPOCH), true);
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        assertThat(submitted()).hasSize(1);
        assertThat(lookup()).containsExactly(SELF, X);
    }

    @Test
    void serviceOfAMemberTheRosterDoesNotKnowYetWaitsForIt() {
        receive(X, INCARNATION, timestamp(EPOCH), true);
        assertThat(lookup()).isEmpty();
        member(X, INCARNATION, true);
        assertThat(lookup()).containsExactly(X);
        assertThat(events()).containsExactly(new ServiceRegistered("prices", X));
    }

    @Test
    void serviceFollowsTheLivenessOfItsMember() {
        member(X, INCARNATION, true);
        receive(X, INCARNATION, timestamp(EPOCH), true);
        member(X, INCARNATION, false);
        assertThat(lookup()).isEmpty();
        member(X, INCARNATION, true);
        assertThat(lookup()).containsExactly(X);
        member(X, INCARNATION + 1, true);
        assertThat(lookup()).isEmpty();
        assertThat(events())
                .containsExactly(
                        new ServiceRegistered("prices", X),
                        new ServiceDown("prices", X),
                        new ServiceRegistered("prices", X),
                        new ServiceDown("prices", X));
    }

    @Test
    void manyServicesOfAMemberAreHiddenInBatches() {
        member(X, INCARNATION, true);
        int many = 2 * ServiceReplica.BATCH_SIZE + 1;
        for (int i = 0; i < many; i++) {
            ServiceEntry entry =
                    new ServiceEntry("service-" + i, X, INCARNATION, timestamp(EPOCH), true, Map.of(), EPOCH);
            handle(new ReplicaInput.Delta(X, List.of(ServiceEntries.encode(entry))));
        }
        outputs.clear();

        member(X, INCARNATION, false);
        assertThat(replica.view().size()).isEqualTo(many - ServiceReplica.BATCH_SIZE);
        assertThat(outputs)
                .contains(new StateOutput.ScheduleWakeUp(ServiceReplica.BATCH_DELAY_MILLIS))
                .doesNotContain(new StateOutput.ScheduleWakeUp(0));

        handle(new StateInput.WakeUp());
        outputs.clear();
        handle(new StateInput.WakeUp());
        assertThat(replica.view().size()).isZero();
        assertThat(outputs).doesNotContain(new StateOutput.ScheduleWakeUp(ServiceReplica.BATCH_DELAY_MILLIS));
    }

    @Test
    void entryOfAnEarlierIncarnationIsIgnored() {
        member(X, INCARNATION + 1, true);
        receive(X, INCARNATION, timestamp(EPOCH), true);
        assertThat(replica.digest()).isZero();
    }

    @Test
    void servicesOfAMemberThatStaysUnknownAreForgotten() {
        receive(X, INCARNATION, timestamp(EPOCH), true);
        wall += 61_000;
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.digest()).isZero();
        receive(X, INCARNATION, timestamp(wall), true);
        assertThat(replica.digest()).isZero();
        receive(X, timestamp(wall), timestamp(wall), true);
        assertThat(replica.digest()).isNotZero();
    }

    @Test
    void localServiceIsNotForgottenHoweverLongTheRosterDoesNotKnowIt() {
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        wall += Duration.ofDays(2).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(lookup()).containsExactly(SELF);
        assertThat(events()).containsExactly(new ServiceRegistered("prices", SELF));
    }

    @Test
    void timestampsTooFarAheadAreRefused() {
        member(X, INCARNATION, true);
        receive(X, INCARNATION, timestamp(EPOCH + 61_000), true);
        receive(X, timestamp(EPOCH + 61_000), timestamp(EPOCH), true);
        assertThat(lookup()).isEmpty();
        assertThat(outputs)
                .filteredOn(RefusedUpdate.class::isInstance)
                .extracting(output -> ((RefusedUpdate) output).refusal())
                .containsExactly(Refusal.CLOCK_SKEW, Refusal.CLOCK_SKEW);
    }

    @Test
    void falseEntriesAboutThisNodeAreRefuted() {
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of("k", "v"))));
        outputs.clear();
        // No node may broadcast it; anti-entropy brings it all the same.
        receive(SELF, INCARNATION, timestamp(EPOCH + 30_000), false);
        assertThat(submitted()).singleElement().satisfies(entry -> {
            assertThat(entry.offered()).isTrue();
            assertThat(entry.metadata()).containsEntry("k", "v");
            assertThat(entry.timestamp()).isGreaterThan(timestamp(EPOCH + 30_000));
        });
        assertThat(lookup()).containsExactly(SELF);
    }

    @Test
    void serviceThisNodeNeverOfferedIsWithdrawn() {
        receive(SELF, INCARNATION, timestamp(EPOCH + 30_000), true);
        assertThat(submitted())
                .singleElement()
                .satisfies(entry -> assertThat(entry.offered()).isFalse());
        assertThat(lookup()).isEmpty();
    }

    @Test
    void newIncarnationRepublishesAllServices() {
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        outputs.clear();
        handle(new StateInput.IncarnationChanged(INCARNATION + 5, false));
        assertThat(submitted())
                .singleElement()
                .satisfies(entry -> assertThat(entry.incarnation()).isEqualTo(INCARNATION + 5));
        assertThat(lookup()).containsExactly(SELF);
        assertThat(events()).isEmpty();
    }

    @Test
    void nodeKnownByALaterIncarnationMustSupersedeIt() {
        handle(new StateInput.Execute(new ServiceCommand.Offer("prices", Map.of())));
        ReplicaEntry later = ServiceEntries.encode(
                new ServiceEntry("prices", SELF, INCARNATION + 5, timestamp(EPOCH), true, Map.of(), EPOCH));
        handle(new ReplicaInput.Delta(SELF, List.of(later)));

        assertThat(outputs).contains(new StateOutput.LaterIncarnationSeen(INCARNATION + 5));
    }

    @Test
    void servicesOfANodeWhoseClockIsCorrectedStayInAnyOrderOfUpdates() {
        long ahead = timestamp(EPOCH + 3_600_000);
        wall = EPOCH + 3_600_000;
        for (String name : List.of("roster@h", "services@h")) {
            member(NodeId.of(name), ahead, true);
            receive(NodeId.of(name), ahead, ahead, true);
        }
        wall = EPOCH;
        outputs.clear();

        member(NodeId.of("roster@h"), timestamp(EPOCH), true);
        receive(NodeId.of("roster@h"), timestamp(EPOCH), timestamp(EPOCH), true);
        receive(NodeId.of("services@h"), timestamp(EPOCH), timestamp(EPOCH), true);
        member(NodeId.of("services@h"), timestamp(EPOCH), true);

        assertThat(lookup()).containsExactly(NodeId.of("roster@h"), NodeId.of("services@h"));
        assertThat(events()).isEmpty();
    }
}
