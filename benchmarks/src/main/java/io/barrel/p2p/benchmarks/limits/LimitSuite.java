package io.barrel.p2p.benchmarks.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Takes three processes to each stated limit, and prints what their events cost and how that grows with the size. */
public final class LimitSuite {

    private LimitSuite() {}

    /** Prints each row when it is known. The tables are written to the file after each cluster. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        LimitSettings settings = LimitSettings.ofSystem();
        List<Row> rows = new ArrayList<>();
        System.out.print(Row.HEADER);
        for (Kind kind : settings.kinds()) {
            for (double share : settings.shares()) {
                Trial.run(kind, (int) Math.max(1, Math.round(share * kind.limit)), settings, row -> {
                    rows.add(row);
                    System.out.print(row.text());
                });
                Files.writeString(settings.output(), table(rows) + ratios(rows));
            }
        }
        System.out.print(ratios(rows));
    }

    private static String table(List<Row> rows) {
        return Row.HEADER + rows.stream().map(Row::text).collect(Collectors.joining());
    }

    /** Compares each row with those of the same kind and event at a smaller size. */
    private static String ratios(List<Row> rows) {
        StringBuilder table = new StringBuilder(
                "\n| Kind | Sizes | Event | Loops, ratio | Processes, ratio |\n|---|---|---|---|---|\n");
        for (Row row : rows) {
            rows.stream()
                    .filter(other -> other.kind == row.kind && other.event == row.event && other.size < row.size)
                    .forEach(smaller -> table.append(row.ratios(smaller)));
        }
        return table.toString();
    }
}
