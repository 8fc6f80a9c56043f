package io.barrel.p2p.internal.runtime.storage;

import static io.barrel.p2p.internal.io.storage.TestEntries.STATE_NAME;
import static io.barrel.p2p.internal.io.storage.TestEntries.entry;
import static io.barrel.p2p.internal.io.storage.TestEntries.keep;
import static io.barrel.p2p.internal.io.storage.TestEntries.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import io.barrel.p2p.store.StoreStatus;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When changes are on disk, and which requests complete. */
class StoreWriterTests {

    private static final long MEMORY = 8 << 20;

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor disk = new ManualExecutor();
    private final ManualExecutor completions = new ManualExecutor();
    private final LoopCallQueue requests = new LoopCallQueue(loop, new CompletionBatcher(completions, loop));
    private final StoreStatus status = new StoreStatus();
    private final Transactions store = new Transactions();
    private final List<NodeInput> inputs = new ArrayList<>();
    private final Problems reported = new Problems(() -> 0);
    private final StoreProblems problems = new StoreProblems(reported, status, Path.of("absent"));
    private final StoreWriter writer =
            new StoreWriter(store, Optional::empty, status, problems, disk, loop, requests, inputs::add, MEMORY);

    /** Notes each transaction, unless it is to fail. */
    private static final class Transactions implements EntryStore {

        final List<List<EntryChange>> written = new ArrayList<>();

        @Nullable
        StoreException failure;

        @Nullable
        Error error;

        @Nullable
        StoreException asideFailure;

        Runnable duringBackup = () -> {};
        Runnable duringWrite = () -> {};
        int setAside;
        boolean lost;
        boolean closed;

        @Override
        public StoredEntries load() {
            return StoredEntries.NOTHING;
        }

        @Override
        public boolean write(Collection<EntryChange> changes) {
            duringWrite.run();
            if (failure != null) {
                throw failure;
            }
            if (error != null) {
                throw error;
            }
            if (!lost) {
                written.add(List.copyOf(changes));
            }
            return !lost;
        }

        @Override
        public Path setAside(String stateName, List<ReplicaEntry> entries) {
            if (asideFailure != null) {
                throw asideFailure;
            }
            setAside++;
            return Path.of("set-aside.db");
        }

        @Override
        public void backup(Path to) {
            duringBackup.run();
        }

        @Override
        public long entries() {
            return written.stream().mapToLong(List::size).sum();
        }

