package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node writes to a map while a peer lies about it. */
class LwwMapStateFuzzTests {

    private static final String MAP = "m";
    private static final NodeId PEER = ReplicaNet.node("peer");

    private final List<Object> outputs = new ArrayList<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();
    private long now;

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void everyWriteIsAnsweredOnceAndReadAtOnce(FuzzedDataProvider data) {
        new LwwMapStateFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        HybridClock clock = new HybridClock(() -> ReplicaNet.EPOCH + now, Duration.ofMinutes(1));
        LwwMapState state = new LwwMapState(
                MAP,
                ReplicaConfig.DEFAULT,
                ReplicaNet.node("self"),
                clock,
                random,
                new RecordingEffects<>(outputs::add));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            now += random.nextInt(4) == 0 ? random.nextInt(60_000) : 0;
            if (random.nextInt(3) == 0) {
                write(state, random);
            } else {
                state.handle(input(random, hostile), now);
                assertThat(outputs).noneMatch(StateOutput.CommandCompleted.class::isInstance);
            }
            for (Object output : outputs) {
                if (output instanceof RecordingEffects.Send send) {
                    lastSent = send.message(ReplicaEnvelope.class).message();
                }
            }
            outputs.clear();
        }
    }

    private void write(LwwMapState state, FuzzedRandom random) {
        ByteString value = random.nextInt(3) == 0 ? null : value(random);
        MapCommand command = new MapCommand(MAP, key(random), value);

        state.handle(new StateInput.Execute(command), now);

        List<StateOutput.CommandCompleted> results = outputs.stream()
                .filter(StateOutput.CommandCompleted.class::isInstance)
                .map(StateOutput.CommandCompleted.class::cast)
                .toList();
        assertThat(results).singleElement().satisfies(completed -> {
            assertThat(completed.command()).isSameAs(command);
            if (completed.result().outcome() == CommandResult.Outcome.DONE) {
                assertThat(state.map().get(command.key())).isEqualTo(value);
            }
        });
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        return switch (random.nextInt(7)) {
            case 0 -> new ReplicaInput.NeighbourUp(PEER);
            case 1 -> new ReplicaInput.NeighbourDown(PEER);
            case 2 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 3 -> new ReplicaInput.Delta(PEER, List.of(entry(random), entry(random)));
            case 4 -> new StateInput.KeepTombstones(random.nextBoolean());
            case 5 -> new StateInput.IncarnationChanged(now, random.nextBoolean());
            default -> hostile.received(PEER, lastSent);
        };
    }

    private static ByteString key(FuzzedRandom random) {
        return random.nextInt(16) == 0 ? ByteString.EMPTY : ReplicaNet.bytes("k" + random.nextInt(8));
    }

    private static ByteString value(FuzzedRandom random) {
        return random.nextInt(16) == 0
                ? ByteString.copyFrom(new byte[ReplicaEntry.MAX_VALUE + 1])
                : ReplicaNet.bytes("v" + random.nextInt(3));
    }

    private ReplicaEntry entry(FuzzedRandom random) {
        long timestamp = (ReplicaNet.EPOCH + random.nextInt(120_000)) << 16;
        ByteString version = random.nextInt(8) == 0
                ? ReplicaNet.bytes("x")
                : new LwwVersion(timestamp + random.nextInt(3), PEER).toVersion();
        return new ReplicaEntry(
                ReplicaNet.bytes("k" + random.nextInt(8)), version, random.nextBoolean() ? null : value(random));
    }
}
