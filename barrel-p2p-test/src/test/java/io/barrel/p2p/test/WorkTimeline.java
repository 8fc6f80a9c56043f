package io.barrel.p2p.test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An outside record of which node did which work at what virtual time, in milliseconds. */
final class WorkTimeline {

    private final List<Work> all = new ArrayList<>();
    private final Map<String, Long> reminders = new TreeMap<>();

    /** {@code what} is equal for work that must not be done twice, such as one tick or one moment of a leadership. */
    private record Work(String kind, Object what, TestNode node, long at) {}

    void ran(String kind, Object occurrence, TestNode node, long now) {
        all.add(new Work(kind, occurrence, node, now));
    }

    void holds(String kind, TestNode node, long now) {
        ran(kind, now, node, now);
    }

    void acknowledged(String reminder, long dueAt) {
        reminders.put(reminder, dueAt);
    }

    /** The acknowledged reminders that were due by then and have not fired. */
    List<String> unfired(long by) {
        Set<Object> fired = all.stream().map(Work::what).collect(Collectors.toSet());
        return reminders.entrySet().stream()
                .filter(due -> due.getValue() <= by && !fired.contains(due.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The work since that time that was done before, each with its kind, node and time. */
    List<String> duplicates(long since) {
        Set<List<Object>> done = new HashSet<>();
        return all.stream()
                .filter(work -> !done.add(List.of(work.kind(), work.what())) && work.at() >= since)
                .map(work ->
                        work.kind() + " " + work.what() + " on " + work.node().name() + " at " + work.at())
                .toList();
    }

    /** The nodes that have done any work since that time. */
    Set<TestNode> workers(long since) {
        return workers("", since);
    }

    /** The nodes that have done work since that time whose kind begins with that text. */
    Set<TestNode> workers(String kind, long since) {
        return all.stream()
                .filter(work -> work.at() >= since && work.kind().startsWith(kind))
                .map(Work::node)
                .collect(Collectors.toSet());
    }

    /** The longest time for which a leadership or a shard had two holders without a break. */
    long longestOverlap() {
        Map<String, long[]> spans = new HashMap<>();
        Set<List<Object>> done = new HashSet<>();
        long longest = 0;
        for (Work work : all) {
            if (work.what() instanceof Long && !done.add(List.of(work.kind(), work.what()))) {
                long[] span = spans.compute(work.kind(), (kind, last) ->
                        new long[] {last == null || work.at() - last[1] > 100 ? work.at() - 100 : last[0], work.at()});
                longest = Math.max(longest, span[1] - span[0]);
            }
        }
        return longest;
    }

    /** The longest time between those two in which no node did work of that kind. */
    long longestGap(String kind, long since, long until) {
        long last = since;
        long longest = 0;
        for (Work work : all) {
            if (work.kind().equals(kind) && work.at() >= since && work.at() <= until) {
                longest = Math.max(longest, work.at() - last);
                last = work.at();
            }
        }
        return Math.max(longest, until - last);
    }
}