        @Override
        public long bytes() {
            return 7;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private void advance(long millis) {
        loop.advance(millis);
        disk.runAll();
        loop.advance(0);
        completions.runAll();
    }

    /** Has the disk write at once, and lets the commit wait pass. */
    private void commit() {
        advance(0);
        advance(1);
    }

    @Test
    void writeIsAcknowledgedNoSoonerThanInTheNextMillisecond() {
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(0);
        assertThat(store.written).hasSize(1);
        assertThat(stored).isNotDone();
        advance(1);
        assertThat(stored).isCompleted();
    }

    private static EntryChange swept(String key) {
        return new EntryChange(STATE_NAME, ByteString.copyFromUtf8(key), null, false, true);
    }

    @Test
    void writeDoesNotWaitForWhatASweepHasChanged() {
        IntStream.range(0, 2_000).forEach(i -> writer.enqueue(swept("k" + i)));
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        commit();
        assertThat(stored).isCompleted();
        assertThat(store.written.get(0)).hasSize(1 + StoreWriter.DEFERRED_IF_AWAITED);

        IntStream.range(0, 5).forEach(i -> advance(GroupCommit.LINGER_MILLIS));
        assertThat(store.entries()).isEqualTo(2_001);
    }

    @Test
    void deferredChangesKeepPaceWithTheWritesThatCauseThem() {
        IntStream.range(0, 1_000).forEach(i -> writer.enqueue(swept("k" + i)));
        IntStream.range(0, 500).forEach(i -> writer.enqueue(keep("a" + i, 1, "one")));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        commit();

        assertThat(stored).isCompleted();
        assertThat(store.written.get(0)).hasSize(1_500);
    }

    @Test
    void deferredDeletionDoesNotDeleteWhatIsWrittenAfterIt() {
        IntStream.range(0, 2_000).forEach(i -> writer.enqueue(swept("k" + i)));
        writer.enqueue(keep("k1999", 1, "again"));
        IntStream.range(0, 5).forEach(i -> advance(GroupCommit.LINGER_MILLIS));

        assertThat(store.written.stream().flatMap(List::stream))
                .hasSize(2_000)
                .contains(keep("k1999", 1, "again"))
                .doesNotHaveDuplicates();
    }

    @Test
    void entriesAreDeletedOnlyWhenTheyAreSetAside() {
        store.asideFailure = new StoreException(StoreException.Reason.DISK_FULL, "full", null);
        writer.setAside(
                STATE_NAME, List.of(Objects.requireNonNull(keep("a", 1, "one").entry())));
        writer.enqueue(keep("b", 1, "one"));
        advance(GroupCommit.LINGER_MILLIS);
        assertThat(store.written).isEmpty();

        store.asideFailure = null;
        store.failure = new StoreException(StoreException.Reason.FAILED, "failed", null);
        advance(GroupCommit.RETRY_MILLIS);
        store.failure = null;
        advance(GroupCommit.RETRY_MILLIS);
        assertThat(store.setAside).isOne();
        assertThat(store.written).hasSize(1);
    }

    @Test
    void valuesThatAMergeReplacesShareAFileUntilItIsWritten() {
        for (String key : List.of("a", "b")) {
            writer.saveReplaced(
                    STATE_NAME, Objects.requireNonNull(keep(key, 1, "ours").entry()));
            writer.enqueue(keep(key, 2, "theirs"));
            advance(GroupCommit.LINGER_MILLIS);
        }
        store.failure = new StoreException(StoreException.Reason.FAILED, "failed", null);
        advance(StoreWriter.MERGE_LINGER_MILLIS);
        assertThat(store.setAside).isOne();

        writer.saveReplaced(
                STATE_NAME, Objects.requireNonNull(keep("c", 1, "ours").entry()));
        advance(GroupCommit.RETRY_MILLIS);
        assertThat(store.setAside).isEqualTo(2);
    }

    @Test
    void changesOfSomeTimeAreOneTransactionWithTheLastOfEachKey() {
        writer.enqueue(keep("a", 1, "one"));
        writer.enqueue(keep("a", 2, "two"));
        writer.enqueue(keep("b", 1, "one"));
        advance(GroupCommit.LINGER_MILLIS - 1);
        assertThat(store.written).isEmpty();
        advance(1);
        assertThat(store.written).containsExactly(List.of(keep("a", 2, "two"), keep("b", 1, "one")));
    }

    @Test
    void nobodyWaitsForeverIfThereIsNoMemoryToWrite() {
        store.error = new OutOfMemoryError("Java heap space");
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(0);
        assertThat(stored).isCompletedExceptionally();
        store.error = null;
        advance(GroupCommit.RETRY_MILLIS);
        assertThat(store.written).containsExactly(List.of(keep("a", 1, "one")));
    }

    @Test
    void missingClassIsNamedWithItsJar() {
        store.error = new NoClassDefFoundError("org/sqlite/Gone");
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(0);
        assertThat(stored)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("its package is in sqlite-jdbc-");
    }

    private void enqueueToMap(String key) {
        EntryChange change = keep(key, 1, "one");
        writer.enqueue(new EntryChange(MapsReplica.NAME, change.key(), change.entry()));
    }

    @Test
    void replicaCommitsMapsLessOften() {
        for (int i = 0; i < 100; i++) {
            enqueueToMap("key-" + i);
            advance(10);
        }
        assertThat(store.written).hasSize(5);
        assertThat(store.entries()).isEqualTo(100);
    }

    @Test
    void lingeringMapDelaysNeitherOtherStatesNorAReceipt() {
        enqueueToMap("a");
        writer.enqueue(keep("job", 1, "one"));
        advance(GroupCommit.LINGER_MILLIS);
        assertThat(store.entries()).isEqualTo(2);

        enqueueToMap("b");
        CompletableFuture<Long> onDisk = writer.stored(MapsReplica.NAME).thenApply(stored -> store.entries());
        commit();
        assertThat(onDisk).isCompletedWithValue(3L);
    }

    @Test
    void besideADatabaseChangesLingerLongerUnlessTheyAreAwaited() {
        writer.commitLessOften();
        writer.enqueue(keep("a", 1, "one"));
        advance(StoreWriter.REPLICA_LINGER_MILLIS - 1);
        assertThat(store.written).isEmpty();
        advance(1);
        assertThat(store.written).hasSize(1);

        writer.enqueue(keep("b", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(0);
        advance(1);
        assertThat(stored).isCompleted();
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "8, 2", "64, 4"})
    void changesLingerUpToFourMegabytesOrAQuarterOfTheMemory(long memoryMegabytes, int batchMegabytes) {
        StoreWriter sized = new StoreWriter(
                store, Optional::empty, status, problems, disk, loop, requests, inputs::add, memoryMegabytes << 20);
        String large = "x".repeat(ReplicaEntry.MAX_VALUE);
        for (int i = 1; i < (batchMegabytes << 20) / large.length(); i++) {
            sized.enqueue(keep("key " + i, 1, large));
        }
        advance(0);
        assertThat(store.written).isEmpty();

        sized.enqueue(keep("last", 1, large));
        advance(0);
        assertThat(store.written).hasSize(1);
    }

    @Test
    void requestCompletesWhenTheChangeIsOnDisk() {
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        CompletableFuture<Void> other = writer.stored("another part");
        loop.advance(GroupCommit.LINGER_MILLIS);
        completions.runAll();
        assertThat(stored).isNotDone();
        assertThat(other).isCompleted();
        CompletableFuture<Void> later = writer.stored(STATE_NAME);
        advance(0);
        assertThat(stored).isCompleted();
        assertThat(later).isCompleted();
        assertThat(writer.stored(STATE_NAME)).satisfies(nothingToDo -> {
            advance(0);
            assertThat(nothingToDo).isCompleted();
        });
    }

    @Test
    void awaitedWriteDoesNotLinger() {
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> first = writer.stored(STATE_NAME);
        loop.advance(0);
        writer.enqueue(keep("b", 1, "one"));
        writer.enqueue(keep("c", 1, "one"));
        CompletableFuture<Void> second = writer.stored(STATE_NAME);
        commit();
        assertThat(first).isCompleted();
        advance(1);
        assertThat(second).isCompleted();
        assertThat(store.written)
                .containsExactly(List.of(keep("a", 1, "one")), List.of(keep("b", 1, "one"), keep("c", 1, "one")));
    }

    @Test
    void concurrentWritersShareOneTransaction() {
        List<CompletableFuture<Void>> all = IntStream.range(0, 64)
                .mapToObj(i -> {
                    writer.enqueue(keep("key " + i, 1, "value"));
                    return writer.stored(STATE_NAME);
                })
                .toList();
        advance(GroupCommit.LINGER_MILLIS);
        assertThat(all).allMatch(CompletableFuture::isDone);
        assertThat(store.written).hasSize(1);
    }

    @Test
    void fullDiskIsTheCallersErrorAndPassesByItself() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        status.bindTo(meters);
        store.failure = new StoreException(Reason.DISK_FULL, "The disk is full.", null);
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(GroupCommit.LINGER_MILLIS);
        assertThat(stored)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.DISK_FULL));
        assertThat(status.problem()).isPresent();
        assertThat(meters.get("barrel.p2p.store.failures")
                        .tag("reason", "disk_full")
                        .functionCounter()
                        .count())
                .isEqualTo(1);

