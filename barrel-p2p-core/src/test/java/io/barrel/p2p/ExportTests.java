package io.barrel.p2p;

import static io.barrel.p2p.backup.ImportMode.KEEP_VERSIONS;
import static io.barrel.p2p.backup.ImportMode.OVERWRITE;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.backup.RefusedLine;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maps and reminders as JSON Lines, out of real nodes and into them. */
@Tag("long")
@Tag("extended")
class ExportTests extends BackupsTest {

    private static final Reminder LATER = Reminder.in(Duration.ofDays(1));

    private static ReminderStatus reminder(BarrelP2p node, String name) {
        return node.reminders().find("t", name).orElseThrow();
    }

    @Test
    void anotherClusterGetsEverythingWithItsVersions() throws IOException {
        BarrelP2p from = ready(start("from"));
        done(map(from).put("text", "Gr\u00fc\u00dfe\n\"a\""));
        done(map(from).put("brief", "", Duration.ofHours(1)));
        done(map(from).putEphemeral("here", "x"));
        byte[] binary = new byte[64_000];
        done(from.maps().map("b", MapFormat.BYTES, MapFormat.BYTES).put(new byte[] {-1}, binary));
        done(from.reminders().schedule("t", "once", LATER.payload(new byte[] {0, -1})));
        Reminder hourly = Reminder.every(Duration.ofDays(3_000)).attempts(3).missed(Missed.SKIP);
        done(from.reminders().schedule("t", "again", hourly.notLaterThan(Duration.ofHours(6))));
        from.schedules().schedule("job", Recurrence.every(Duration.ofDays(1)), occurrence -> {});
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> from.backups()
                                .export(ExportOptions.DEFAULT, OutputStream.nullOutputStream())
                                .skipped()
                        == 2);
        String lines = export(from);
        assertThat(lines.lines()).hasSize(5);
        assertThat(lines)
                .contains("\"value\":\"Gr\\u00fc\\u00dfe\\n\\\"a\\\"\"", "\"keyBase64\":\"/w==\"", "\"expiresAt\"")
                .contains("\"notLaterThan\":\"PT6H\",\"missed\":\"skip\",\"attempts\":3");

