package io.barrel.p2p.spring.boot.shedlock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What the instances of {@link FiveTasks} wrote, and the figures that follow from it. Times are in milliseconds. */
final class TaskRecord {

    /** @param end that of a killed run is its beginning */
    record Run(long begin, long end) {}

    record Line(long at, String node, String task, String what) {}

    /** A task that is due {@code offset} after each multiple of its period. */
    record Task(String name, long period, long offset) {

        long tickOf(Run run) {
            return Math.floorDiv(run.begin() - offset, period);
        }
    }

    /**
     * @param doubles runs that began in the same period as the run before, or before that had ended
     * @param longestGap the longest time in which the task ran nowhere
     */
    record Figures(int runs, int doubles, long longestGap) {}

    private final List<Line> lines;

    TaskRecord(Path file) {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            lines = text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Line(Long.parseLong(words[0]), words[1], words[2], words[3]))
                    .sorted(Comparator.comparingLong(Line::at))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isReady(String node) {
        return lines.stream()
                .anyMatch(line -> line.node().equals(node) && line.what().equals("ready"));
    }

    List<Run> runs(String task) {
        List<Line> taskLines =
                lines.stream().filter(line -> line.task().equals(task)).toList();
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < taskLines.size(); i++) {
            Line line = taskLines.get(i);
            if (line.what().equals("begin")) {
                long end = taskLines.subList(i + 1, taskLines.size()).stream()
                        .filter(later -> later.node().equals(line.node()))
                        .mapToLong(Line::at)
                        .findFirst()
                        .orElse(line.at());
                runs.add(new Run(line.at(), end));
            }
        }
        return runs;
    }

    /** The figures of the runs that began from one time until before another. */
    Figures figures(Task task, long from, long to) {
        int count = 0;
        int doubles = 0;
        long gap = 0;
        long idleSince = from;
        Run before = null;
        for (Run run : runs(task.name())) {
            if (run.begin() >= from && run.begin() < to) {
                count++;
                gap = Math.max(gap, run.begin() - idleSince);
                if (before != null && (task.tickOf(before) == task.tickOf(run) || run.begin() < before.end())) {
                    doubles++;
                }
            }
            if (run.begin() < to) {
                idleSince = Math.max(idleSince, run.end());
                before = run;
            }
        }
        return new Figures(count, doubles, Math.max(gap, to - idleSince));
    }
}
