package io.barrel.p2p.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** One registry, and what others would tell it. */
class ServiceReplicaTests {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId X = NodeId.of("x@h");
    private static final long LIFE = stamp(EPOCH - 3_600_000);

    private final Map<NodeId, Standing> roster = new HashMap<>();
    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private long wall = EPOCH;
    private final ServiceReplica replica = new ServiceReplica(
            ReplicaConfig.DEFAULT,
            new PartPorts(
                    SELF,
                    LIFE,
                    new HybridClock(() -> wall, Duration.ofMinutes(1)),
                    () -> wall,
                    () -> false,
                    roster::get,
                    new SplittableRandom(1)),
            new RecordingEffects<>(outputs::add));

    private static long stamp(long millis) {
        return millis << 16;
    }

    private void handle(PartInput input) {
        replica.handle(input, wall - EPOCH);
    }

    private void say(NodeId owner, long life, long stamp, boolean offered) {
        ReplicaEntry entry = ServiceCodec.encode(
                new ServiceEntry("prices", owner, life, stamp, offered, Map.of(), offered ? EPOCH : 0));
        handle(new ReplicaInput.Delta(owner, List.of(entry)));
    }

    private List<ServiceEntry> told() {
        return outputs.stream()
                .filter(ReplicaOutput.Broadcast.class::isInstance)
                .flatMap(output -> ((ReplicaOutput.Broadcast) output).entries().stream())
                .map(ServiceCodec::decode)
                .toList();
    }

    private List<Object> events() {
        return outputs.stream()
                .filter(PartOutput.Emit.class::isInstance)
                .map(output -> (Object) ((PartOutput.Emit) output).event())
                .toList();
    }

    private void member(NodeId node, long life, boolean present) {
        roster.put(node, new Standing(life, present, false));
        handle(new PartInput.MemberChanged(node));
    }

    private List<NodeId> lookup() {
        return replica.view().lookup("prices").stream()
                .map(ServiceInstance::node)
                .toList();
    }

