package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What processes have used, as Linux reports it.
 *
 * @param nanos CPU time, also of threads that have ended, in steps of 10 ms for each process
 * @param threadNanos the exact CPU time of the threads that are still alive
 * @param compilerNanos the JIT compilers' part of it
 * @param packets the UDP datagrams and TCP segments that their hosts have sent, if each has a host of its own
 */
record Usage(long nanos, long threadNanos, long compilerNanos, long packets) {

    /** Otherwise a JVM ends idle compiler threads, whose time could no longer be told from the rest. */
    static final List<String> OPTIONS = List.of("-XX:-UseDynamicNumberOfCompilerThreads");

    private static final Usage NONE = new Usage(0, 0, 0, 0);

    /** Supplies the usage since this call. */
    static Supplier<Usage> fromNow(Collection<Child> processes) {
        Map<Path, Usage> before = read(processes);
        return () -> read(processes).entrySet().stream()
                .map(entry -> entry.getValue().minus(before.getOrDefault(entry.getKey(), NONE)))
                .reduce(NONE, Usage::plus);
    }

    static Usage sinceStart(Collection<Child> processes) {
        return read(processes).values().stream().reduce(NONE, Usage::plus);
    }

    /** That CPU time in percent of what one core has had since a value of {@link System#nanoTime}. */
    static double percentSince(long begun, long cpuNanos) {
        return 100.0 * cpuNanos / (System.nanoTime() - begun);
    }

    private static Map<Path, Usage> read(Collection<Child> processes) {
        Map<Path, Usage> counters = new HashMap<>();
        for (Child process : processes) {
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(process.proc().resolve("task"))) {
                counters.put(process.proc(), new Usage(process.cpuTime().toNanos(), 0, 0, readPackets(process)));
                for (Path thread : threads) {
                    readThread(thread).ifPresent(usage -> counters.put(thread, usage));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return counters;
    }

    private static long readPackets(Child process) throws IOException {
        List<String> lines = Files.readAllLines(process.proc().resolve("net/snmp"));
        return counter(lines, "Udp:", "OutDatagrams") + counter(lines, "Tcp:", "OutSegs");
    }

    /** Each protocol has a line of names and a line of values. */
    private static long counter(List<String> lines, String protocol, String name) {
        List<List<String>> table = lines.stream()
                .filter(line -> line.startsWith(protocol))
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
        return Long.parseLong(table.get(1).get(table.get(0).indexOf(name)));
    }

    /** Empty if the thread has just ended. */
    private static Optional<Usage> readThread(Path thread) throws IOException {
        try {
            long time =
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]);
            boolean compiler = Files.readString(thread.resolve("comm")).contains(" CompilerThre");
            return Optional.of(new Usage(0, time, compiler ? time : 0, 0));
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Usage plus(Usage other) {
        return new Usage(
                nanos + other.nanos,
                threadNanos + other.threadNanos,
                compilerNanos + other.compilerNanos,
                packets + other.packets);
    }

    private Usage minus(Usage other) {
        return new Usage(
                nanos - other.nanos,
                threadNanos - other.threadNanos,
                compilerNanos - other.compilerNanos,
                packets - other.packets);
    }
}
