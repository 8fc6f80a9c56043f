package io.barrel.p2p.spring.boot.jdbc.faults;

import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Entry;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What samples prove of a leadership or a run, neither of which begins again once it has ended. Times are of {@link
 * System#nanoTime()}, which on Linux is one clock for all processes.
 *
 * @param begunBy the reading after the first sample: it began no later
 * @param lastedUntil the reading before the last sample: it ended no earlier. With one sample, before {@code begunBy}
 */
record Interval(String process, long begunBy, long lastedUntil) {

    /** One for each process and subject, in the order of their beginnings. */
    static List<Interval> of(Collection<Entry> samples) {
        return samples.stream()
                .collect(Collectors.toMap(
                        sample -> List.of(sample.process(), sample.subject()),
                        sample -> new Interval(sample.process(), sample.after(), sample.before()),
                        Interval::union))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(Interval::begunBy))
                .toList();
    }

    private Interval union(Interval other) {
        return new Interval(process, Math.min(begunBy, other.begunBy), Math.max(lastedUntil, other.lastedUntil));
    }

    /** Whether neither can have ended before the other began, wherever between its readings each sample was taken. */
    boolean overlaps(Interval other) {
        return lastedUntil > other.begunBy && other.lastedUntil > begunBy;
    }
}
