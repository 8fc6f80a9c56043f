package io.barrel.p2p;

import static io.barrel.p2p.backup.ImportMode.KEEP_VERSIONS;
import static io.barrel.testsupport.FileModes.assertMode;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.BackupException.Reason;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.testsupport.HostFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Backups of real nodes, and the files beside their stores. */
class BackupTests extends BackupsTest {

    private void restore(BackupFile backup, String node) throws IOException {
        Files.copy(
                backup.path(),
                Files.createDirectories(base.resolve(node).resolve("store")).resolve("coordination.db"));
    }

    private static void assertRefused(Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(call)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void backupUnderWritesHasAllThatWasAcknowledgedBefore() throws IOException {
        BarrelP2p node = ready(start("a"));
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean writing = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (writing.get()) {
                done(map(node).put("k" + acknowledged.get(), "v"));
                acknowledged.incrementAndGet();
            }
        });
        await().atMost(AWAIT_TIMEOUT).until(() -> acknowledged.get() > 20);
        int before = acknowledged.get();
        BackupFile backup = node.backups().backup();
        writing.set(false);
        done(writer);

        assertMode(backup.path(), "rw-------");
        restore(backup, "b");
        Map<String, String> restored = map(ready(start("b"))).snapshot();
        assertThat(restored).hasSizeGreaterThanOrEqualTo(before);
        assertThat(restored.keySet())
                .isEqualTo(IntStream.range(0, restored.size())
                        .mapToObj(i -> "k" + i)
                        .collect(Collectors.toSet()));
    }

    @Test
    void damagedFileIsSalvagedOnlyIfItsNameSaysSo() throws IOException {
        BarrelP2p node = ready(start("a"));
        String lines = IntStream.range(0, 300)
                .mapToObj(i -> "{\"map\":\"m\",\"key\":\"" + i + "\",\"value\":\"" + "x".repeat(200) + "\"}\n")
                .collect(Collectors.joining());
        importLines(node, lines, ImportMode.OVERWRITE);
        BackupFile backup = node.backups().backup();
        try (RandomAccessFile file = new RandomAccessFile(backup.path().toFile(), "rw")) {
            file.seek(file.length() / 2);
            file.write(new byte[3_000]);
        }
        done(map(node).clear());
        assertRefused(Reason.UNREADABLE_FILE, () -> node.backups().importFile(backup.name(), ImportMode.OVERWRITE));
        assertThat(map(node).size()).isZero();
        ByteArrayOutputStream failed = new ByteArrayOutputStream();
        ExportOptions marked =
                ExportOptions.builder().file(backup.name()).marks(true).build();
        assertRefused(Reason.UNREADABLE_FILE, () -> node.backups().export(marked, failed));
        assertThat(failed.toString(StandardCharsets.UTF_8)).contains("begin").doesNotContain("total");

        Files.move(backup.path(), backup.path().resolveSibling("damaged-1.db"));
        assertThat(export(node, ExportOptions.builder().file("damaged-1.db").marks(false))
                        .lines())
                .doesNotHaveDuplicates()
                .hasSizeBetween(270, 299);
    }

    @Test
    void filesAreBoundedAndNamesAllowNoPathTraversal() throws IOException {
        BarrelP2p node = ready(start("a"));
        Backups backups = node.backups();
        for (int i = 0; i < Backups.MAX_FILES; i++) {
            backups.backup();
        }
        assertRefused(Reason.TOO_MANY_FILES, backups::backup);
        Path first = backups.files().get(0).path();
        Path outside = Files.move(first, base.resolve("outside.db"));
        assertThat(backups.backup().path()).exists();

        if (HostFeature.SYMBOLIC_LINKS.isPresent()) {
            Files.createSymbolicLink(first.resolveSibling("link.db"), outside);
        }
        for (String name : List.of("coordination.db", "../../outside.db", outside.toString(), "link.db", "", "\0")) {
            assertRefused(Reason.UNKNOWN_FILE, () -> backups.delete(name));
            assertRefused(Reason.UNKNOWN_FILE, () -> backups.importFile(name, KEEP_VERSIONS));
            assertRefused(
                    Reason.UNKNOWN_FILE,
                    () -> export(node, ExportOptions.builder().file(name)));
        }
        backups.files().forEach(file -> backups.delete(file.name()));
        assertThat(backups.files()).isEmpty();
        assertThat(outside).exists();
    }
}
