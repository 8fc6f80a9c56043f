package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures what two small-heap nodes hold each minute under mixed load while a third is killed repeatedly. */
public final class MixedLoad {

    private static final String HEADER = "| Minute | Caller: heap, MiB | Descriptors | Direct memory, MB | Threads "
            + "| Called: heap, MiB | Descriptors | Direct memory, MB | Threads |\n"
            + "|---|---|---|---|---|---|---|---|---|\n";

    private MixedLoad() {}

    /** Runs for as many minutes as the system property {@code load.minutes} says, and fails if a column trends up. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String table = run(Integer.getInteger("load.minutes", 30), Duration.ofMinutes(1));
        System.out.println(table);
        requireNoTrend(table);
    }

    static void requireNoTrend(String table) {
        if (table.contains("| " + Trend.UPWARD.cell() + " |")) {
            throw new IllegalStateException("A node holds more and more: see the row 'Upward trend'");
        }
    }

    /** Runs all processes, and writes the table beside that of the load suite, each minute as far as it is known. */
    static String run(int minutes, Duration minute) throws IOException, InterruptedException {
        List<Process> processes = new ArrayList<>();
        try (WorkDirectory work = WorkDirectory.create()) {
            try {
                return Files.readString(run(minutes, minute, work.path(), processes));
            } finally {
                for (Process process : processes) {
                    process.destroyForcibly().waitFor();
                }
            }
        }
    }

    private static Path run(int minutes, Duration minute, Path base, List<Process> processes)
            throws IOException, InterruptedException {
        Process called = start(processes, MixedProcess.CALLED, base);
        String contact = LoadSuite.line(called);
        Process caller = start(processes, MixedProcess.CALLER, base, contact);
        LoadSuite.line(caller);
        Path table = Files.writeString(LoadSuite.OUTPUT.resolveSibling("mixed.md"), HEADER);
        List<List<Integer>> rows = new ArrayList<>();
        long begin = System.nanoTime();
        for (int i = 1; i <= minutes; i++) {
            Process killed = start(processes, MixedProcess.KILLED, base, contact);
            sleepUntil(begin + i * minute.toNanos() - minute.toNanos() / 3);
            String cells = ask(caller) + " | " + ask(called);
            Files.writeString(table, "| " + i + " | " + cells + " |\n", StandardOpenOption.APPEND);
            rows.add(Stream.of(cells.split(" \\| ")).map(Integer::valueOf).toList());
            killed.destroyForcibly().waitFor();
            sleepUntil(begin + i * minute.toNanos());
        }
        caller.getOutputStream().close();
        String end = "| Upward trend | " + trends(rows) + " |\n\n" + LoadSuite.line(caller) + "\n";
        return Files.writeString(table, end, StandardOpenOption.APPEND);
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }

    private static Process start(List<Process> processes, String name, Path base, String... contact)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(name, base.toString()));
        arguments.addAll(List.of(contact));
        Process process = LoadSuite.start(MixedProcess.class, arguments);
        processes.add(process);
        return process;
    }

    private static String ask(Process process) throws IOException {
        Writer in = process.outputWriter();
        in.write("\n");
        in.flush();
        return LoadSuite.line(process);
    }

    private static String trends(List<List<Integer>> rows) {
        return IntStream.range(0, rows.get(0).size())
                .mapToObj(column -> Trend.of(
                                rows.stream().map(row -> row.get(column)).toList())
                        .cell())
                .collect(Collectors.joining(" | "));
    }
}
