package io.barrel.p2p.benchmarks.others;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What processes have used, as Linux reports it.
 *
 * @param nanos CPU time, also of threads that have ended
 * @param compilerNanos the JIT compilers' part of it
 * @param switches context switches of the threads that are still alive, without the compilers
 */
record Usage(long nanos, long compilerNanos, long switches) {

    /** With four CPUs or more, a JVM ends idle compiler threads, whose time could no longer be told from the rest. */
    static final List<String> OPTIONS = Runtime.getRuntime().availableProcessors() < 4
            ? List.of()
            : List.of("-XX:-UseDynamicNumberOfCompilerThreads");

    private static final Usage NONE = new Usage(0, 0, 0);

    /** Supplies the usage since this call. */
    static Supplier<Usage> fromNow(List<Child> processes) {
        Map<Path, Usage> before = read(processes);
        return () -> read(processes).entrySet().stream()
                .map(entry -> entry.getValue().minus(before.getOrDefault(entry.getKey(), NONE)))
                .reduce(NONE, Usage::plus);
    }

    private static Map<Path, Usage> read(List<Child> processes) {
        Map<Path, Usage> counters = new HashMap<>();
        for (Child process : processes) {
            counters.put(process.proc(), new Usage(process.cpuTime().toNanos(), 0, 0));
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(process.proc().resolve("task"))) {
                for (Path thread : threads) {
                    readThread(thread).ifPresent(usage -> counters.put(thread, usage));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return counters;
    }

    /** Empty if the thread has just ended. */
    private static Optional<Usage> readThread(Path thread) throws IOException {
        try {
            // Time on a CPU, time waiting for one, and how often it got one.
            long[] schedstat = RunningCluster.numbers(
                    Files.readString(thread.resolve("schedstat")).strip());
            boolean compiler = Files.readString(thread.resolve("comm")).contains(" CompilerThre");
            return Optional.of(compiler ? new Usage(0, schedstat[0], 0) : new Usage(0, 0, schedstat[2]));
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Usage plus(Usage other) {
        return new Usage(nanos + other.nanos, compilerNanos + other.compilerNanos, switches + other.switches);
    }

    private Usage minus(Usage other) {
        return new Usage(nanos - other.nanos, compilerNanos - other.compilerNanos, switches - other.switches);
    }
}
