package io.barrel.p2p.internal.state.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.cache.CachesEmptied;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What one node makes of evictions. */
class EvictionReplicaTests {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final long LONG_AGO = (EPOCH - 3_600_000) << 16;
    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId OTHER = NodeId.of("other@h");
    private static final int MAX_ENTRIES = 5;

    private final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    private final List<Object> outputs = new ArrayList<>();
    private long wall = EPOCH;
    private final PauseDetector pauses = new PauseDetector();
    private long now;
    private final EvictionReplica replica = replica();

    private EvictionReplica replica() {
        HybridClock clock = new HybridClock(() -> wall, Duration.ofMinutes(1));
        StatePorts ports = new StatePorts(
                SELF,
                LONG_AGO,
                clock,
                () -> wall,
                () -> false,
                roster::get,
                new SplittableRandom(1),
                () -> 2,
                () -> true,
                false,
                () -> false,
                () -> false,
                () -> false,
                () -> false,
                pauses,
                () -> 0);
        return new EvictionReplica(
                ReplicaConfig.DEFAULT,
                Scope.NONE,
                ports,
                new EvictionPorts(() -> false, node -> false),
                new RecordingEffects<>(outputs::add),
                MAX_ENTRIES);
    }

    private List<Object> handle(StateInput input) {
        outputs.clear();
        pauses.heartbeat(now, wall);
        replica.handle(input, now);
        return List.copyOf(outputs);
    }

    private List<Object> evict(String key) {
        return handle(
                new StateInput.Execute(new EvictionCommand.Evict(List.of(new Eviction("c", KeyHash.of(key))), false)));
    }

    private List<Object> advance(Duration time) {
        now += time.toMillis();
        wall += time.toMillis();
        return handle(new StateInput.WakeUp());
    }

    private static List<Integer> broadcasts(List<Object> outputs) {
        return outputs.stream()
                .filter(ReplicaOutput.Broadcast.class::isInstance)
                .map(output -> ((ReplicaOutput.Broadcast) output).entries().size())
                .toList();
    }

    /** Evicts as often as is possible without a wait. */
    private void burst(String key) {
        for (int i = 0; i < BroadcastCoalescer.BURST; i++) {
            assertThat(broadcasts(evict(key))).containsExactly(1);
        }
    }

    @Test
    void evictionsOfABacklogGoOutAtOnceAndThoseBeyondTheRateTogether() {
        burst("a");
        assertThat(broadcasts(evict("b"))).isEmpty();
        assertThat(outputs).contains(new StateOutput.ScheduleWakeUp(2));
        assertThat(broadcasts(evict("c"))).isEmpty();
        assertThat(broadcasts(evict("c"))).isEmpty();
        assertThat(broadcasts(advance(Duration.ofMillis(2)))).containsExactly(2);
        assertThat(broadcasts(advance(Duration.ofMillis(20)))).isEmpty();
        assertThat(broadcasts(evict("d"))).containsExactly(1);
    }

    @Test
    void tooManyEvictionsBecomeOneOfTheWholeCache() {
        burst("key-0");
        for (int i = 1; i < 3 * MAX_ENTRIES; i++) {
            evict("key-" + i);
        }
        assertThat(replica.size()).isEqualTo(MAX_ENTRIES + 1);
        List<Object> sent = advance(Duration.ofSeconds(1));
        assertThat(broadcasts(sent)).containsExactly(MAX_ENTRIES);
        assertThat(sent)
                .anySatisfy(output -> assertThat(output)
                        .isInstanceOfSatisfying(
                                ReplicaOutput.Broadcast.class,
                                broadcast -> assertThat(broadcast.entries())
                                        .anyMatch(entry ->
                                                entry.key().toStringUtf8().equals("c/\0self@h"))));
    }

    /** The entries that reach other nodes if these evictions are broadcast together. */
    private List<ReplicaEntry> broadcastTogether(Eviction... evictions) {
        advance(Duration.ofSeconds(1));
        return handle(new StateInput.Execute(new EvictionCommand.Evict(List.of(evictions), false))).stream()
                .filter(ReplicaOutput.Broadcast.class::isInstance)
                .flatMap(output -> ((ReplicaOutput.Broadcast) output).entries().stream())
                .toList();
    }

    private List<Eviction> received(List<ReplicaEntry> entries) {
        outputs.clear();
        replica().handle(new ReplicaInput.Delta(OTHER, entries), now);
        return outputs.stream()
                .filter(StateOutput.Notify.class::isInstance)
                .flatMap(output ->
                        ((EvictionNotice.Received) ((StateOutput.Notify) output).notice()).evictions().stream())
                .toList();
    }

