package io.barrel.p2p.test;

import static io.barrel.p2p.backup.ImportMode.KEEP_VERSIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.engine.MemoryConfig;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Old backups that are restored, on nodes with real stores under virtual time. */
@Tag("long")
class RestoreTests {

    private static final Duration RETENTION = Duration.ofMinutes(5);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final MemoryNetwork network = new MemoryNetwork(1);
    private final List<BarrelP2p> nodes = new ArrayList<>();

    @TempDir
    Path base;

    /** A host in memory whose store is on disk. */
    private record WithDisk(MemoryHost host) implements NodeRuntime {

        @Override
        public BoundTransport bind(TransportConfig config) {
            return host.bind(config);
        }

        @Override
        public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
            return host.executor(name, threads, capacity, factory);
        }

        @Override
        public Clock clock() {
            return host.clock();
        }

        @Override
        public RandomGenerator random() {
            return host.random();
        }

        @Override
        public SecureRandom secureRandom() {
            return host.secureRandom();
        }

        @Override
        public void await(CompletableFuture<?> future, Duration atMost)
                throws InterruptedException, ExecutionException, TimeoutException {
            host.await(future, atMost);
        }
    }

    @AfterEach
    void stop() {
        nodes.forEach(node -> node.stop(Duration.ZERO));
    }

    /** Starts a node, and waits until it is synchronized. */
    private BarrelP2p start(String name, BarrelP2p... contacts) {
        return start(
                name,
                Stream.of(contacts)
                        .map(contact ->
                                contact.node().orElseThrow().self().address().toString())
                        .toList());
    }

    private BarrelP2p start(String name, List<String> contacts) {
        PeerAddress address = new PeerAddress("10.0.0." + (nodes.size() + 1), 9_100);
        BarrelP2pConfig config = BarrelP2pConfig.builder()
                .nodeName(NodeId.of(name + "@test"))
                .dataDir(base.resolve(name))
                .auth(AuthConfig.builder().cookie(Cookie.of(TestCluster.COOKIE)).build())
                .bindAddress(address.host())
                .advertiseHost(address.host())
                .listenPort(address.port())
                .replica(ReplicaConfig.builder().tombstoneRetention(RETENTION).build())
                .contactNodes(contacts)
                .with(StartConfig.builder()
                        .bootstrapTimeout(Duration.ofSeconds(30))
                        .build())
                .build();
        BarrelP2p node = BarrelP2p.create(config, new WithDisk(network.host(address)));
        nodes.add(node);
        node.start();
        done(node.synchronization().whenSynchronized());
        return node;
    }

    private void done(CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        network.time().advanceUntil(future::isDone, MINUTE);
        assertThat(future).isCompleted();
    }

    private void restore(BackupFile backup, String node) throws IOException {
        Path store = Files.createDirectories(base.resolve(node).resolve("store"));
        Files.copy(backup.path(), store.resolve("coordination.db"));
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node) {
        return node.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static String export(BarrelP2p node, @Nullable String file) throws IOException {
        return write(node, ExportOptions.builder().file(file).marks(false));
    }

    private static String write(BarrelP2p node, ExportOptions.Builder options) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        node.backups().export(options.build(), lines);
        return lines.toString(StandardCharsets.UTF_8);
    }

    private static ImportResult load(BarrelP2p node, String lines, ImportMode mode) throws IOException {
        return node.backups().importLines(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)), mode);
    }

    /** The same export as a release without a time in its marks has written it. */
    private static String withoutTime(String export) {
        return export.replaceFirst("\"snapshotAt\":\"[^\"]+\",", "");
    }

    /** Removes a key and a reminder, and waits until their tombstones are gone. */
    private void removeAndForget(BarrelP2p node) {
        network.time().advance(MINUTE);
        done(map(node).remove("removed"));
        done(node.reminders().cancel("t", "cancelled"));
        network.time().advance(RETENTION.multipliedBy(3));
        assertThat(node.synchronization().status().tombstones()).isZero();
    }

    /** Writes three keys and a reminder, and a backup of the second node when it has them. */
    private BackupFile fill(BarrelP2p first, BarrelP2p second) {
        for (String key : List.of("kept", "changed", "removed")) {
            done(map(first).put(key, "old"));
        }
        done(first.reminders().schedule("t", "cancelled", Reminder.in(Duration.ofDays(100))));
        network.time().advance(MINUTE);
        return second.backups().backup();
    }

    @Test
    void backupOlderThanTheHorizonIsSetAsideAndAnImportBringsItsEntriesBack() throws IOException {
        BarrelP2p a = start("a");
        BackupFile backup = fill(a, start("b", a));
        network.time().advance(MINUTE);
        done(map(a).put("changed", "new"));
        done(map(a).remove("removed"));
        done(a.reminders().cancel("t", "cancelled"));
        network.time().advance(RETENTION.multipliedBy(3));
        assertThat(a.synchronization().status().tombstones()).isZero();

        restore(backup, "restored");
        BarrelP2p restored = start("restored", a);
        network.time().advance(MINUTE);
        assertThat(map(restored).snapshot()).isEqualTo(Map.of("kept", "old", "changed", "new"));
        assertThat(export(restored, null)).isEqualTo(export(a, null)).doesNotContain("removed", "cancelled");

        assertThat(restored.backups().files()).hasSize(2);
        for (BackupFile file : restored.backups().files()) {
            assertThat(file.name()).startsWith("set-aside-");
            assertThat(export(restored, file.name()).lines()).hasSize(1);
            assertThat(restored.backups().importFile(file.name(), KEEP_VERSIONS).imported())
                    .isEqualTo(1);
        }
        // The broadcast of such old values triggers a sync within a second for each hop, long before the periodic one.
        network.time().advance(Duration.ofSeconds(2));
        Map<String, String> all = Map.of("kept", "old", "changed", "new", "removed", "old");
        assertThat(nodes).allSatisfy(node -> assertThat(map(node).snapshot()).isEqualTo(all));

        restored.stop();
        restored.start();
        network.time().advance(RETENTION.multipliedBy(2));
        assertThat(nodes).allSatisfy(node -> {
            assertThat(map(node).snapshot()).isEqualTo(all);
            assertThat(node.reminders().find("t", "cancelled")).isPresent();
        });
    }

    @Test
    void importOfAnOldFileBringsNothingBack() throws IOException {
        BarrelP2p node = start("a");
        List<Occurrence> fired = new CopyOnWriteArrayList<>();
        node.reminders().handle("due", fired::add);
        done(node.reminders().schedule("due", "finished", Reminder.in(MINUTE.plusSeconds(30))));
        BackupFile backup = fill(node, node);
        String marked = write(node, ExportOptions.builder());
        String unmarked = export(node, null);
        removeAndForget(node);
        done(map(node).put("recent", "new"));
        String exportOfBackup = write(node, ExportOptions.builder().file(backup.name()));
        String counts = "0 imported, 2 unchanged, 0 superseded, 0 expired, 3 outdated, 0 refused";

        for (String lines : List.of(marked, withoutTime(marked), unmarked, exportOfBackup)) {
            assertThat(load(node, lines, KEEP_VERSIONS)).as(lines).hasToString(counts);
        }
        assertThat(node.backups().importFile(backup.name(), KEEP_VERSIONS)).hasToString(counts);
        assertThat(load(node, write(node, ExportOptions.builder()) + marked, KEEP_VERSIONS)
                        .outdated())
                .isEqualTo(3);
        String future = "{\"map\":\"m\",\"key\":\"k\",\"value\":\"v\",\"version\":\"2999-01-01T00:00:00Z/0/a@h\"}";
        assertThat(load(node, unmarked + future, KEEP_VERSIONS).outdated()).isEqualTo(3);

        network.time().advance(MINUTE);
        assertThat(map(node).snapshot()).containsOnlyKeys("kept", "changed", "recent");
        assertThat(node.reminders().find("t", "cancelled")).isEmpty();
        assertThat(fired).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"INCLUDE_OUTDATED", "OVERWRITE"})
    void outdatedLinesAreImportedOnRequest(ImportMode mode) throws IOException {
        BarrelP2p node = start("a");
        BarrelP2p other = start("b", node);
        fill(node, node);
        String lines = write(node, ExportOptions.builder());
        removeAndForget(node);

        assertThat(load(node, lines, mode).outdated()).isZero();

        network.time().advance(MINUTE);
        assertThat(map(other).get("removed")).contains("old");
        assertThat(other.reminders().find("t", "cancelled")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"export", "backup", "newest line", "newest line between marks"})
    void oldLinesOfARecentFileAreImported(String timeFrom) throws IOException {
        BarrelP2p source = start("source");
        fill(source, source);
        BarrelP2p target = start("target");
        removeAndForget(target);
        assertThat(target.synchronization().status().horizon()).isPresent();
        if (timeFrom.startsWith("newest line")) {
            done(map(source).put("changed", "new"));
        }

        ImportResult result = switch (timeFrom) {
            case "export" -> load(target, write(source, ExportOptions.builder()), KEEP_VERSIONS);
            case "newest line" -> load(target, export(source, null), KEEP_VERSIONS);
            case "backup" -> {
                Files.copy(source.backups().backup().path(), base.resolve("target/store/copy.db"));
                yield target.backups().importFile("copy.db", KEEP_VERSIONS);
            }
            default -> load(target, withoutTime(write(source, ExportOptions.builder())), KEEP_VERSIONS);
        };

        assertThat(result.imported()).isEqualTo(4);
    }

    @Test
    void newFilesOfANodeThatHasNotCaughtUpCountAsOld() throws IOException {
        BarrelP2p node = start("a");
        BackupFile backup = fill(node, node);
        removeAndForget(node);
        restore(backup, "stale");
        BarrelP2p stale = start("stale", List.of("10.0.0.99:9100"));
        done(map(stale).put("recent", "new"));
        Files.copy(stale.backups().backup().path(), base.resolve("a/store/copy.db"));

        assertThat(load(node, write(stale, ExportOptions.builder()), KEEP_VERSIONS)
                        .outdated())
                .isEqualTo(2);
        assertThat(node.backups().importFile("copy.db", KEEP_VERSIONS).outdated())
                .isEqualTo(2);
        assertThat(map(node).snapshot()).containsOnlyKeys("kept", "changed", "recent");
    }

    @Test
    void backupOfALoneNodeAfterALongDowntimeCountsAsRecent() throws IOException {
        BarrelP2p lone = start("lone");
        fill(lone, lone);
        lone.stop();
        BarrelP2p target = start("target");
        removeAndForget(target);
        Files.copy(start("lone").backups().backup().path(), base.resolve("target/store/copy.db"));

        assertThat(target.backups().importFile("copy.db", KEEP_VERSIONS).imported())
                .isEqualTo(4);
    }

    @Test
    void oldBackupRestoresAClusterThatHasLostEverything() throws IOException {
        BarrelP2p lost = start("lost");
        BackupFile backup = fill(lost, lost);
        String lines = export(lost, null);
        lost.stop();
        network.time().advance(Duration.ofDays(30));

        BarrelP2p empty = start("empty");
        done(map(empty).remove("another"));
        network.time().advance(RETENTION.multipliedBy(3));
        assertThat(empty.synchronization().status().horizon()).isPresent();
        restore(backup, "restored");
        BarrelP2p restored = start("restored", empty);
        network.time().advance(MINUTE);
        assertThat(export(empty, null)).hasLineCount(4).isEqualTo(lines);
        assertThat(export(start("joiner", restored), null)).isEqualTo(lines);
        assertThat(restored.backups().files()).isEmpty();
    }

    @Test
    void nodeOfATestClusterWritesABackupAndImportsIt() {
        try (InMemoryCluster cluster = TestCluster.inMemory(1)) {
            BarrelP2p node = cluster.node(0).p2p();
            map(node).put("k", "v").toCompletableFuture().join();
            BackupFile backup = node.backups().backup();
            map(node).clear().toCompletableFuture().join();
            assertThat(node.backups()
                            .importFile(backup.name(), ImportMode.OVERWRITE)
                            .imported())
                    .isEqualTo(1);
            assertThat(map(node).get("k")).contains("v");
        }
    }

    @Test
    @Tag("extended")
    void importStopsAtTheLimitInBytesButForRemovals() throws IOException {
        MemoryConfig little = MemoryConfig.builder().dataPercent(5).build();
        try (InMemoryCluster cluster = TestCluster.builder(1)
                .configure((config, index) -> config.with(little))
                .inMemory()) {
            BarrelP2p node = cluster.node(0).p2p();
            ReplicatedMap<String, byte[]> ballast = node.maps().map("ballast", MapFormat.TEXT, MapFormat.BYTES);
            long max = node.synchronization().status().maxBytes();
            for (int i = 0; node.synchronization().status().bytes() < max - 100_000; i++) {
                ballast.put("k" + i, new byte[50_000]).toCompletableFuture().join();
            }
            StringBuilder lines = new StringBuilder();
            String large = "x".repeat(30_000);
            for (int i = 0; i < 5; i++) {
                lines.append("{\"map\":\"m\",\"key\":\"%d\",\"value\":\"%s\"}%n".formatted(i, large));
            }
            lines.append("{\"topic\":\"t\",\"name\":\"r\",\"at\":\"2099-01-01T00:00:00Z\",\"payload\":\"%s\"}%n"
                    .formatted(large + "x".repeat(2_000)));
            lines.append("{\"map\":\"m\",\"key\":\"other\",\"removed\":true}");

            ImportResult result = load(node, lines.toString(), ImportMode.OVERWRITE);
            assertThat(result.refusals())
                    .extracting(line -> line.line())
                    .contains(5L, 6L)
                    .doesNotContain(1L, 7L);
            assertThat(result.refusals())
                    .allSatisfy(line -> assertThat(line.reason()).contains("data-percent"));
            assertThat(node.synchronization().status().bytes()).isLessThan(max + 1_000);
        }
    }

    @Test
    void nodeThatGaveUpOnItsSeedNodesRefusesABackupOrCallsItPartial() throws IOException {
        BarrelP2p node = start("a", List.of("10.0.0.2:9100"));
        for (int second = 0; second < 120; second++) {
            assertThatThrownBy(node.backups()::backup).hasMessageContainingAll("seed nodes", "force");
            network.time().advance(Duration.ofSeconds(1));
        }
        assertThatThrownBy(() -> export(node, null)).hasMessageContaining("seed nodes");
        assertThat(node.backups().forceBackup().name()).contains("partial");
        done(map(node).put("k", "v"));
        assertThat(node.backups().backup().name()).contains("partial");
        assertThat(export(node, null)).hasLineCount(1);
    }

    @Test
    void backupOfAnIsolatedNodeIsPartial() {
        BarrelP2p node = start("isolated", start("first"));
        done(map(node).put("k", "v"));
        assertThat(node.backups().backup().name()).doesNotContain("partial");

        network.loss(1);
        network.time().advance(MINUTE);

        assertThat(node.backups().backup().name()).contains("partial");
    }

    @Test
    void loneNodeAndLastNodeWriteBackups() {
        BarrelP2p first = start("first", List.of("10.0.0.1:9100"));
        assertThat(first.backups().backup().name()).doesNotContain("partial");
        BarrelP2p last = start("last", first);
        first.stop();
        network.time().advance(MINUTE);
        assertThat(last.backups().backup().name()).doesNotContain("partial");
    }
}
