package io.barrel.p2p.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures two processes that talk over loopback, this one and one that it starts: through this library and through
 * QUIC alone, in turn (benchmarks/README.md).
 */
public final class Pair {

    private static final int SMALL = 64;
    private static final int MEDIUM = 1 << 10;
    /** The size of messages on a stream, too. */
    static final int LARGE = 64 << 10;

    private static final int CALLERS = 64;

    /** What is done with messages. */
    public static final List<Workload> MESSAGES = List.of(
            new OneCaller(SMALL),
            new ManyCallers(CALLERS, SMALL),
            new OneWay("One way", SMALL),
            new OneWay("One way", MEDIUM),
            new OneWay("One way", LARGE));

    static final Workload JOIN = new Connects("Join until the first reply", SMALL);
    static final Workload STREAM = new OneWay("One stream", LARGE);

    private Pair() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings = Settings.ofSystem();
        run(settings);
        System.out.println(Files.readString(settings.output()));
    }

    /** Measures everything and writes the results to the file in the settings. */
    static List<Comparison> run(Settings settings) throws IOException, InterruptedException {
        Path log = settings.output().resolveSibling("peer.log");
        try (WorkDirectory work = WorkDirectory.create();
                OtherProcess other = OtherProcess.start(work.path(), log, Codec.INCUBATOR);
                Side raw = new RawSide(other.ready().rawPort());
                NodeSide ours = new NodeSide(
                        work.path(), other.ready().called(), other.ready().door());
                Side stream = new StreamSide(ours)) {
            List<Comparison> comparisons = new ArrayList<>();
            for (Workload workload : MESSAGES) {
                comparisons.addAll(Comparison.measure(workload, raw, ours, settings));
            }
            comparisons.addAll(Comparison.measure(new Allocations(SMALL), raw, ours, settings));
            comparisons.addAll(Comparison.measure(JOIN, raw, ours, settings));
            comparisons.addAll(Comparison.measure(STREAM, raw, stream, settings));
            // Last, because it has the other process start further nodes.
            try (Side member = new MemberSide(ours, work.path())) {
                comparisons.addAll(Comparison.measure(
                        new Connects("First request to a member without a link", SMALL), raw, member, settings));
            }
            Files.writeString(settings.output(), heading(settings) + Comparison.table(comparisons));
            return comparisons;
        }
    }

    /** What stands above a table of figures that are measured in turn. */
    public static String heading(Settings settings) {
        return heading(settings.rounds() + " rounds of " + settings.time().toMillis() + " ms for each side, after "
                + settings.warmup().toMillis() + " ms of warm-up");
    }

    /** What stands above a table: when and where it was measured, and how. */
    public static String heading(String how) {
        return "Measured " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + " on "
                + Runtime.getRuntime().availableProcessors() + " processors, " + System.getProperty("os.name") + " "
                + System.getProperty("os.version") + " " + System.getProperty("os.arch") + ", Java "
                + Runtime.version() + ": " + how + ". Median (least – greatest) of the rounds.\n\n";
    }
}
