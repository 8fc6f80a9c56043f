package io.barrel.p2p.test;

import static io.barrel.p2p.test.DatabaseCluster.content;
import static io.barrel.p2p.test.DatabaseCluster.incidents;
import static io.barrel.p2p.test.DatabaseCluster.map;
import static io.barrel.p2p.test.DatabaseCluster.setAside;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig.Policy;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity.Kind;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.database.MemoryDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories beside a database that is restored, replaced or emptied, on whole nodes under virtual time. */
@Tag("long")
class StoreIdentityTests {

    @AutoClose
    private final DatabaseCluster cluster = new DatabaseCluster(1, Duration.ofDays(10));

    @AutoClose
    private final LogCapture log = new LogCapture("io.barrel.p2p.store.SharedStore", "io.barrel.p2p.Problems");

    private final MemoryDatabase database = cluster.database;
    private final Runnable empty = database.backup();
    private final TestNode first = cluster.roll(true).get(0);

    private void put(TestNode node, String key, String value) {
        cluster.acknowledge(map(node).put(key, value));
        cluster.nodes.advance(Duration.ofMillis(1_100));
    }

    private TestNode restart(TestNode node) {
        cluster.nodes.restart(node);
        cluster.awaitReady(node);
        return node;
    }

    /** Returns what restores the good price. */
    private Runnable backupAndMistake() {
        put(first, "price", "good");
        Runnable restore = database.backup();
        put(first, "price", "mistake");
        return restore;
    }

    /** Stops the first node, and returns one of another environment, whose tables have taken the place of its own. */
    private TestNode otherEnvironment() {
        put(first, "laptop", "1");
        cluster.nodes.stop(first);
        empty.run();
        TestNode other = cluster.ready(true);
        put(other, "production", "1");
        return other;
    }

    /** Restarts the first node with other tables, and returns what brings back those that it leaves. */
    private Runnable switchTo(Runnable tables) {
        cluster.nodes.stop(first);
        Runnable left = database.backup();
        tables.run();
        restart(first);
        return left;
    }

