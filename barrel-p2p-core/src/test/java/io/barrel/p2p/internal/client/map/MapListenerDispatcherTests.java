package io.barrel.p2p.internal.client.map;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapEntryCodec;
import io.barrel.p2p.internal.state.map.MapKey;
import io.barrel.p2p.internal.state.map.MapNotice;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapListener;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** When a listener to a map is called. No key has a value. */
class MapListenerDispatcherTests {

    private static final List<ByteString> KEYS = List.of(ByteString.copyFromUtf8("a"));

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Runnable> later = new ArrayDeque<>();
    private final List<Long> pauses = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final List<String> notified = new ArrayList<>();
    private Runnable during = () -> {};
    private Runnable restartAndCall = () -> {};
    private Optional<StateGateway> node = Optional.empty();
    private boolean refusing;

    private final class Counting implements MapListener<String, String> {

        @Override
        public void changed(String key, String value) {}

        @Override
        public void removed(String key) {
            calls.incrementAndGet();
            notified.add(key);
            during.run();
        }
    }

    private MapsClient maps(Executor executor) {
        return new MapsClient(
                () -> node,
                executor,
                new NotRunning(LoggerFactory.getLogger(getClass()), Optional::empty),
                new FailureReporter(new Problems(() -> 0)));
    }

    private MapListenerDispatcher<String, String> listening(Executor executor) {
        return new MapListenerDispatcher<>(
                new MapClient<>(maps(executor), "m", MapFormat.TEXT, MapFormat.TEXT, MapOptions.DEFAULT),
                null,
                new Counting(),
                executor,
                (task, millis) -> {
                    later.add(task);
                    pauses.add(millis);
                });
    }

