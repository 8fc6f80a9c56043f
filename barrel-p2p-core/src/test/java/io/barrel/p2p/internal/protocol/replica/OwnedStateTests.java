package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OwnedStateTests {

    private static final long WALL = 1_700_000_000_000L;
    private static final long INCARNATION = (WALL - 1_000) << 16;
    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId OTHER = NodeId.of("other@h");
    private static final ByteString VALUE = ByteString.copyFromUtf8("value");

    private final List<Object> outputs = new ArrayList<>();
    private long wall = WALL;
    private @Nullable ByteString value = VALUE;
    private final Part state = new Part();

    /** A command to write entries. */
    private record Write(List<String> subjects) implements StateCommand {

        @Override
        public String stateName() {
            return "part";
        }
    }

    /** Keeps the decoded entries that it is shown, as many as there are. */
    private final class Part extends OwnedState {

        private final List<OwnedEntry> shown = new ArrayList<>();

        Part() {
            super(
                    "part",
                    ReplicaConfig.DEFAULT,
                    statePorts(
                            SELF,
                            INCARNATION,
                            () -> wall,
                            node -> new MemberLiveness(INCARNATION, true, false),
                            new SplittableRandom(1)),
                    new RecordingEffects<>(outputs::add));
        }

        @Override
        protected CommandResult apply(StateCommand command) {
            ((Write) command).subjects().forEach(subject -> publish(subject, value));
            return CommandResult.DONE;
        }

        @Override
        protected void check(OwnedEntry entry) {
            shown.add(entry);
        }

        @Override
        protected void onChanged(OwnedEntry entry, boolean forgotten) {
            shown.add(entry);
            shown.add(entryOf(entry.name(), entry.owner()));
        }

        @Override
        protected void onInput(StateInput input) {}
    }

    @Test
    void entryOfAnotherNodeIsDecodedOnce() {
        ReplicaEntry entry = new OwnedEntry("subject", OTHER, INCARNATION, INCARNATION, VALUE).encode();
        state.handle(new ReplicaInput.Delta(OTHER, List.of(entry)), 0);

        assertThat(state.shown).hasSize(3).allSatisfy(shown -> assertThat(shown).isSameAs(state.shown.get(0)));
    }

    private List<OwnedEntry> broadcast() {
        List<OwnedEntry> entries = outputs.stream()
                .filter(ReplicaOutput.Broadcast.class::isInstance)
                .flatMap(output -> ((ReplicaOutput.Broadcast) output).entries().stream())
                .map(OwnedEntry::decode)
                .toList();
        outputs.clear();
        return entries;
    }

    @Test
    void onlyTheLastOfSeveralEntriesAboutASubjectIsBroadcast() {
        state.handle(new StateInput.Execute(new Write(List.of("a", "b", "a", "c"))), 0);

        List<OwnedEntry> broadcast = broadcast();
        assertThat(broadcast).extracting(OwnedEntry::name).containsExactly("b", "a", "c");
        assertThat(broadcast).isSortedAccordingTo(Comparator.comparingLong(OwnedEntry::timestamp));
    }

    @Test
    void allIsBroadcastAgainInANewIncarnation() {
        List<String> subjects =
                IntStream.range(0, 5_000).mapToObj(i -> "subject-" + i).toList();
        state.handle(new StateInput.Execute(new Write(subjects)), 0);
        assertThat(broadcast()).extracting(OwnedEntry::name).isEqualTo(subjects);

        state.handle(new StateInput.IncarnationChanged(INCARNATION + 1, false), 0);
        assertThat(broadcast()).hasSize(subjects.size()).allMatch(entry -> entry.incarnation() == INCARNATION + 1);
    }

    @Test
    void expiredTombstoneOfThisNodeIsForgotten() {
        value = null;
        state.handle(new StateInput.Execute(new Write(List.of("lock"))), 0);
        assertThat(broadcast()).hasSize(1);
        wall += Duration.ofHours(2).toMillis();
        state.handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()), 0);

        state.handle(new StateInput.IncarnationChanged(INCARNATION + 1, false), 0);

        assertThat(broadcast()).isEmpty();
    }
}