        store.failure = null;
        writer.enqueue(keep("b", 1, "one"));
        CompletableFuture<Void> again = writer.stored(STATE_NAME);
        advance(GroupCommit.RETRY_MILLIS);
        advance(1);
        assertThat(again).isCompleted();
        assertThat(store.written).containsExactly(List.of(keep("a", 1, "one"), keep("b", 1, "one")));
        assertThat(status.problem()).isEmpty();
        assertThat(meters.get("barrel.p2p.store.write").timer().count()).isEqualTo(1);
        assertThat(meters.get("barrel.p2p.store.size").gauge().value()).isEqualTo(7);
    }

    /** A disk may fail for days, while applications add and remove sessions. */
    @Test
    void entriesThatComeAndGoWhileTheDiskFailsLeaveNothing() {
        writer.enqueue(keep("old", 1, "one"));
        advance(GroupCommit.LINGER_MILLIS);
        store.failure = new StoreException(Reason.DISK_FULL, "The disk is full.", null);
        writer.enqueue(added("short"));
        advance(GroupCommit.LINGER_MILLIS);
        writer.enqueue(keep("short", 2, "two"));
        writer.enqueue(remove("short"));
        writer.enqueue(remove("old"));
        writer.enqueue(added("old"));
        writer.enqueue(remove("old"));
        advance(GroupCommit.RETRY_MILLIS);
        store.failure = null;
        store.written.clear();
        advance(GroupCommit.RETRY_MILLIS);
        assertThat(store.written).containsExactly(List.of(remove("old")));
    }

