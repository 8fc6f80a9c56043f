package io.barrel.p2p.internal.state.map;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two replicas that exchange updates only when a test delivers them. */
class MapsReplicaTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final long INCARNATION = EPOCH << 16;
    private static final String MAP = "flags";

    private final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    private final Node one = new Node("one@h");
    private final Node other = new Node("other@h");
    private long now;

    private final class Node {

        final NodeId name;
        final List<Object> outputs = new ArrayList<>();
        final List<ReplicaEntry> unsent = new ArrayList<>();
        final Map<ByteString, ReplicaEntry> disk = new LinkedHashMap<>();
        final MapsReplica replica;
        int broadcasts;
        int rosterReads;

        Node(String name) {
            this.name = NodeId.of(name);
            StatePorts ports = statePorts(this.name, INCARNATION, () -> EPOCH + now, this::liveness, new Random(1));
            this.replica = new MapsReplica(
                    ReplicaConfig.DEFAULT, ports, StandaloneReplica.ports(ports), new RecordingEffects<>(outputs::add));
            roster.put(this.name, new MemberLiveness(INCARNATION, true, false));
        }

        private @Nullable MemberLiveness liveness(NodeId member) {
            rosterReads++;
            return roster.get(member);
        }

        void putEphemeral(int keys) {
            for (int i = 0; i < keys; i++) {
                execute(new MapChange.Put(MAP, bytes("key-" + i), bytes("value"), 0, true, keys));
            }
        }

        void handle(StateInput input) {
            outputs.clear();
            replica.handle(input, now);
            for (Object output : outputs) {
                if (output instanceof ReplicaOutput.Broadcast broadcast) {
                    broadcasts++;
                    unsent.addAll(broadcast.entries());
                } else if (output instanceof ReplicaOutput.Keep keep && keep.entry() != null) {
                    disk.put(keep.key(), keep.entry());
                } else if (output instanceof ReplicaOutput.Keep keep) {
                    disk.remove(keep.key());
                }
            }
        }

        /** The node after it was killed and started again. */
        Node again() {
            Node again = new Node(name.value());
            again.disk.putAll(disk);
            again.handle(new ReplicaInput.Restored(name, List.copyOf(disk.values())));
            return again;
        }

        void sweep() {
            handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        }

        CommandResult execute(MapChange change) {
            handle(new StateInput.Execute(change));
            return outputs.stream()
                    .filter(StateOutput.CommandCompleted.class::isInstance)
                    .map(output -> ((StateOutput.CommandCompleted) output).result())
                    .findFirst()
                    .orElseThrow();
        }

        CommandResult put(String key, String value) {
            return put(key, value, Duration.ZERO, false);
        }

        CommandResult put(String key, String value, Duration live, boolean ephemeral) {
            return execute(new MapChange.Put(MAP, bytes(key), bytes(value), live.toMillis(), ephemeral, 3));
        }

        @Nullable
        String get(String key) {
            ByteString value = replica.view().get(MAP, bytes(key));
            return value == null ? null : value.toStringUtf8();
        }

        /** Receives all that the other has written. */
        void receiveFrom(Node from) {
            from.handle(new StateInput.Leaving());
            handle(new ReplicaInput.Delta(from.name, List.copyOf(from.unsent)));
            from.unsent.clear();
        }

        /** What it has just sent to another node; null if that was nothing. */
        RecordingEffects.@Nullable Send sent() {
            return outputs.stream()
                    .filter(RecordingEffects.Send.class::isInstance)
                    .map(RecordingEffects.Send.class::cast)
                    .findFirst()
                    .orElse(null);
        }

        /** Changed keys of which the replicated state has notified the application. */
        List<String> notifiedKeys() {
            List<String> notifiedKeys = new ArrayList<>();
            for (Object output : outputs) {
                if (output instanceof StateOutput.Notify notify && notify.notice() instanceof MapNotice notice) {
                    notice.changed().getOrDefault(MAP, Set.of()).forEach(key -> notifiedKeys.add(key.toStringUtf8()));
                }
            }
            return notifiedKeys;
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void advance(Duration time) {
        now += time.toMillis();
        for (Node node : List.of(one, other)) {
            node.handle(new StateInput.WakeUp());
        }
    }

    /** A node compares its maps with those of another one. */
    private static void compare(Node leader, Node peer) {
        leader.handle(new ReplicaInput.NeighbourUp(peer.name));
        Node from = leader;
        Node to = peer;
        for (RecordingEffects.Send sent = from.sent(); sent != null; sent = from.sent()) {
            to.handle(new ReplicaInput.Received(
                    from.name,
                    sent.message(ReplicaEnvelope.class).message(),
                    sent.message(ReplicaEnvelope.class).state()));
            Node responder = to;
            to = from;
            from = responder;
        }
        leader.handle(new ReplicaInput.NeighbourDown(peer.name));
    }

    private void sweep() {
        for (Node node : List.of(one, other)) {
            node.handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        }
    }

    @Test
    void writeIsReadAndNotifiedOnTheOtherNode() {
        assertThat(one.put("beta", "on")).isEqualTo(CommandResult.DONE);
        other.receiveFrom(one);
        assertThat(other.get("beta")).isEqualTo("on");
        assertThat(other.notifiedKeys()).containsExactly("beta");
        other.execute(new MapChange.Remove(MAP, bytes("beta"), List.of()));
        one.receiveFrom(other);
        assertThat(one.get("beta")).isNull();
        assertThat(one.notifiedKeys()).containsExactly("beta");
    }

    @Test
    void manyWritesAreFewBroadcasts() {
        for (int i = 0; i < 100; i++) {
            one.put("beta", "v" + i);
        }
        assertThat(one.broadcasts).isEqualTo(BroadcastCoalescer.BURST);
        advance(Duration.ofMillis(2));
        assertThat(one.broadcasts).isEqualTo(BroadcastCoalescer.BURST + 1);
        other.receiveFrom(one);
        assertThat(other.get("beta")).isEqualTo("v99");
    }

    @Test
    void fullMapTakesNoNewKeyButKnownOnesAndThoseOfOthers() {
        for (String key : List.of("a", "b", "c")) {
            one.put(key, "1");
        }
        other.put("x", "1");
        assertThat(one.put("d", "1").outcome()).isEqualTo(CommandResult.Outcome.FULL);
        assertThat(one.put("a", "2")).isEqualTo(CommandResult.DONE);
        one.receiveFrom(other);
        assertThat(one.get("x")).isEqualTo("1");
        one.execute(new MapChange.Clear(MAP));
        assertThat(one.put("d", "1")).isEqualTo(CommandResult.DONE);
    }

    @Test
    void clearingIsOneEntryAndRemovesWhatIsOlderEvenIfItArrivesLater() {
        one.put("a", "1");
        one.put("b", "1");
        other.receiveFrom(one);
        one.put("late", "1");
        List<ReplicaEntry> late = new ArrayList<>(one.unsent);
        one.handle(new StateInput.Leaving());
        late.addAll(one.unsent);
        one.unsent.clear();
        now++;
        other.execute(new MapChange.Clear(MAP));
        assertThat(other.notifiedKeys()).containsExactlyInAnyOrder("a", "b");
        now++;
        other.put("new", "1");
        other.handle(new ReplicaInput.Delta(one.name, late));
        assertThat(other.get("late")).isNull();
        one.receiveFrom(other);
        assertThat(one.get("a")).isNull();
        assertThat(one.get("late")).isNull();
        assertThat(one.get("new")).isEqualTo("1");
        sweep();
        assertThat(one.replica.map().replica().size()).isEqualTo(2);
        assertThat(one.replica.map().replica().digest())
                .isEqualTo(other.replica.map().replica().digest());
    }

    /** The peer may have dropped the tombstone already. */
    @Test
    void clearedEntriesThatWaitForASweepAreSentToNobody() {
        one.put("a", "1");
        now++;
        one.execute(new MapChange.Clear(MAP));

        compare(one, other);

        assertThat(other.disk).doesNotContainKey(MapEntryCodec.encode(new MapKey(MAP, bytes("a"))));
        assertThat(other.replica.sync().tombstones()).isOne();
    }

    /** The node that has cleared the map starts last, when others have run for hours with what they had. */
    @Test
    void clearedMapStaysEmptyAfterAStopOfAllNodes() {
        one.put("a", "1");
        advance(Duration.ofSeconds(1));
        compare(one, other);
        compare(other, one);
        advance(Duration.ofMinutes(5));
        one.execute(new MapChange.Clear(MAP));
        advance(Duration.ofMinutes(5));
        sweep();
        now += Duration.ofHours(10).toMillis();
        Node first = other.again();
        first.sweep();
        assertThat(first.get("a")).isEqualTo("1");
        now += Duration.ofHours(2).toMillis();
        first.sweep();
        Node last = one.again();
        last.sweep();
        for (int i = 0; i < 3; i++) {
            compare(first, last);
            compare(last, first);
            now += Duration.ofMinutes(1).toMillis();
            first.sweep();
            last.sweep();
        }
        assertThat(first.get("a")).isNull();
        assertThat(last.get("a")).isNull();
        assertThat(last.replica.map().replica().digest())
                .isEqualTo(first.replica.map().replica().digest());
    }

    @Test
    void valueExpiresEverywhereAndLeavesATombstone() {
        one.put("a", "1", Duration.ofSeconds(10), false);
        other.receiveFrom(one);
        advance(Duration.ofSeconds(9));
        assertThat(other.get("a")).isEqualTo("1");
        advance(Duration.ofSeconds(1));
        assertThat(List.of(one, other)).allSatisfy(node -> {
            assertThat(node.get("a")).isNull();
            assertThat(node.notifiedKeys()).containsExactly("a");
        });
        advance(Duration.ofSeconds(1));
        sweep();
        assertThat(one.replica.map().replica().countedEntries()).isZero();
    }

    @Test
    void valueThatReplacedAPermanentOneIsRememberedLikeARemoval() {
        one.put("a", "lasting");
        other.receiveFrom(one);
        now++;
        one.put("a", "short", Duration.ofSeconds(10), false);
        advance(Duration.ofMinutes(59));
        sweep();
        other.receiveFrom(one);
        assertThat(other.get("a")).isNull();
        advance(Duration.ofMinutes(2));
        sweep();
        assertThat(one.replica.map().replica().countedEntries()).isZero();
    }

    @Test
    void valueThatIsRenewedHidesThePermanentOneToo() {
        one.put("a", "lasting");
        other.receiveFrom(one);
        one.put("a", "short", Duration.ofHours(3), false);
        advance(Duration.ofHours(2));
        one.put("a", "renewed", Duration.ofHours(3), false);
        advance(Duration.ofHours(3));
        compare(other, one);
        assertThat(one.get("a")).isNull();
        assertThat(other.get("a")).isNull();
        assertThat(one.replica.map().replica().countedEntries()).isZero();
    }

    @Test
    void ephemeralValueLastsAsLongAsItsMember() {
        one.put("desk", "one", Duration.ZERO, true);
        other.receiveFrom(one);
        assertThat(other.get("desk")).isEqualTo("one");
        roster.put(one.name, new MemberLiveness(INCARNATION, false, false));
        other.handle(new StateInput.MemberChanged(one.name));
        assertThat(other.get("desk")).isNull();
        assertThat(other.notifiedKeys()).containsExactly("desk");
        roster.put(one.name, new MemberLiveness(INCARNATION, true, false));
        other.handle(new StateInput.MemberChanged(one.name));
        assertThat(other.get("desk")).isEqualTo("one");
        roster.put(one.name, new MemberLiveness(INCARNATION + 1, true, false));
        other.handle(new StateInput.MemberChanged(one.name));
        assertThat(other.get("desk")).isNull();
        advance(Duration.ofHours(2));
        sweep();
        assertThat(other.replica.map().replica().countedEntries()).isZero();
    }

    @Test
    void valueReplacedByAnEphemeralOneIsNotResurrectedByANodeThatWasAway() {
        one.put("desk", "lasting");
        advance(Duration.ofSeconds(1));
        compare(one, other);
        compare(other, one);
        advance(Duration.ofSeconds(1));
        Node third = new Node("third@h");
        third.put("desk", "third", Duration.ZERO, true);
        one.receiveFrom(third);
        assertThat(one.get("desk")).isEqualTo("third");
        roster.put(third.name, new MemberLiveness(INCARNATION + 1, true, false));
        one.handle(new StateInput.MemberChanged(third.name));
        advance(Duration.ofHours(2));
        sweep();
        assertThat(one.replica.map().replica().countedEntries()).isZero();
        assertThat(other.get("desk")).isEqualTo("lasting");
        compare(one, other);
        assertThat(one.get("desk")).isNull();
        assertThat(other.get("desk")).isNull();
    }

    @Test
    void suspicionOfAWriterDoesNotVisitItsValues() {
        one.putEphemeral(100);
        other.receiveFrom(one);
        other.rosterReads = 0;

        roster.put(one.name, new MemberLiveness(INCARNATION, true, true));
        other.handle(new StateInput.MemberChanged(one.name));

        assertThat(other.rosterReads).isOne();
        assertThat(other.replica.view().size(MAP)).isEqualTo(100);
    }

    @Test
    void manyValuesOfADeadWriterAreHiddenInSlicesAndComeBackWithIt() {
        int keys = 2 * MapsReplica.MAX_REFRESHED + 1;
        one.putEphemeral(keys);
        other.receiveFrom(one);

        roster.put(one.name, new MemberLiveness(INCARNATION, false, false));
        other.handle(new StateInput.MemberChanged(one.name));
        assertThat(other.notifiedKeys().size()).isEqualTo(MapsReplica.MAX_REFRESHED);
        assertThat(other.outputs).contains(new StateOutput.ScheduleWakeUp(1));
        advance(Duration.ofMillis(1));
        assertThat(other.replica.view().size(MAP)).isOne();

        roster.put(one.name, new MemberLiveness(INCARNATION, true, false));
        other.handle(new StateInput.MemberChanged(one.name));
        advance(Duration.ofMillis(1));
        advance(Duration.ofMillis(1));
        assertThat(other.replica.view().size(MAP)).isEqualTo(keys);
    }

    @Test
    void nodeWithACorrectedClockStillHasItsValues() {
        one.put("desk", "one", Duration.ZERO, true);
        other.receiveFrom(one);
        now++;
        one.handle(new StateInput.IncarnationChanged(INCARNATION + 1, false));
        roster.put(one.name, new MemberLiveness(INCARNATION + 1, true, false));
        other.receiveFrom(one);
        other.handle(new StateInput.MemberChanged(one.name));
        assertThat(other.get("desk")).isEqualTo("one");
    }

    @Test
    void valueOfALaterVersionIsKeptAndHidden() {
        ByteString version = ByteString.copyFrom(
                        ByteBuffer.allocate(8).putLong(INCARNATION).flip())
                .concat(bytes("x@h"));
        ReplicaEntry unknown =
                new ReplicaEntry(MapEntryCodec.encode(new MapKey(MAP, bytes("a"))), version, bytes("no value"));
        one.handle(new ReplicaInput.Delta(other.name, List.of(unknown)));
        assertThat(one.get("a")).isNull();
        assertThat(one.replica.view().maps()).singleElement().satisfies(map -> {
            assertThat(map.entries()).isZero();
            assertThat(map.hidden()).isEqualTo(1);
        });
        assertThat(one.replica.map().replica().size()).isEqualTo(1);
        one.put("a", "1");
        assertThat(one.replica.view().maps())
                .singleElement()
                .extracting(MapStatus::hidden)
                .isEqualTo(0);
    }
}
