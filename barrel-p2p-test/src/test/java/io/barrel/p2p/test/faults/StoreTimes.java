package io.barrel.p2p.test.faults;

import io.barrel.testsupport.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what the entries of a map cost on disk, in memory and at the start, and how many writes a disk stores. Not
 * part of the build, because other work on the machine is part of the figures (benchmarks/evidence/store.md).
 */
class StoreTimes {

    private static final int ROUNDS = 5;

    /** What a node prints in a JVM of its own. */
    private static List<Long> measure(Path directory, String what, int count) {
        String measured = Command.java("-Xmx1g", "-XX:+UseSerialGC", "-Dlogback.configurationFile=logback-quiet.xml")
                .args(StoreMain.class.getName(), directory.toString(), what, Integer.toString(count))
                .succeed()
                .lines()
                .filter(line -> line.startsWith(StoreMain.MEASURED))
                .findFirst()
                .orElseThrow();
        return Arrays.stream(measured.substring(StoreMain.MEASURED.length()).split(" ", -1))
                .map(Long::valueOf)
                .toList();
    }

    @Test
    void entriesOnDiskInMemoryAndAtTheStart(@TempDir Path base) throws IOException {
        List<String> rows = new ArrayList<>();
        long empty = 0;
        for (int entries : List.of(1, 1_000, 10_000, 100_000)) {
            Path directory = base.resolve("of-" + entries);
            measure(directory, "fill", entries);
            long bytes = Files.size(directory.resolve("store").resolve("coordination.db"));
            List<List<Long>> starts = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                starts.add(measure(directory, "start", entries));
            }
            long heap = median(starts, 3);
            empty = entries == 1 ? heap : empty;
            rows.add(String.format(
                    Locale.ROOT,
                    "| %,d | %,d | %,d | %,d | %,d | %,d |",
                    entries,
                    bytes,
                    (heap - empty) / entries,
                    median(starts, 0),
                    median(starts, 1),
                    median(starts, 2)));
        }
        keep(
                "entries.md",
                "| Entries | Bytes on disk | Bytes of heap each | Started, ms | All read, ms | Processor time, ms |",
                rows);
    }

    @Test
    void writersAndTheirDisk(@TempDir Path base) throws IOException {
        List<String> rows = new ArrayList<>();
        for (int writers : List.of(1, 64)) {
            List<Long> rates = measure(base.resolve("by-" + writers), "race", writers);
            rows.add(String.format(
                    Locale.ROOT, "| %d | %,d | %,d | %,d |", writers, rates.get(0), rates.get(1), rates.get(2)));
        }
        keep("writers.md", "| Writers | Stored each second | Transactions | Blocks the disk can force |", rows);
    }

    private static long median(List<List<Long>> rounds, int column) {
        return rounds.stream().map(round -> round.get(column)).sorted().toList().get(rounds.size() / 2);
    }

    private static void keep(String file, String head, List<String> rows) throws IOException {
        String table = head + "\n" + "|---".repeat(head.split("\\|", -1).length - 2) + "|\n" + String.join("\n", rows);
        Files.createDirectories(Convergence.DIRECTORY);
        Files.writeString(Convergence.DIRECTORY.resolve(file), table);
        System.out.println(table);
    }
}