    @Test
    void ownServicesAreBroadcastOnceAndComeFirst() {
        member(X, LIFE, true);
        say(X, LIFE, stamp(EPOCH), true);
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of())));
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of())));
        assertThat(told()).hasSize(1);
        assertThat(lookup()).containsExactly(SELF, X);
    }

    @Test
    void serviceOfAMemberTheRosterDoesNotKnowYetWaitsForIt() {
        say(X, LIFE, stamp(EPOCH), true);
        assertThat(lookup()).isEmpty();
        member(X, LIFE, true);
        assertThat(lookup()).containsExactly(X);
        assertThat(events()).containsExactly(new ServiceRegistered("prices", X));
    }

    @Test
    void serviceFollowsTheLifeOfItsMember() {
        member(X, LIFE, true);
        say(X, LIFE, stamp(EPOCH), true);
        member(X, LIFE, false);
        assertThat(lookup()).isEmpty();
        member(X, LIFE, true);
        assertThat(lookup()).containsExactly(X);
        member(X, LIFE + 1, true);
        assertThat(lookup()).isEmpty();
        assertThat(events())
                .containsExactly(
                        new ServiceRegistered("prices", X),
                        new ServiceDown("prices", X),
                        new ServiceRegistered("prices", X),
                        new ServiceDown("prices", X));
    }

    @Test
    void manyServicesOfAMemberAreHiddenInTurns() {
        member(X, LIFE, true);
        int many = 2 * ServiceReplica.PORTION + 1;
        for (int i = 0; i < many; i++) {
            ServiceEntry entry = new ServiceEntry("service-" + i, X, LIFE, stamp(EPOCH), true, Map.of(), EPOCH);
            handle(new ReplicaInput.Delta(X, List.of(ServiceCodec.encode(entry))));
        }
        outputs.clear();

        member(X, LIFE, false);
        assertThat(replica.view().size()).isEqualTo(many - ServiceReplica.PORTION);
        assertThat(outputs).contains(new PartOutput.Wake(ServiceReplica.PAUSE)).doesNotContain(new PartOutput.Wake(0));

        handle(new PartInput.Woken());
        outputs.clear();
        handle(new PartInput.Woken());
        assertThat(replica.view().size()).isZero();
        assertThat(outputs).doesNotContain(new PartOutput.Wake(ServiceReplica.PAUSE));
    }

    @Test
    void wordOfAFormerLifeIsNotTakenIn() {
        member(X, LIFE + 1, true);
        say(X, LIFE, stamp(EPOCH), true);
        assertThat(replica.digest()).isZero();
    }

    @Test
    void servicesOfAMemberThatStaysUnknownAreForgotten() {
        say(X, LIFE, stamp(EPOCH), true);
        wall += 61_000;
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.digest()).isZero();
        say(X, LIFE, stamp(wall), true);
        assertThat(replica.digest()).isZero();
        say(X, stamp(wall), stamp(wall), true);
        assertThat(replica.digest()).isNotZero();
    }

    @Test
    void whatThisNodeOffersIsNotForgottenHoweverLongTheRosterDoesNotKnowIt() {
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of())));
        wall += Duration.ofDays(2).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(lookup()).containsExactly(SELF);
        assertThat(events()).containsExactly(new ServiceRegistered("prices", SELF));
    }

    @Test
    void stampsTooFarAheadAreRefused() {
        member(X, LIFE, true);
        say(X, LIFE, stamp(EPOCH + 61_000), true);
        say(X, stamp(EPOCH + 61_000), stamp(EPOCH), true);
        assertThat(lookup()).isEmpty();
        assertThat(outputs)
                .filteredOn(PartOutput.Refused.class::isInstance)
                .extracting(output -> ((PartOutput.Refused) output).refusal())
                .containsExactly(Refusal.CLOCK_SKEW, Refusal.CLOCK_SKEW);
    }

    @Test
    void whatOthersClaimOfThisNodeIsContradicted() {
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of("k", "v"))));
        outputs.clear();
        // Nobody may say it by broadcast; anti-entropy brings it all the same.
        say(SELF, LIFE, stamp(EPOCH + 30_000), false);
        assertThat(told()).singleElement().satisfies(entry -> {
            assertThat(entry.offered()).isTrue();
            assertThat(entry.metadata()).containsEntry("k", "v");
            assertThat(entry.stamp()).isGreaterThan(stamp(EPOCH + 30_000));
        });
        assertThat(lookup()).containsExactly(SELF);
    }

    @Test
    void serviceThisNodeNeverOfferedIsTakenBack() {
        say(SELF, LIFE, stamp(EPOCH + 30_000), true);
        assertThat(told())
                .singleElement()
                .satisfies(entry -> assertThat(entry.offered()).isFalse());
        assertThat(lookup()).isEmpty();
    }

    @Test
    void anotherIncarnationSaysAllAgain() {
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of())));
        outputs.clear();
        handle(new PartInput.Reincarnated(LIFE + 5, false));
        assertThat(told())
                .singleElement()
                .satisfies(entry -> assertThat(entry.incarnation()).isEqualTo(LIFE + 5));
        assertThat(lookup()).containsExactly(SELF);
        assertThat(events()).isEmpty();
    }

    @Test
    void nodeThatIsKnownByALaterLifeMustOutdoIt() {
        handle(new PartInput.Told(new ServiceCommand.Offer("prices", Map.of())));
        ReplicaEntry later =
                ServiceCodec.encode(new ServiceEntry("prices", SELF, LIFE + 5, stamp(EPOCH), true, Map.of(), EPOCH));
        handle(new ReplicaInput.Delta(SELF, List.of(later)));

        assertThat(outputs).contains(new PartOutput.KnownLater(LIFE + 5));
    }

    @Test
    void servicesOfANodeWhoseClockIsSetRightStayWhicheverIsHeardFirst() {
        long ahead = stamp(EPOCH + 3_600_000);
        wall = EPOCH + 3_600_000;
        for (String name : List.of("roster@h", "services@h")) {
            member(NodeId.of(name), ahead, true);
            say(NodeId.of(name), ahead, ahead, true);
        }
        wall = EPOCH;
        outputs.clear();

        member(NodeId.of("roster@h"), stamp(EPOCH), true);
        say(NodeId.of("roster@h"), stamp(EPOCH), stamp(EPOCH), true);
        say(NodeId.of("services@h"), stamp(EPOCH), stamp(EPOCH), true);
        member(NodeId.of("services@h"), stamp(EPOCH), true);

        assertThat(lookup()).containsExactly(NodeId.of("roster@h"), NodeId.of("services@h"));
        assertThat(events()).isEmpty();
    }
}
