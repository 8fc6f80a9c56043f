package io.barrel.p2p.benchmarks.sizes;

import io.barrel.p2p.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs clusters of many real nodes on this machine, and prints what their events cost and how soon they settle. */
public final class SizeSuite {

    private SizeSuite() {}

    /** Prints each row when it is known. The table is written to the file after each cluster. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        SizeSettings settings = SizeSettings.ofSystem();
        Path output = Settings.ofSystem().output().resolveSibling("sizes.md");
        StringBuilder table = new StringBuilder(Row.HEADER);
        System.out.print(Row.HEADER);
        for (String size : System.getProperty("bench.nodes", "25,50,100").split(",", -1)) {
            try (Cluster cluster = new Cluster(
                    settings.options(), output.resolveSibling("sizes").resolve(size))) {
                new Trial(cluster, Integer.parseInt(size), settings, row -> {
                            table.append(row.text());
                            System.out.print(row.text());
                        })
                        .run();
            }
            Files.writeString(output, table);
        }
    }
}