        LocalNode first = start("first");
        BarrelP2p second = ready(start("second", to(first)));
        assertThat(importLines(ready(first), lines, KEEP_VERSIONS).imported()).isEqualTo(5);
        assertThat(first.p2p.store().entries()).isEqualTo(5);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(export(second)).isEqualTo(lines));
        assertThat(map(second).snapshot()).isEqualTo(Map.of("text", "Gr\u00fc\u00dfe\n\"a\"", "brief", ""));
        assertThat(reminder(second, "again").next())
                .isEqualTo(reminder(from, "again").next());
        assertThat(reminder(second, "once").payload())
                .isEqualTo(reminder(from, "once").payload());
        assertThat(importLines(second, lines, KEEP_VERSIONS).unchanged()).isEqualTo(5);
    }

    @Test
    void laterWritesAndRemovalsWinUnlessTheImportOverwrites() throws IOException {
        BarrelP2p node = ready(start("a"));
        for (String key : List.of("same", "written", "removed")) {
            done(map(node).put(key, "old"));
        }
        done(node.maps().map("cleared", MapFormat.TEXT, MapFormat.TEXT).put("k", "old"));
        done(node.reminders().schedule("t", "cancelled", LATER));
        String lines = export(node);
        done(map(node).put("written", "new"));
        done(map(node).remove("removed"));
        done(node.maps().map("cleared", MapFormat.TEXT, MapFormat.TEXT).clear());
        done(node.reminders().cancel("t", "cancelled"));
        assertThat(export(node).lines()).hasSize(2);
        String withRemovals =
                export(node, ExportOptions.builder().removals(true).marks(false));

        assertThat(importLines(node, lines, KEEP_VERSIONS))
                .hasToString("0 imported, 1 unchanged, 4 superseded, 0 expired, 0 outdated, 0 refused");
        assertThat(map(node).snapshot()).isEqualTo(Map.of("same", "old", "written", "new"));

        BarrelP2p other = ready(start("b"));
        importLines(other, lines, KEEP_VERSIONS);
        assertThat(importLines(other, withRemovals, KEEP_VERSIONS).imported()).isEqualTo(4);
        assertThat(export(other)).isEqualTo(export(node));

        assertThat(importLines(node, lines, OVERWRITE).imported()).isEqualTo(5);
        assertThat(map(node).snapshot()).isEqualTo(Map.of("same", "old", "written", "old", "removed", "old"));
        assertThat(reminder(node, "cancelled").next()).isPresent();
        assertThat(importLines(node, withRemovals, KEEP_VERSIONS).imported()).isZero();
        assertThat(export(node).lines()).hasSize(5);
    }

    @Test
    void runningReminderIsRetriedAndFailedOneStaysFailed() throws IOException {
        BarrelP2p from = ready(start("from"));
        CountDownLatch end = new CountDownLatch(1);
        from.reminders().handle("t", occurrence -> {
            if (occurrence.job().equals("failed")) {
                throw new IllegalStateException("no stock");
            }
            end.await();
        });
        done(from.reminders().schedule("t", "failed", Reminder.in(Duration.ZERO).attempts(1)));
        done(from.reminders().schedule("t", "running", Reminder.every(Duration.ofSeconds(1))));
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> reminder(from, "failed").isFailed()
                        && reminder(from, "running").runningOn().isPresent());
        String lines = export(from);
        assertThat(importLines(from, lines, KEEP_VERSIONS).unchanged()).isEqualTo(2);
        end.countDown();

        BarrelP2p to = ready(start("to"));
        assertThat(importLines(to, lines, KEEP_VERSIONS).imported()).isEqualTo(2);
        assertThat(reminder(to, "failed").lastRun().orElseThrow().error())
                .get()
                .asString()
                .contains("no stock");
        CompletableFuture<Integer> firstAttempt = new CompletableFuture<>();
        CountDownLatch runs = new CountDownLatch(2);
        to.reminders().handle("t", occurrence -> {
            firstAttempt.complete(occurrence.attempt());
            runs.countDown();
        });
        await().atMost(AWAIT_TIMEOUT).until(() -> runs.getCount() == 0);
        assertThat(firstAttempt).isCompletedWithValue(2);
        assertThat(reminder(to, "failed").isFailed()).isTrue();
        assertThat(done(to.reminders().fireNow("t", "failed"))).isTrue();
    }

    @Test
    void eachRefusedLineIsNamedAndTheOthersAreImported() throws IOException {
        BarrelP2p node = ready(start("a"));
        String lines =
                """
                {"map":"m","key":"good","value":"1",OLD}

                {"map":"m","key":"good","value":"edited",OLD}
                {"map":"m","key":"k","value":"1"}
                {"map":"m","key":"k","vaule":"1",OLD}
                {"map":"m","key":"k","value":1,OLD}
                {"map":"m","key":"","value":"1",OLD}
                {"map":"m","key":"k","valueBase64":"?",OLD}
                {"map":"m","key":"k","value":"1","version":"2999-01-01T00:00:00Z/0/a@h"}
                {"map":"m","key":"k","value":"1","version":"7"}
                {"map":"m","key":"k","value":"1","expiresAt":"2001-01-01T00:00:00Z",OLD}
                {"topic":"barrel_p2p:jobs","name":"n","at":"2099-01-01T00:00:00Z"}
                {"topic":"t","name":"n"}
                {"topic":"t","name":"n","at":"2099-01-01T00:00:00Z","recurrence":"every:often"}
                {"topic":"t","name":"n","at":"2099-01-01T00:00:00Z","attempts":0}
                {"key":"k"}
                {"map":"m","key":"k","value":"LARGE",OLD}
                {"map":"m","key":"last","value":"2",OLD}""".replace("OLD", "\"version\":\"2020-01-01T00:00:00Z/0/a@h\"").replace("LARGE", "x".repeat(64_001));
        ImportResult result = importLines(node, lines, KEEP_VERSIONS);
        assertThat(result).hasToString("2 imported, 0 unchanged, 0 superseded, 1 expired, 0 outdated, 14 refused");
        assertThat(result.refusals())
                .extracting(RefusedLine::toString)
                .zipSatisfy(
                        List.of(
                                "3: It differs from the entry that has the same version",
                                "4: It has no \"version\"",
                                "5: An entry of a map has no field \"vaule\"",
                                "6: \"value\" must be a string",
                                "7: \"key\" must have 1 to 400 bytes",
                                "8: \"valueBase64\" is not Base64",
                                "9: Its version is ahead",
                                "10: \"version\" must be as the export wrote it",
                                "12: A topic must not begin with",
                                "13: \"at\" is missing",
                                "14: Not an interval",
                                "15: attempts must be from 1",
                                "16: It has neither",
                                "17: \"value\" must have 0 to 64000 bytes"),
                        (refusal, start) -> assertThat(refusal).startsWith("line " + start));
        assertThat(map(node).snapshot()).isEqualTo(Map.of("good", "1", "last", "2"));

        ImportResult many = importLines(node, "x\n".repeat(1_500), OVERWRITE);
        assertThat(many.refused()).isEqualTo(1_500);
        assertThat(many.refusals()).hasSize(ImportResult.MAX_REFUSALS);

        assertThat(importLines(node, "SQLite format 3\0", OVERWRITE).refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.reason()).startsWith("This is a backup, not an export"));
    }

    @Test
    void backupOfANodeThatHasLeftItsClusterIsPartial() {
        start(2, builder -> builder);
        BarrelP2p node = nodes.get(0).p2p;
        done(map(node).put("old", "1"));
        await().until(() -> node.synchronization().status().isSynchronized());
        assertThat(node.backups().backup().name()).doesNotContain("partial");

        done(node.membership().leave());

        assertThat(node.backups().backup().name()).endsWith("-partial.db");
    }

    @Test
    void nodeThatIsNotSynchronizedGivesOnlyAForcedBackup() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            BarrelP2p node =
                    start("a", builder -> builder.contactNodes(List.of("127.0.0.1:" + silent.getLocalPort()))).p2p;
            assertThatExceptionOfType(BackupException.class)
                    .isThrownBy(() -> importLines(node, "{\"map\":\"m\",\"key\":\"k\",\"value\":\"1\"}", OVERWRITE))
                    .satisfies(e -> assertThat(e.reason()).isEqualTo(BackupException.Reason.NOT_SYNCHRONIZED));
            assertThatExceptionOfType(BackupException.class).isThrownBy(() -> export(node));
            assertThat(node.maps().maps()).isEmpty();

            done(map(node).put("only", "here"));
            assertThatExceptionOfType(BackupException.class)
                    .isThrownBy(node.backups()::backup)
                    .withMessageContainingAll("not synchronized", "force");
            assertThat(node.backups().files()).isEmpty();
            String rescued = node.backups().forceBackup().name();
            assertThat(rescued).endsWith("-partial.db");
            assertThat(export(node, ExportOptions.builder().file(rescued))).contains("only", "here");
        }
    }
}
