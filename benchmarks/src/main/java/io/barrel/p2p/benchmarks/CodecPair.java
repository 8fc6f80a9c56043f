package io.barrel.p2p.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures the workloads of {@link Pair} on the two QUIC codecs in turn, each with another process of its own. */
public final class CodecPair {

    private CodecPair() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings = Settings.ofSystem();
        run(settings);
        System.out.println(Files.readString(settings.output()));
    }

    /** Measures everything and writes the results to the file in the settings. */
    static List<Comparison> run(Settings settings) throws IOException, InterruptedException {
        try (WorkDirectory first = WorkDirectory.create();
                WorkDirectory second = WorkDirectory.create();
                OtherProcess incubatorPeer = OtherProcess.start(
                        first.path(), settings.output().resolveSibling("peer-incubator.log"), Codec.INCUBATOR);
                OtherProcess nettyPeer = OtherProcess.start(
                        second.path(), settings.output().resolveSibling("peer-netty.log"), Codec.NETTY);
                NodeSide incubator = side(first.path(), incubatorPeer, Codec.INCUBATOR);
                NodeSide netty = side(second.path(), nettyPeer, Codec.NETTY);
                Side incubatorStream = new StreamSide(incubator);
                Side nettyStream = new StreamSide(netty)) {
            List<Comparison> comparisons = new ArrayList<>();
            for (Workload workload : Pair.MESSAGES) {
                comparisons.addAll(Comparison.measure(workload, incubator, netty, settings));
            }
            comparisons.addAll(Comparison.measure(Pair.JOIN, incubator, netty, settings));
            comparisons.addAll(Comparison.measure(Pair.STREAM, incubatorStream, nettyStream, settings));
            Files.writeString(
                    settings.output(),
                    Pair.heading(settings) + Comparison.table(comparisons, "Incubator", "Netty 4.2"));
            return comparisons;
        }
    }

    private static NodeSide side(Path base, OtherProcess peer, Codec codec) throws InterruptedException {
        return new NodeSide(base, peer.ready().called(), peer.ready().door(), codec);
    }
}