    @Test
    void conditionArrivesWithItsEviction() {
        Eviction conditional = new Eviction("c", KeyHash.of("a"), KeyHash.of("value"));
        Eviction plain = new Eviction("c", KeyHash.of("b"));
        assertThat(received(broadcastTogether(conditional, plain))).containsExactly(conditional, plain);
    }

    @Test
    void evictionWithoutAKnownValueIsUnconditional() {
        Eviction eviction = new Eviction("c", KeyHash.of("a"));
        for (ByteString value : List.of(ByteString.EMPTY, ByteString.fromHex("01ff"), ByteString.fromHex("02"))) {
            ReplicaEntry entry = new OwnedEntry(eviction.subject(), OTHER, LONG_AGO, wall << 16, value).encode();
            assertThat(received(List.of(entry))).containsExactly(eviction);
        }
    }

    @Test
    void nodeThatLeftRefusesEvictionsAndFlushesPendingOnes() {
        burst("a");
        evict("b");
        assertThat(broadcasts(handle(new StateInput.Leaving()))).containsExactly(1);
        assertThat(evict("c"))
                .filteredOn(StateOutput.CommandCompleted.class::isInstance)
                .singleElement()
                .satisfies(completed -> assertThat(((StateOutput.CommandCompleted) completed)
                                .result()
                                .outcome())
                        .isEqualTo(CommandResult.Outcome.REFUSED));
        handle(new ReplicaInput.NeighbourUp(OTHER));
        assertThat(evict("d"))
                .filteredOn(StateOutput.CommandCompleted.class::isInstance)
                .singleElement()
                .satisfies(completed -> assertThat(((StateOutput.CommandCompleted) completed).result())
                        .isEqualTo(CommandResult.DONE));
    }

    @Test
    void memberThatDiesOrReturnsMayHaveEvictedUnseen() {
        handle(new StateInput.Execute(new EvictionCommand.Watch()));
        assertThat(setLiveness(true, LONG_AGO)).isEmpty();
        assertThat(setLiveness(false, LONG_AGO)).containsExactly(cleared("crashed"));
        live(Duration.ofMinutes(2));
        assertThat(setLiveness(true, LONG_AGO)).containsExactly(cleared("apart"));
        live(Duration.ofMinutes(2));
        assertThat(setLiveness(true, wall << 16))
                .as("a member that has restarted")
                .containsExactly(cleared("crashed"));
    }

    @Test
    void unknownMemberThatHasRunForLongMayHaveEvictedWhatNobodyRemembers() {
        handle(new StateInput.Execute(new EvictionCommand.Watch()));
        live(Duration.ofMinutes(3));
        assertThat(setLiveness(true, wall << 16))
                .as("a node that has just started")
                .isEmpty();
        roster.put(OTHER, new MemberLiveness(wall << 16, false, false, true, false, wall));
        assertThat(handle(new StateInput.MemberChanged(OTHER)))
                .as("it has left")
                .isEmpty();
        assertThat(setLiveness(true, LONG_AGO)).containsExactly(cleared("apart"));
    }

    private static Object[] cleared(String cause) {
        return new Object[] {
            new StateOutput.Notify(new EvictionNotice.Missed()), new StateOutput.Emit(new CachesEmptied(cause))
        };
    }

    private List<Object> setLiveness(boolean present, long incarnation) {
        roster.put(OTHER, new MemberLiveness(incarnation, present, false));
        return handle(new StateInput.MemberChanged(OTHER));
    }

    private void live(Duration time) {
        for (long passed = 0; passed < time.toMillis(); passed += 500) {
            advance(Duration.ofMillis(500));
        }
    }

    @Test
    void suspendedHostIsDetectedByEitherClock() {
        StateOutput.Emit emptied = new StateOutput.Emit(new CachesEmptied("paused"));
        handle(new StateInput.Execute(new EvictionCommand.Watch()));
        live(Duration.ofMinutes(10));
        assertThat(outputs).doesNotContain(emptied);
        wall += 200_000;
        assertThat(handle(new StateInput.WakeUp())).contains(emptied);
        assertThat(handle(new StateInput.WakeUp())).doesNotContain(emptied);
        now += 200_000;
        assertThat(handle(new StateInput.WakeUp())).contains(emptied);
    }

    @Test
    void evictionsWrittenWhileTheClockWasAheadAreRepublished() {
        wall += Duration.ofHours(1).toMillis();
        evict("a");
        wall -= Duration.ofHours(1).toMillis();
        now += 1_000;
        assertThat(broadcasts(handle(new StateInput.IncarnationChanged(LONG_AGO, true))))
                .containsExactly(1);
        assertThat(replica.size()).isOne();
    }
}