    @Test
    void keyForWhichTheListenerRanOutOfMemoryComesAgainAfterAGrowingPause() {
        during = () -> {
            if (notified.get(notified.size() - 1).equals("a") && pauses.size() < 3) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        listening(tasks::add).notifyOf(List.of(KEYS.get(0), ByteString.copyFromUtf8("b")));
        tasks.remove().run();
        assertThat(notified).containsExactly("a", "b");

        while (!later.isEmpty()) {
            later.remove().run();
            tasks.remove().run();
        }

        assertThat(pauses).containsExactly(1_000L, 2_000L, 4_000L);
        assertThat(notified).containsExactly("a", "b", "a", "a", "a");
    }

    @Test
    void pendingKeysAreTakenFromAQueueThatHasEachOnce() {
        listening(tasks::add)
                .notifyOf(Stream.of("c", "a", "c", "b")
                        .map(ByteString::copyFromUtf8)
                        .toList());
        tasks.remove().run();
        assertThat(notified).containsExactly("c", "a", "b");
    }

    @Test
    void listenerThatBlocksOverARestartIsNotCalledOnAnotherThreadToo() {
        MapListenerDispatcher<String, String> listening = listening(tasks::add);
        listening.notifyOf(KEYS);
        Runnable task = tasks.remove();
        AtomicInteger further = new AtomicInteger();
        during = () -> {
            during = () -> {};
            listening.restart(KEYS);
            further.set(tasks.size());
        };
        task.run();
        assertThat(further).hasValue(0);
        tasks.forEach(Runnable::run);
        assertThat(calls).hasValue(2);
    }

    @Test
    void taskThatWasDroppedAtTheStopIsReplaced() {
        MapListenerDispatcher<String, String> listening = listening(tasks::add);
        listening.notifyOf(KEYS);
        Runnable late = tasks.remove();
        listening.restart(KEYS);
        tasks.remove().run();
        late.run();
        assertThat(calls).hasValue(1);
    }

    @Test
    void taskThatIsRefusedAfterARestartDoesNotStartASecondCall() {
        MapListenerDispatcher<String, String> listening = listening(task -> {
            if (!refusing) {
                tasks.add(task);
                return;
            }
            refusing = false;
            restartAndCall.run();
            throw new RejectedExecutionException("of the stopped node");
        });
        CompletableFuture<Void> called = new CompletableFuture<>();
        CompletableFuture<Void> returns = new CompletableFuture<>();
        during = () -> {
            called.complete(null);
            returns.join();
        };
        restartAndCall = () -> {
            listening.restart(KEYS);
            new Thread(tasks.remove()).start();
            assertThat(called).succeedsWithin(AWAIT_TIMEOUT);
        };
        refusing = true;
        listening.notifyOf(KEYS);

        listening.notifyOf(KEYS);
        List<Runnable> beside = List.copyOf(tasks);
        returns.complete(null);
        assertThat(beside).isEmpty();
    }

    @Test
    void listenerIsCalledLaterIfThereAreTooManyTasks() {
        node = Optional.of(new Running());
        refusing = true;
        listening(this::execute).notifyOf(KEYS);
        assertThat(calls).hasValue(0);

        refusing = false;
        node = Optional.empty();
        later.remove().run();
        assertThat(calls).hasValue(1);
    }

    @Test
    void nothingIsTriedUntilTheNodeStartsAgain() {
        refusing = true;
        MapListenerDispatcher<String, String> listening = listening(this::execute);
        listening.notifyOf(KEYS);
        assertThat(later).isEmpty();

        refusing = false;
        listening.restart(List.of());
        assertThat(calls).hasValue(1);
    }

    @Test
    void keysThatWaitedAtTheStopAreNotifiedWhenTheNextStartHasReadItsDisk() {
        MapsClient maps = maps(tasks::add);
        node = Optional.of(new Running());
        maps.onStarted();
        maps.map("m", MapFormat.TEXT, MapFormat.TEXT, MapOptions.DEFAULT).listen(new Counting());
        maps.onNotice(new MapNotice(Map.of("m", Set.copyOf(KEYS))));
        maps.onGraceExpired();
        tasks.clear();

        Running restarted = new Running();
        node = Optional.of(restarted);
        maps.onStarted();
        tasks.forEach(Runnable::run);
        assertThat(notified).as("removals before the disk is read").isEmpty();

        restarted.restored.complete(null);
        tasks.remove().run();
        assertThat(notified).containsExactly("a");
    }

    @Test
    void valueOfALaterReleaseIsNeitherRemovedNorMissing() {
        Running running = new Running();
        node = Optional.of(running);
        ByteString version = ByteString.copyFrom(new byte[8]).concat(ByteString.copyFromUtf8("x@h"));
        ReplicaEntry unknown = new ReplicaEntry(
                MapEntryCodec.encode(new MapKey("m", KEYS.get(0))), version, ByteString.copyFromUtf8("no value"));
        running.replica.handle(new ReplicaInput.Delta(NodeId.of("x@h"), List.of(unknown)), 0);

        listening(Runnable::run).notifyOf(KEYS);

        assertThat(notified).isEmpty();
        assertThatIllegalStateException()
                .isThrownBy(() -> maps(Runnable::run)
                        .map("m", MapFormat.TEXT, MapFormat.TEXT)
                        .get("a"))
                .withMessageContaining("later release");
    }

    private void execute(Runnable task) {
        if (refusing) {
            throw new RejectedExecutionException("of the test");
        }
        task.run();
    }

    /** A node without entries. */
    private static final class Running implements StateGateway {

        private final CompletableFuture<Void> restored = new CompletableFuture<>();
        private final StatePorts ports =
                StandaloneReplica.statePorts(NodeId.of("a@test"), 1, () -> 0, member -> null, new Random(1));
        private final MapsReplica replica = new MapsReplica(
                ReplicaConfig.DEFAULT, ports, StandaloneReplica.ports(ports), new RecordingEffects<>(output -> {}));

        @Override
        public CompletableFuture<Void> awaitOnDisk(String stateName) {
            return restored;
        }

        @Override
        public CompletableFuture<CommandResult> submit(StateCommand command) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <P extends ReplicatedState> P state(String name, Class<P> type) {
            return type.cast(replica);
        }
    }
}
