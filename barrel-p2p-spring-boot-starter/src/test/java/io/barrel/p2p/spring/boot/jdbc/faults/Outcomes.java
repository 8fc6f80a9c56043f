package io.barrel.p2p.spring.boot.jdbc.faults;

import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Entry;
import io.barrel.p2p.spring.boot.jdbc.faults.Journal.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** What the application's own tables and the journals say. It asks no node, and reads no table of the starter. */
final class Outcomes {

    /** A cancellation that commits later than this before the reminder's time may be kept from a node by a fault. */
    static final Duration WELL_BEFORE = Duration.ofSeconds(90);

    /** The time from the commit of a cancellation, which is the last change of its row, to the time of the reminder. */
    private static final String NOTICE = "extract(epoch from due - pg_xact_commit_timestamp(xmin))";

    private final JdbcTemplate jdbc;
    private final List<Entry> journal;
    private final List<Interval> pauses;

    Outcomes(Deployment deployment) throws IOException {
        this.jdbc = deployment.jdbc;
        this.journal = Journal.read(deployment.directory);
        this.pauses = deployment.pauses;
    }

    static List<String> ordersWithoutEffect(JdbcTemplate jdbc) {
        return jdbc.queryForList(
                "select id from orders where not cancelled except select subject from effect", String.class);
    }

    /** Returns what remains after that time, so that the other checks are made too. */
    static List<String> awaitNone(Duration time, Supplier<List<String>> query) throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        List<String> remaining = query.get();
        while (!remaining.isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(500);
            remaining = query.get();
        }
        return remaining;
    }

    static List<String> without(Collection<String> all, Set<String> excluded) {
        return all.stream().filter(one -> !excluded.contains(one)).toList();
    }

    static List<String> effectsWithoutOrder(JdbcTemplate jdbc) {
        return jdbc.queryForList(
                "select subject from effect where kind = 'REMINDER' except select id from orders", String.class);
    }

    Set<String> orders() {
        return new HashSet<>(jdbc.queryForList("select id from orders", String.class));
    }

    int effects(Halt kind) {
        return jdbc.queryForList("select 1 from effect where kind = ?", kind.name())
                .size();
    }

    List<String> repeatedEffects(Halt kind) {
        return jdbc.queryForList(
                "select subject || ' on ' || string_agg(process, ', ') from effect where kind = ?"
                        + " group by subject having count(*) > 1",
                String.class,
                kind.name());
    }

    /** The orders for which the listener was called, whether or not its transaction committed. */
    Set<String> called() {
        return entries(Kind.CALL).stream().map(Entry::subject).collect(Collectors.toSet());
    }

    List<String> cancelledWellBefore() {
        return jdbc.queryForList(
                "select id from orders where cancelled and " + NOTICE + " >= ?", String.class, WELL_BEFORE.toSeconds());
    }

    /** The longest time in seconds by which a cancellation preceded a reminder that had its effect nevertheless. */
    double longestNoticeInVain() {
        String sql = "select " + NOTICE + " from orders where cancelled and id in (select subject from effect)";
        return jdbc.queryForList(sql, Double.class).stream().reduce(0.0, Math::max);
    }

    List<Entry> entries(Kind kind) {
        return journal.stream().filter(entry -> entry.kind() == kind).toList();
    }

    List<Interval> intervals(Kind kind) {
        return Interval.of(entries(kind));
    }

    List<String> overlappingLeaderships() {
        return overlaps(Kind.HELD, earlier -> true);
    }

    /** Overlaps of runs whose earlier one was paused, or of the others. Nothing can end a run in a paused process. */
    List<String> overlappingRuns(boolean paused) {
        return overlaps(Kind.RUN, earlier -> wasPaused(earlier) == paused);
    }

    private boolean wasPaused(Interval run) {
        return pauses.stream().anyMatch(pause -> pause.process().equals(run.process()) && pause.overlaps(run));
    }

    private List<String> overlaps(Kind kind, Predicate<Interval> counts) {
        List<Interval> intervals = intervals(kind);
        List<String> overlaps = new ArrayList<>();
        for (int i = 0; i < intervals.size(); i++) {
            Interval earlier = intervals.get(i);
            for (Interval later : intervals.subList(i + 1, intervals.size())) {
                if (earlier.overlaps(later) && counts.test(earlier)) {
                    overlaps.add(earlier + " and " + later);
                }
            }
        }
        return overlaps;
    }

    /** The longest time in seconds between two consecutive samples of any holders. A paused holder counts as none. */
    double longestTimeWithoutHolder() {
        long[] times =
                entries(Kind.HELD).stream().mapToLong(Entry::before).sorted().toArray();
        long longest = 0;
        for (int i = 1; i < times.length; i++) {
            longest = Math.max(longest, times[i] - times[i - 1]);
        }
        return longest / 1e9;
    }
}
