package io.barrel.p2p.internal.state.task;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The tasks that wait for a thread or the {@link RunLimit}, the earliest first. Those with the limit have a queue of
 * their own, so that the others are found without passing them. On the loop.
 */
final class WaitingTasks {

    private final LocalRuns runs;
    private final Map<String, Waiting> limited = new LinkedHashMap<>();
    private final Map<String, Waiting> unlimited = new LinkedHashMap<>();
    private long sequence;

    private record Waiting(String name, long since, long position) {
        static final Comparator<Waiting> IN_ORDER = Comparator.comparingLong(Waiting::position);
    }

    WaitingTasks(LocalRuns runs) {
        this.runs = runs;
    }

    /** A task that waits already keeps its position. */
    void add(String name, long now) {
        add(new Waiting(name, now, sequence++));
    }

    private void add(Waiting task) {
        (runs.isLimited(task.name()) ? limited : unlimited).putIfAbsent(task.name(), task);
    }

    void remove(String name) {
        limited.remove(name);
        unlimited.remove(name);
    }

    void clear() {
        limited.clear();
        unlimited.clear();
    }

    boolean isEmpty() {
        return limited.isEmpty() && unlimited.isEmpty();
    }

    /** The limit applies to other tasks than before. */
    void onLimitChanged() {
        List<Waiting> all = Stream.concat(limited.values().stream(), unlimited.values().stream())
                .sorted(Waiting.IN_ORDER)
                .toList();
        clear();
        all.forEach(this::add);
    }

    /** The first tasks that could each begin now, at most that many. */
    List<String> startable(int max) {
        if (max <= 0 || isEmpty()) {
            return List.of();
        }
        List<Waiting> first = startable(unlimited, max);
        if (runs.isBelowLimit()) {
            first.addAll(startable(limited, max));
        }
        return first.stream()
                .sorted(Waiting.IN_ORDER)
                .limit(max)
                .map(Waiting::name)
                .toList();
    }

    private List<Waiting> startable(Map<String, Waiting> queue, int max) {
        List<Waiting> first = new ArrayList<>();
        for (Waiting task : queue.values()) {
            if (runs.hasCapacityFor(task.name()) && first.add(task) && first.size() == max) {
                break;
            }
        }
        return first;
    }

    /**
     * Since when the first task with the limit waits, unless it waits for its own previous run; {@link Long#MAX_VALUE}
     * if there is none.
     */
    long limitedSince() {
        for (Waiting task : limited.values()) {
            if (!runs.hasThread(task.name())) {
                return task.since();
            }
        }
        return Long.MAX_VALUE;
    }
}
