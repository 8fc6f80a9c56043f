package io.barrel.p2p.benchmarks;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.stream.PeerStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * Measures streams in the long run: how fast one is after much traffic, how long small requests take beside it, and
 * what is left of many that have ended (benchmarks/README.md).
 */
public final class LongRun {

    private static final long BYTES = 100_000_000_000L;
    private static final int STREAMS = 100_000;
    private static final int CONNECTIONS = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** After so many streams and connections, each thread pool, of which the largest have 64, has its final size. */
    private static final int FIRST = 200;

    private static final int SMALL = 64;
    private static final Workload REQUESTS = new OneCaller(SMALL);
    private static final Workload STREAM = new OneWay("One stream", Pair.LARGE);

    /** What is done with every third stream. */
    private static final int WAYS_TO_END = 3;

    private LongRun() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        double share = Settings.share();
        System.out.println(Files.readString(run(Settings.ofSystem(), share)));
    }

    /**
     * Measures everything.
     *
     * @param share how much of the bytes, streams and connections there are
     * @return the file with the results, beside that of the settings
     */
    static Path run(Settings settings, double share) throws IOException, InterruptedException {
        Path results = settings.output().resolveSibling("long-run.md");
        Files.writeString(results, Pair.heading(settings) + speeds(settings, share) + "\n");
        return Files.writeString(results, leftovers(share), StandardOpenOption.APPEND);
    }

    private static String speeds(Settings settings, double share) throws IOException, InterruptedException {
        long bytes = Math.round(share * BYTES);
        String later = String.format(Locale.ROOT, "One stream after %,d MB", bytes / 1_000_000);
        try (WorkDirectory work = WorkDirectory.create();
                OtherProcess other = OtherProcess.start(
                        work.path(), settings.output().resolveSibling("long-run.log"), Codec.INCUBATOR);
                NodeSide ours = new NodeSide(
                        work.path(), other.ready().called(), other.ready().door());
                Side stream = new StreamSide(ours)) {
            int rawPort = other.ready().rawPort();
            List<Comparison> streams = new ArrayList<>(besideRaw(rawPort, STREAM, stream, settings));
            String requests = "\nRaw QUIC:\n\n" + rawRequests(rawPort, settings) + "\nBarrel P2P:\n\n"
                    + requests(ours, stream, settings) + "\n" + besideBusyThreads(ours, settings);
            while (stream.counts().bytes() < bytes) {
                STREAM.run(stream, settings.time());
            }
            streams.addAll(besideRaw(rawPort, new OneWay(later, Pair.LARGE), stream, settings));
            return Comparison.table(streams) + requests;
        }
    }

    private static String rawRequests(int rawPort, Settings settings) throws InterruptedException {
        try (RawSide raw = new RawSide(rawPort)) {
            return requests(raw, raw.beside(), settings);
        }
    }

    /** Compares requests alone with requests beside a full stream. */
    private static String requests(Side side, Side stream, Settings settings) throws InterruptedException {
        List<Comparison> requests = Comparison.measure(
                REQUESTS.figures(),
                time -> REQUESTS.run(side, time),
                time -> besideFullStream(side, stream, time),
                settings);
        return Comparison.table(requests, "Alone", "Beside a full stream");
    }

    /** Compares requests alone with requests while other threads need the CPU: what the OS adds on this machine. */
    private static String besideBusyThreads(Side side, Settings settings) throws InterruptedException {
        List<Comparison> requests = Comparison.measure(
                REQUESTS.figures(),
                time -> REQUESTS.run(side, time),
                time -> {
                    BusyThreads busy = new BusyThreads(Runtime.getRuntime().availableProcessors());
                    try {
                        return REQUESTS.run(side, time);
                    } finally {
                        busy.stop();
                    }
                },
                settings);
        return Comparison.table(requests, "Alone", "Beside busy threads");
    }

    /** Compares with a new connection of QUIC alone: one that is not used for ten minutes is closed. */
    private static List<Comparison> besideRaw(int rawPort, Workload workload, Side stream, Settings settings)
            throws InterruptedException {
        try (Side raw = new RawSide(rawPort)) {
            return Comparison.measure(workload, raw, stream, settings);
        }
    }

    /** Sends requests while the stream carries as much as it can. */
    private static double[] besideFullStream(Side side, Side stream, Duration time) throws InterruptedException {
        CompletableFuture<double[]> filled = new CompletableFuture<>();
        Thread writer = new Thread(
                () -> {
                    try {
                        filled.complete(STREAM.run(stream, time));
                    } catch (InterruptedException | RuntimeException e) {
                        filled.completeExceptionally(e);
                    }
                },
                "full-stream");
        writer.start();
        double[] figures = REQUESTS.run(side, time);
        Side.get(filled);
        return figures;
    }

    /** All nodes are in this process, so that what either end keeps is counted. */
    private static String leftovers(double share) throws IOException, InterruptedException {
        int streams = (int) Math.max(1, Math.round(share * STREAMS));
        int connections = (int) Math.max(1, Math.round(share * CONNECTIONS));
        Duration patience = Duration.ofMillis(Math.round(share * PATIENCE.toMillis()));
        try (WorkDirectory work = WorkDirectory.create();
                BarrelP2p called = Nodes.startCalled(Nodes.CALLED, work.path());
                BarrelP2p door = Nodes.startCalled(Nodes.DOOR, work.path());
                NodeSide node = new NodeSide(work.path(), Nodes.contact(called), Nodes.contact(door))) {
            open(node, Math.min(FIRST, streams));
            connect(node, Math.min(FIRST, connections));
            Holdings before = Holdings.now();
            open(node, streams);
            Holdings afterStreams = Holdings.after(before, patience);
            connect(node, connections);
            Holdings afterConnections = Holdings.after(before, patience);
            return "| After | Descriptors | Direct memory, MB | Threads |\n|---|---|---|---|\n"
                    + "| the first of them | " + before.cells() + " |\n"
                    + String.format(Locale.ROOT, "| %,d streams | %s |%n", streams, afterStreams.cells())
                    + String.format(Locale.ROOT, "| %,d connections | %s |%n", connections, afterConnections.cells());
        }
    }

    /** Opens streams sequentially. Of three, one is cancelled while it opens, one is reset, and one ends normally. */
    private static void open(NodeSide node, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            CompletableFuture<PeerStream> opening = node.open();
            if (i % WAYS_TO_END == 0) {
                if (!opening.cancel(false)) {
                    Side.get(opening).reset(0);
                }
            } else {
                try (PeerStream stream = Side.get(opening)) {
                    Side.get(stream.write(ByteBuffer.allocate(SMALL)).toCompletableFuture());
                    if (i % WAYS_TO_END == 1) {
                        stream.reset(1);
                    } else {
                        Side.get(stream.finish().toCompletableFuture());
                    }
                }
            }
        }
    }

    private static void connect(NodeSide node, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            node.connect(ByteBuffer.allocate(SMALL));
        }
    }
}