    @Test
    void requestForAnAddedAndDeletedEntryCompletes() {
        store.failure = new StoreException(Reason.DISK_FULL, "The disk is full.", null);
        writer.enqueue(added("short"));
        loop.advance(GroupCommit.LINGER_MILLIS);
        writer.enqueue(remove("short"));
        disk.runAll();
        loop.advance(0);
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        loop.advance(0);
        store.failure = null;
        advance(GroupCommit.RETRY_MILLIS);
        advance(1);
        assertThat(stored).isCompleted();
    }

    private static EntryChange added(String key) {
        ReplicaEntry entry = entry(key, 1, "one");
        return new EntryChange(STATE_NAME, entry.key(), entry, true);
    }

    @Test
    void nobodyWaitsForADiskThatDoesNotKeepUp() {
        writer.enqueue(keep("first", 1, ""));
        loop.advance(GroupCommit.LINGER_MILLIS);
        String large = "x".repeat(ReplicaEntry.MAX_VALUE);
        for (int i = 0; i <= MEMORY / ReplicaEntry.MAX_VALUE; i++) {
            writer.enqueue(keep("key " + i, 1, large));
        }
        CompletableFuture<Void> refused = writer.stored(STATE_NAME);
        loop.advance(0);
        completions.runAll();
        assertThat(refused)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.reason()).isEqualTo(Reason.BUSY))
                .withMessageContaining(
                        "8 MiB are already queued, and a larger heap or memory.heap-percent allows more");
    }

    @Test
    void hangingCommitIsAProblemAndFailsTheStatusUntilItEnds() {
        beginWatchedCommit();
        assertHangsAfter(10);

        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        loop.advance(1_000);
        assertThat(status.problem()).map(StoreException::reason).contains(Reason.BUSY);

        commit();
        loop.advance(1_000);
        assertThat(stored).isCompleted();
        assertThat(status.problem()).isEmpty();
        assertThat(reported.current()).isEmpty();
    }

    @Test
    void pausesOfTheJvmDoNotCountAgainstTheDisk() {
        beginWatchedCommit();
        for (int pause = 0; pause < 30; pause++) {
            loop.pass(2_000);
            loop.advance(1);
        }
        assertHangsAfter(10);
    }

    @Test
    void backupDoesNotCountAgainstTheDisk() {
        beginWatchedCommit();
        store.duringBackup = () -> {
            loop.advance(60_000);
            assertThat(reported.current()).isEmpty();
        };
        writer.backup(Path.of("backup.db"));
        assertHangsAfter(10);
    }

    @Test
    void largeTransactionAndItsCheckpointGetMoreTime() {
        IntStream.range(0, 10_240).forEach(i -> writer.enqueue(keep("key " + i, 1, "")));
        writer.setAside(STATE_NAME, Collections.nCopies(5_120, entry("old", 1, "")));
        beginWatchedCommit();
        assertHangsAfter(25);
        for (int seconds : List.of(25, 10)) {
            commit();
            writer.enqueue(keep("small", seconds, ""));
            assertHangsAfter(seconds);
        }
    }

    private void beginWatchedCommit() {
        writer.watchDisk(reported);
        writer.enqueue(keep("a", 1, "one"));
        loop.advance(GroupCommit.LINGER_MILLIS);
    }

    private void assertHangsAfter(int seconds) {
        loop.advance(seconds * 1_000L);
        assertThat(reported.current()).isEmpty();
        loop.advance(1_000);
        assertThat(reported.current())
                .singleElement()
                .satisfies(problem -> assertThat(problem.cause()).contains(DiskWatchdog.HANGING.cause()));
    }

    @Test
    void lostEntriesAreRewrittenBeforeRequestsComplete() {
        store.lost = true;
        writer.enqueue(keep("a", 1, "one"));
        CompletableFuture<Void> stored = writer.stored(STATE_NAME);
        advance(GroupCommit.LINGER_MILLIS);
        assertThat(inputs).containsExactly(new NodeInput.RewriteAll());
        assertThat(stored).isNotDone();
        store.lost = false;
        writer.enqueue(keep("b", 1, "one"));
        advance(GroupCommit.RETRY_MILLIS);
        assertThat(store.written).containsExactly(List.of(keep("a", 1, "one"), keep("b", 1, "one")));
        advance(1);
        assertThat(stored).isCompleted();
    }

    @Test
    void entriesAreRestoredInBatches() {
        List<ReplicaEntry> entries = IntStream.range(0, 1_000)
                .mapToObj(i -> entry("key " + i, 1, ""))
                .toList();
        writer.restore(new StoredEntries(Map.of(STATE_NAME, entries), null, false));
        assertThat(inputs).isEmpty();
        loop.advance(0);
        assertThat(inputs)
                .containsExactly(
                        new NodeInput.Restored(STATE_NAME, entries.subList(0, 512)),
                        new NodeInput.Restored(STATE_NAME, entries.subList(512, 1_000)));
    }

    @Test
    void stopFlushesPendingChanges() {
        StoreWriter last = new StoreWriter(
                store,
                Optional::empty,
                status,
                problems,
                Executors.newSingleThreadExecutor(),
                loop,
                requests,
                inputs::add,
                MEMORY);
        last.enqueue(keep("a", 1, "one"));
        loop.advance(GroupCommit.LINGER_MILLIS);
        last.enqueue(keep("b", 1, "one"));
        last.close(60_000);
        assertThat(store.written.get(store.written.size() - 1)).contains(keep("b", 1, "one"));
        assertThat(store.closed).isTrue();
    }

    @Test
    void transactionThatOutlastsTheStopIsFollowedByTheLastChangesAndClosesTheStore() {
        writer.enqueue(keep("a", 1, "one"));
        loop.advance(GroupCommit.LINGER_MILLIS);
        writer.enqueue(keep("b", 1, "one"));
        store.duringWrite = () -> {
            store.duringWrite = () -> {};
            writer.close(0);
        };

        disk.runAll();

        assertThat(store.closed).isTrue();
        assertThat(store.written).hasSize(2).last().asInstanceOf(LIST).contains(keep("b", 1, "one"));
    }

    @Test
    void stopOnAnInterruptedThreadWritesTheLastChangesAndClosesTheStore() {
        writer.enqueue(keep("a", 1, "one"));
        disk.whileAwaited = disk::runAll;

        Thread.currentThread().interrupt();
        writer.close(1_000);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(store.closed).isTrue();
        assertThat(store.written).singleElement().asInstanceOf(LIST).contains(keep("a", 1, "one"));
    }

    @Test
    void stopDoesNotSetAsideAgainWhatIsInFlight() {
        writer.setAside(STATE_NAME, List.of(entry("a", 1, "one")));
        loop.advance(GroupCommit.LINGER_MILLIS);

        closeWhileInFlight();

        assertThat(store.setAside).isOne();
    }

    @Test
    void stopDeletesAnEntryThatTheTransactionInFlightAdds() {
        ReplicaEntry added = entry("a", 1, "one");
        writer.enqueue(new EntryChange(STATE_NAME, added.key(), added, true));
        loop.advance(GroupCommit.LINGER_MILLIS);
        writer.enqueue(remove("a"));

        closeWhileInFlight();

        assertThat(store.written).last().isEqualTo(List.of(remove("a")));
    }

    /** The disk gets to the transaction in flight only while the stop waits for it. */
    private void closeWhileInFlight() {
        disk.whileAwaited = disk::runAll;
        writer.close(0);
    }
}
