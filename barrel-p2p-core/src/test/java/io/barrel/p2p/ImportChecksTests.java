package io.barrel.p2p;

import static io.barrel.p2p.backup.ImportMode.KEEP_VERSIONS;
import static io.barrel.p2p.backup.ImportMode.OVERWRITE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.backup.RefusedLine;
import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an import checks: that a file is whole, that it is an export at all, and each of its lines. */
class ImportChecksTests extends BackupsTest {

    private static final String BEGIN = "{\"barrel-p2p-export\":\"begin\",\"format\":1}\n";
    private static final String ENTRY = "{\"map\":\"m\",\"key\":\"k\",\"value\":\"v\"}\n";
    private static final String LINES = """
            {"map":"m","key":"barrel-p2p-export","value":"\\u00e4\\ud83d\\ude00","version":"2020-01-01T00:00:00Z/0/a@h"}
            {"map":"m","key":"k","value":"{\\"barrel-p2p-export\\":\\"end\\"}","version":"2020-01-01T00:00:00Z/0/a@h"}
            {"topic":"t","name":"n","at":"2099-01-01T00:00:00Z","missed":"once","attempts":10,\
            "version":"2020-01-01T00:00:00Z/0/0/a@h"}
            """;
    private static final String WHOLE = BEGIN + LINES + end(3);

    private BarrelP2p node;

    @BeforeEach
    void startNode() {
        node = ready(start("a"));
    }

    private static String end(int total) {
        return "{\"total\":" + total + ",\"barrel-p2p-export\":\"end\"}\n";
    }

    private String withoutTime(ExportOptions.Builder options) throws IOException {
        return export(node, options).replaceFirst("\"snapshotAt\":\"20[^\"]+\",", "");
    }

    private ImportResult load(byte[] file) throws IOException {
        return node.backups().importLines(new ByteArrayInputStream(file), OVERWRITE);
    }

    /** Imports a file of which nothing must be written, and returns the first reason. */
    private String refusal(byte[] file) throws IOException {
        String reason;
        try {
            reason = load(file).refusals().get(0).reason();
        } catch (BackupException e) {
            reason = String.valueOf(e.getMessage());
        }
        assertThat(export(node)).isEmpty();
        return reason;
    }

    private String refusal(String file) throws IOException {
        return refusal(file.getBytes(UTF_8));
    }

    @Test
    void exportIsAsciiAndHasMarksByDefault() throws IOException {
        assertThat(withoutTime(ExportOptions.builder())).isEqualTo(BEGIN + end(0));
        assertThat(importLines(node, BEGIN + end(0), KEEP_VERSIONS).refused()).isZero();

        importLines(node, WHOLE, KEEP_VERSIONS);
        assertThat(map(node).get("barrel-p2p-export")).contains("\u00e4\ud83d\ude00");
        assertThat(export(node)).isEqualTo(LINES);
        assertThat(withoutTime(ExportOptions.builder())).isEqualTo(WHOLE);
        String backup = node.backups().backup().name();
        assertThat(withoutTime(ExportOptions.builder().file(backup))).isEqualTo(WHOLE);
    }

    @Test
    @Tag("long")
    void fileThatIsCutAtAnyByteWritesNothing() throws IOException {
        for (int length = 1; length < WHOLE.strip().length(); length++) {
            assertThat(refusal(WHOLE.substring(0, length))).contains("Nothing was imported", "cut short");
        }
    }

    @Test
    void largeCutFileWritesNothingByNameOrFromAStreamThatBreaks() throws IOException {
        byte[] cut = (BEGIN + ENTRY.repeat(5_000)).getBytes(UTF_8);
        assertThat(refusal(cut)).contains("line 5001");
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        assertThatIOException()
                .isThrownBy(() -> node.backups()
                        .importLines(new SequenceInputStream(new ByteArrayInputStream(cut), closed), OVERWRITE));
        Path file = Files.write(base.resolve("a/store/cut.jsonl"), cut);
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> node.backups().importFile("cut.jsonl", OVERWRITE));
        assertThat(export(node)).isEmpty();
        assertThat(file.getParent()).isDirectoryNotContaining("glob:**.tmp");