    private void assertStartFails(NodeStartException.Kind kind, String... remedy) {
        assertThatThrownBy(() -> cluster.nodes.restart(first))
                .isInstanceOfSatisfying(NodeStartException.class, failure -> {
                    assertThat(failure.kind()).isEqualTo(kind);
                    assertThat(failure.remedy()).contains(remedy);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tableThatWasRestoredWithoutRunningNodesHolds(boolean killed) {
        TestNode second = cluster.ready(true);
        put(first, "removed", "1");
        Runnable restore = backupAndMistake();
        cluster.acknowledge(map(first).remove("removed"));
        put(first, "later", "1");
        List.of(first, second).forEach(killed ? cluster.nodes::crash : cluster.nodes::stop);

        restore.run();

        for (TestNode node : List.of(second, first)) {
            assertThat(content(restart(node))).isEqualTo(Map.of("price", "good", "removed", "1"));
            assertThat(setAside(node)).hasSize(3);
            assertThat(cluster.view(node).setAside()).isEqualTo(3);
            assertThat(incidents(node))
                    .singleElement()
                    .asString()
                    .contains("restored from a backup", "3 entries of maps in set-aside-1.db");
        }
    }

    @Test
    void changeJustBeforeAGracefulStopIsRevertedToo() {
        put(first, "price", "good");
        Runnable restore = database.backup();
        cluster.acknowledge(map(first).put("price", "mistake"));
        cluster.nodes.stop(first);
        restore.run();

        assertThat(content(restart(first))).containsEntry("price", "good");
    }

    @Test
    void directoriesThatAreYoungerThanTheBackupFollowTheVerdict() {
        Runnable restore = backupAndMistake();
        cluster.ready(true);
        List<TestNode> young = cluster.roll(true);
        young.forEach(cluster.nodes::stop);
        restore.run();

        young.forEach(node -> assertThat(content(restart(node))).containsEntry("price", "good"));
    }

    @Test
    void nodeThatStartedAfterTheRestoreDoesNotCountAsRunning() {
        Runnable restore = backupAndMistake();
        cluster.nodes.stop(first);
        cluster.nodes.advance(Duration.ofSeconds(1));
        restore.run();
        put(cluster.ready(true), "new", "1");

        assertThat(content(restart(first))).isEqualTo(Map.of("price", "good", "new", "1"));
    }

    @Test
    void restoreIsAppliedOnceAndReportedUntilItIsAcknowledged() {
        Runnable restore = backupAndMistake();
        cluster.nodes.stop(first);
        restore.run();
        restart(first);
        database.unreachable = node -> true;
        assertThat(cluster.failure(map(first).put("only on disk", "1"))).isNotNull();
        cluster.nodes.advance(Duration.ofSeconds(1));
        cluster.nodes.crash(first);
        database.unreachable = node -> false;

        assertThat(content(restart(first))).isEqualTo(Map.of("price", "good", "only on disk", "1"));
        assertThat(incidents(first)).hasSize(1);
    }

    @Test
    void operatorChoosesToMergeAndLaterNodesFollow() {
        TestNode second = cluster.ready(true);
        Runnable restore = backupAndMistake();
        cluster.nodes.stop(first);
        put(second, "last", "1");
        cluster.nodes.stop(second);
        cluster.nodes.advance(Duration.ofSeconds(1));
        restore.run();

        cluster.policy = new Policy(OnConflict.MERGE, true);
        restart(first);
        cluster.policy = new Policy(null, true);

        assertThat(content(restart(second))).isEqualTo(Map.of("price", "mistake", "last", "1"));
    }

    @Test
    void nodeThatStartsBeforeRunningMembersHaveNoticedTheRestoreSetsNothingAside() {
        cluster.ready(true);
        Runnable restore = backupAndMistake();
        cluster.nodes.stop(first);
        restore.run();

        assertThat(content(restart(first))).containsEntry("price", "mistake");
        assertThat(setAside(first)).isEmpty();
    }

    @Test
    void runningNodeReportsTheLossAndSavesTheRemindersThatEndedInIt() {
        List<String> fired = new ArrayList<>();
        Reminders reminders = first.p2p().reminders();
        reminders.handle("mail", occurrence -> fired.add(occurrence.job()));
        cluster.acknowledge(reminders.schedule("mail", "soon", Reminder.in(Duration.ofSeconds(20))));
        cluster.acknowledge(reminders.schedule("mail", "late", Reminder.in(Duration.ofDays(1))));
        Runnable restore = backupAndMistake();
        cluster.nodes.advance(Duration.ofSeconds(40));

        restore.run();
        cluster.nodes.advance(Duration.ofSeconds(11));

        assertThat(fired).containsExactly("soon");
        assertThat(setAside(first))
                .singleElement()
                .satisfies(entry -> assertThat(entry.key().toStringUtf8()).endsWith("soon"));
        assertThat(incidents(first))
                .satisfiesExactly(
                        saved -> assertThat(saved).contains("set-aside-1.db"),
                        loss -> assertThat(loss).contains("lost commits between"));
        cluster.killAll();
        assertThat(content(cluster.ready(true))).containsEntry("price", "mistake");
    }

    @Test
    void tablesThatAreEmptiedUnderARunningNodeKeepTheirId() {
        put(first, "a", "1");
        long id = cluster.view(first).storeId();

        empty.run();
        cluster.nodes.advance(Duration.ofSeconds(11));

        assertThat(incidents(first)).singleElement().asString().contains("emptied");
        cluster.killAll();
        TestNode next = cluster.ready(true);
        assertThat(content(next)).containsOnlyKeys("a");
        assertThat(cluster.view(next).storeId()).isEqualTo(id).isNotZero();
    }

    @Test
    void readReplicaThatLagsIsNoRestore() {
        put(first, "price", "old");
        Runnable catchUp = database.freezeReads();
        put(first, "price", "new");
        cluster.nodes.advance(Duration.ofSeconds(30));
        cluster.nodes.stop(first);
        cluster.view(first).setStoreId(0);

        assertStartFails(NodeStartException.Kind.DATABASE_UNAVAILABLE, "available");

        catchUp.run();
        assertThat(content(restart(first))).containsEntry("price", "new");
        assertThat(incidents(first)).isEmpty();
    }

    @Test
    void commitsThatAnEmbeddedDatabaseLosesInAKillAreWrittenAgain() {
        cluster.policy = new Policy(null, false);
        Runnable lose = backupAndMistake();
        cluster.nodes.crash(first);
        lose.run();

        assertThat(content(restart(first))).containsEntry("price", "mistake");
    }

    @Test
    void directoryOfAnotherDatabaseStopsTheStart() {
        TestNode production = otherEnvironment();

        assertStartFails(NodeStartException.Kind.DATABASE_MISMATCH, "on-conflict=table", "on-conflict=merge");
        assertStartFails(NodeStartException.Kind.DATABASE_MISMATCH, "on-conflict");

        cluster.nodes.advance(DatabaseCluster.RECONCILE_PERIOD.multipliedBy(2));
        assertThat(content(production)).containsOnlyKeys("production");
    }

    @Test
    void directoryThatRanWithACopyOfTheDatabaseStopsTheStart() {
        cluster.nodes.remove(first);
        Runnable production = database.backup();
        TestNode laptop = cluster.ready(true);
        put(laptop, "laptop", "1");
        cluster.nodes.stop(laptop);
        production.run();
        put(cluster.ready(true), "production", "1");

        assertThatThrownBy(() -> cluster.nodes.restart(laptop))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("ran with a copy");
    }

    @Test
    void directoryOfACopyIsNotMergedBecauseTheOriginalChangesWhileItWaits() {
        first.p2p().reminders().handle("mail", occurrence -> {});
        cluster.acknowledge(first.p2p().reminders().schedule("mail", "often", Reminder.every(Duration.ofSeconds(2))));
        cluster.nodes.pause(first);
        Runnable production = database.backup();
        TestNode laptop = cluster.ready(true);
        put(laptop, "laptop", "1");
        cluster.nodes.stop(laptop);
        production.run();
        cluster.nodes.resume(first);

        assertThat(content(restart(laptop))).isEmpty();
    }

    @Test
    void runningNodeKeepsOutOfTheTablesOfAnotherCluster() {
        put(first, "production", "1");
        cluster.nodes.remove(first);
        Runnable production = database.backup();
        empty.run();
        TestNode laptop = cluster.ready(true);
        put(laptop, "laptop", "1");
        Runnable local = database.backup();

        production.run();
        cluster.nodes.advance(Duration.ofSeconds(11));

        assertThat(cluster.failure(map(laptop).put("later", "1"))).hasMessageContaining("another cluster");
        cluster.nodes.advance(DatabaseCluster.RECONCILE_PERIOD.multipliedBy(2));
        assertThat(cluster.view(laptop).problem().orElseThrow()).contains("on-conflict");
        assertThat(database.rows()).isOne();

        local.run();
        cluster.nodes.advance(Duration.ofSeconds(11));
        put(laptop, "last", "1");
        cluster.killAll();
        assertThat(content(cluster.ready(true))).containsOnlyKeys("laptop", "later", "last");
    }

    @ParameterizedTest
    @EnumSource
    void operatorDecidesAboutTheDirectoryOfAnotherDatabaseOnce(OnConflict choice) {
        otherEnvironment();
        cluster.policy = new Policy(choice, true);
        cluster.nodes.stop(restart(first));
        cluster.policy = new Policy(null, true);

        assertThat(content(restart(first)))
                .containsOnlyKeys(choice == OnConflict.MERGE ? List.of("laptop", "production") : List.of("production"));
        assertThat(setAside(first)).hasSize(choice == OnConflict.TABLE ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withResetEachDatabaseKeepsItsOwnState(boolean branchIsACopy) {
        cluster.policy = new Policy(OnConflict.RESET, true);
        put(first, "shared", "1");
        Runnable branch = branchIsACopy ? database.backup() : empty;
        put(first, "main", "1");

        Runnable main = switchTo(branch);
        assertThat(content(first)).isEqualTo(branchIsACopy ? Map.of("shared", "1") : Map.of());
        put(first, "branch", "1");
        branch = switchTo(main);
        assertThat(content(first)).containsOnlyKeys("shared", "main");
        switchTo(branch);

        assertThat(content(first)).containsKey("branch").doesNotContainKey("main");
        assertThat(incidents(first)).isEmpty();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void withResetABranchWithoutEntriesIsNoOtherCluster() {
        cluster.policy = new Policy(OnConflict.RESET, true);
        put(first, "main", "1");
        Runnable main = switchTo(empty);
        cluster.nodes.advance(Duration.ofHours(2));

        switchTo(main);
        cluster.nodes.advance(Duration.ofSeconds(11));

        assertThat(content(first)).containsOnlyKeys("main");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void resetKeepsTheDirectoryOfTheSameTables() {
        cluster.policy = new Policy(OnConflict.RESET, true);
        put(first, "a", "1");
        database.unreachable = node -> true;
        assertThat(cluster.failure(map(first).put("only on disk", "1"))).isNotNull();
        cluster.nodes.advance(Duration.ofSeconds(1));
        cluster.nodes.crash(first);
        database.unreachable = node -> false;

        assertThat(content(restart(first))).containsOnlyKeys("a", "only on disk");
    }

    @Test
    void resetMergesADirectoryThatHasNeverRunWithADatabase() throws IOException {
        cluster.policy = new Policy(OnConflict.RESET, true);
        put(first, "a", "1");
        Path directory = first.p2p().node().orElseThrow().dataDir();
        cluster.nodes.stop(first);
        Files.delete(directory.resolve("database.state"));
        empty.run();

        assertThat(content(restart(first))).containsOnlyKeys("a");
    }

    @Test
    void mergeIntoUnusedTablesWarnsWithNumbersAndNamesTheProperty() {
        put(first, "a", "1");
        put(first, "b", "1");
        cluster.acknowledge(first.p2p().reminders().schedule("mail", "late", Reminder.in(Duration.ofDays(1))));

        switchTo(empty);

        assertThat(content(first)).containsOnlyKeys("a", "b");
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains(
                        "2 entries of maps",
                        "1 entry of reminders and jobs",
                        "barrel.p2p.jdbc.store.on-conflict=reset");
    }

    @Test
    void ownCheckpointIsNoSignOfARunningCluster() {
        put(first, "main", "1");
        cluster.nodes.advance(DatabaseCluster.RECONCILE_PERIOD.multipliedBy(2));
        Runnable main = switchTo(empty);
        put(first, "branch", "1");
        cluster.nodes.stop(first);
        main.run();

        assertStartFails(NodeStartException.Kind.DATABASE_MISMATCH, "on-conflict=table", "on-conflict=reset");
    }

    @Test
    void allDirectoriesMoveToNewTables() {
        TestNode second = cluster.ready(true);
        put(first, "a", "1");
        cluster.nodes.stop(first);
        put(second, "b", "1");
        cluster.nodes.stop(second);
        empty.run();

        cluster.nodes.stop(restart(first));
        cluster.nodes.advance(Duration.ofHours(1));

        assertThat(content(restart(second))).containsOnlyKeys("a", "b");
        assertThat(incidents(second)).isEmpty();
    }

    @Test
    void directoryFollowsItsRunningMembersToOtherTables() {
        cluster.ready(false);
        otherEnvironment();

        assertThat(content(restart(first))).containsOnlyKeys("laptop", "production");
    }

    @Test
    void backupFromBeforeTheStoreIdStopsTheStartAndIsNamed() {
        Runnable restore = backupAndMistake();
        cluster.nodes.stop(first);
        restore.run();
        SharedStore tables = database.of(0);
        List<Integer> buckets = tables.digests(StoreIdentity.STATE).stream()
                .map(SharedStore.Digest::bucket)
                .toList();
        tables.delete(StoreIdentity.STATE, tables.read(StoreIdentity.STATE, buckets));
        cluster.nodes.advance(Duration.ofHours(1));

        assertThatThrownBy(() -> cluster.nodes.restart(first)).hasMessageContaining("before the upgrade to release 4");
        assertStartFails(NodeStartException.Kind.DATABASE_MISMATCH, "on-conflict=table");

        cluster.policy = new Policy(OnConflict.TABLE, true);
        assertThat(content(restart(first))).containsEntry("price", "good");
    }

    @Test
    void tablesOfALaterFormatStopTheStart() {
        cluster.nodes.stop(first);
        write(List.of(Kind.STORE.row(0, StoreIdentity.FORMAT + 1, 7)));

        assertStartFails(NodeStartException.Kind.DATABASE_MISMATCH, "later");
    }

    @Test
    void countersOfOldDirectoriesAreDeletedAndAMissingOneProvesNothing() {
        put(first, "a", "1");
        database.unreachable = node -> true;
        assertThat(cluster.failure(map(first).put("only on disk", "1"))).isNotNull();
        cluster.nodes.advance(Duration.ofSeconds(1));
        cluster.nodes.crash(first);
        database.unreachable = node -> false;
        long now = cluster.nodes.clock().millis();
        write(IntStream.range(0, 1_000)
                .mapToObj(pod -> Kind.DIRECTORY.row(pod, now + pod, now))
                .toList());
        cluster.nodes.advance(Duration.ofHours(2));

        cluster.nodes.remove(cluster.ready(true));

        assertThat(database.of(0).digests(StoreIdentity.STATE).stream()
                        .mapToInt(SharedStore.Digest::rows)
                        .sum())
                .isBetween(256, 260);
        assertThat(content(restart(first))).containsOnlyKeys("a", "only on disk");
    }

    private void write(List<SharedRow> rows) {
        database.of(0).write(StoreIdentity.STATE, rows, new SharedStore.SkewLimit(0, 0));
    }

    /** Without those about the first node, which stays a seed node after it was replaced. */
    private List<String> warnings() {
        return log.warnings().stream()
                .filter(line -> !line.startsWith("Problem not_joined"))
                .toList();
    }
}
