package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.benchmarks.Jvm;
import io.barrel.p2p.benchmarks.WorkDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Brings each load to two new processes with little memory, at 1, 10 and 100 times the usual, and prints a table. */
public final class LoadSuite {

    private static final int HEAP = Integer.getInteger("load.heap", 256);
    private static final int SECONDS = Integer.getInteger("load.seconds", 300);
    static final Path OUTPUT = Path.of(System.getProperty("load.output", "target/bench/load.md"));
    private static final List<Integer> FACTORS = Stream.of(
                    System.getProperty("load.factors", "1,10,100").split(","))
            .map(Integer::valueOf)
            .toList();
    private static final String LOADS = System.getProperty("load.loads", "");

    private LoadSuite() {}

    /** Runs the loads. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.out.println(run());
    }

    /** Runs the loads. The table is written to the file in the system properties after each row. */
    static String run() throws IOException, InterruptedException {
        StringBuilder table = new StringBuilder("Heaps of " + HEAP + " MiB\n\n"
                + "| What | Number | How it ended | ms | Small requests meanwhile, p50 / p99 in ms | Turns of the loop over 5 ms, and the longest in ms, caller / called | Heap afterwards, caller / called, in MiB |\n"
                + "|---|---|---|---|---|---|---|\n");
        for (Load load : loads()) {
            for (int factor : FACTORS) {
                table.append(row(load, factor * load.usual())).append('\n');
                Files.writeString(OUTPUT, table);
            }
        }
        return table.toString();
    }

    private static List<Load> loads() {
        return LOADS.isEmpty()
                ? Load.ALL
                : Stream.of(LOADS.split(",")).map(Load::named).toList();
    }

    static String row(Load load, int count) throws IOException, InterruptedException {
        try (WorkDirectory work = WorkDirectory.create()) {
            return row(load, count, work.path());
        }
    }

    private static String row(Load load, int count, Path base) throws IOException, InterruptedException {
        List<String> arguments = List.of(load.toString(), Integer.toString(count), base.toString());
        Process called = start(LoadProcess.class, arguments);
        try {
            List<String> withContact = new ArrayList<>(arguments);
            withContact.add(line(called));
            Process caller = start(LoadProcess.class, withContact);
            try {
                return caller.waitFor(SECONDS, TimeUnit.SECONDS)
                        ? line(caller)
                        : "| " + load.title() + " | " + count + " | did not end within " + SECONDS + " s | | | | |";
            } finally {
                caller.destroyForcibly().waitFor();
            }
        } finally {
            called.destroyForcibly().waitFor();
        }
    }

    /** Starts a program in a process with little memory; its log is beside the table. */
    static Process start(Class<?> program, List<String> arguments) throws IOException {
        Path log = OUTPUT.resolveSibling("load.log");
        Files.createDirectories(log.toAbsolutePath().getParent());
        return Jvm.of(program, List.of("-Xmx" + HEAP + "m"), arguments)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /** The next line that a process prints. */
    static String line(Process process) throws IOException {
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        String line = out.readLine();
        if (line == null) {
            throw new IOException("A process ended without a result; see load.log");
        }
        return line;
    }
}