        Files.writeString(file, WHOLE);
        assertThat(node.backups().importFile("cut.jsonl", OVERWRITE).imported()).isEqualTo(3);
    }

    @Test
    void linesMustMatchTheirMarks() throws IOException {
        assertThat(refusal(BEGIN + ENTRY + end(3))).contains("counts 3 entries", "has 1", "grep -v");
        assertThat(refusal(BEGIN + LINES + ENTRY + end(3))).contains("has 4", "grep -v");
        assertThat(refusal(WHOLE + ENTRY)).contains("line 6 is outside", "grep -v");
        assertThat(refusal("HTTP/1.1 200\r\n\r\n" + BEGIN + ENTRY)).contains("line 1 is outside");
        assertThat(refusal(ENTRY + BEGIN + ENTRY)).contains("line 1 is outside");
        assertThat(refusal(WHOLE + BEGIN + ENTRY)).contains("cut short");
        assertThat(refusal(BEGIN + ENTRY + WHOLE)).contains("cut short");
        assertThat(refusal(WHOLE.replace("\"format\":1", "\"format\":2"))).contains("format 2", "release that wrote");
        assertThat(importLines(node, ENTRY + end(3), OVERWRITE).refusals())
                .singleElement()
                .asString()
                .contains("line 2", "may be incomplete");
    }

    @Test
    void wholeFileIsImportedAsPeopleSaveIt() throws IOException {
        for (byte[] file : List.of(
                WHOLE.strip().getBytes(UTF_8),
                ("\ufeff\n" + WHOLE.replace("\n", " \r\n\r\n")).getBytes(UTF_8),
                WHOLE.lines().sorted().collect(Collectors.joining("\n")).getBytes(UTF_8),
                ("{ \"format\": 1, \"barrel-p2p-export\" : \"begin\" }\n" + LINES + end(3)).getBytes(UTF_8),
                (BEGIN + ENTRY + end(1) + "\ufeff" + BEGIN + ENTRY + ENTRY + end(2)).getBytes(UTF_8))) {
            assertThat(load(file))
                    .hasToString("3 imported, 0 unchanged, 0 superseded, 0 expired, 0 outdated, 0 refused");
        }
    }

    @Test
    void fileInUtf16IsRefusedWithTheFix() throws IOException {
        for (String text : List.of(WHOLE, LINES, "\ufeff" + WHOLE, "\ufeff\r\n" + LINES)) {
            assertThat(refusal(text.getBytes(UTF_16LE))).contains("as UTF-8");
            assertThat(refusal(text.getBytes(UTF_16BE))).contains("as UTF-8");
        }
    }

    @Test
    void lineInAnotherEncodingIsRefusedAndTheOthersAreImported() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(ENTRY.replace("\"k\"", "\"first\"").getBytes(UTF_8));
        file.writeBytes(ENTRY.replace("\"v\"", "\"\u00e4\"").getBytes(ISO_8859_1));
        file.writeBytes(ENTRY.getBytes(UTF_16BE));
        file.writeBytes(ENTRY.replace("\"k\"", "\"last\"").getBytes(UTF_8));

        assertThat(load(file.toByteArray()).refusals())
                .allSatisfy(refusal -> assertThat(refusal.reason()).contains("save the file as UTF-8"))
                .extracting(RefusedLine::line)
                .containsExactly(2L, 3L);
        assertThat(map(node).snapshot()).containsOnlyKeys("first", "last");
    }

    @Test
    void otherContentIsRefusedWithCauseAndFix() throws IOException {
        assertThat(refusal("")).contains("is empty");
        assertThat(refusal("\ufeff\r\n")).contains("is empty");
        for (String lines : List.of(LINES, WHOLE, ENTRY.repeat(15_000), BEGIN + ENTRY.repeat(15_000))) {
            assertThat(refusal(lines.replace("\n", ""))).contains("line ends", "--data-binary");
            assertThat(refusal(lines.lines().collect(Collectors.joining(",", "[", "]"))))
                    .contains("jq -c '.[]'");
        }
        assertThat(refusal(WHOLE.replace("{\"", "{\n  \""))).contains("indented", "jq -c");
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(WHOLE.getBytes(UTF_8));
        }
        assertThat(refusal(compressed.toByteArray())).contains("gzip", "decompress");
        assertThat(load(Files.readAllBytes(node.backups().backup().path())).refusals())
                .singleElement()
                .asString()
                .contains("by file name");
        for (String value : List.of("1", "1.5", "true", "{\"a\":1}", "[]")) {
            assertThat(refusal(ENTRY.replace("\"v\"", value))).contains("\"value\"", "a string");
        }
        Files.createFile(base.resolve("a/store/empty.db"));
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> node.backups().importFile("empty.db", OVERWRITE));
    }

    @Test
    void newValueGetsTheTimeToLiveOfItsMapAndARestoredOneKeepsItsOwn() throws IOException {
        openWith(Duration.ofHours(1));
        Instant before = Instant.now();
        importLines(node, ENTRY, OVERWRITE);
        assertThat(Instant.ofEpochMilli(JsonLine.parse(export(node).strip()).time("expiresAt")))
                .isBetween(before.plusSeconds(3_599), Instant.now().plusSeconds(3_601));

        openWith(Duration.ofHours(2));
        assertThat(importLines(node, LINES + ENTRY, OVERWRITE).refusals())
                .singleElement()
                .asString()
                .contains("line 4", "add \"expiresAt\"");
        assertThat(export(node)).doesNotContain("expiresAt");
    }

    private void openWith(Duration timeToLive) {
        node.maps()
                .map(
                        "m",
                        MapFormat.TEXT,
                        MapFormat.TEXT,
                        MapOptions.builder().timeToLive(timeToLive).build());
    }

    @Test
    void reminderIsCheckedAsScheduleChecksItButAnExportedOneMayBeOfAnUnknownKind() throws IOException {
        node.reminders().recurrences("noon", text -> {
            throw new IllegalStateException("no such zone");
        });
        String lines = """
                {HEAD,"recurrence":"daily"}
                {HEAD,"recurrence":"tides:Kiel"}
                {HEAD,"recurrence":"noon:Mars"}
                {"topic":"t","name":"n","at":"2206-01-01T00:00:00Z"}
                {HEAD,"recurrence":"daily",OLD}
                {HEAD,"recurrence":"noon:Mars",OLD}
                {HEAD,"recurrence":"every:PT1H"}
                {HEAD,"recurrence":"tides:Kiel",OLD}
                """.replace("HEAD", "\"topic\":\"t\",\"name\":\"n\",\"at\":\"2099-01-01T00:00:00Z\"")
                .replace("OLD", "\"version\":\"2020-01-01T00:00:00Z/0/0/a@h\"");
        ImportResult result = importLines(node, lines, OVERWRITE);
        assertThat(result.refusals()).extracting(RefusedLine::line).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(result.refusals().get(0).reason()).contains("\"recurrence\"", "[every, noon]");
        assertThat(result.imported()).isEqualTo(2);
    }

    @Test
    void fullMapTakesNoNewKeyButARestoredOne() throws IOException {
        node.maps()
                .map(
                        "m",
                        MapFormat.TEXT,
                        MapFormat.TEXT,
                        MapOptions.builder().maxEntries(1).build());
        String lines = ENTRY + ENTRY.replace("\"k\"", "\"new\"") + ENTRY + LINES;
        assertThat(importLines(node, lines, OVERWRITE).refusals())
                .singleElement()
                .asString()
                .contains("line 2", "max-entries");
        assertThat(map(node).snapshot()).containsOnlyKeys("k", "barrel-p2p-export");
    }

    @Test
    void storeWithoutItsLogIsImportedOnlyIfItsNameSaysSo() throws IOException {
        done(map(node).put("k", "v"));
        Path store = base.resolve("a/store");
        Files.copy(store.resolve("coordination.db"), store.resolve("old.db"));
        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> node.backups().importFile("old.db", OVERWRITE))
                .withMessageContainingAll("old.db-wal", "damaged-old.db");

        Files.copy(store.resolve("old.db"), store.resolve("damaged-old.db"));
        assertThat(node.backups().importFile("damaged-old.db", OVERWRITE).imported())
                .isZero();
        Files.copy(store.resolve("coordination.db-wal"), store.resolve("old.db-wal"));
        assertThat(node.backups().importFile("old.db", OVERWRITE).imported()).isOne();
    }
}
