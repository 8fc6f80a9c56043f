package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import io.barrel.p2p.test.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The client-side history of a deployment: which changes were requested, and which were acknowledged. It checks what
 * one node reads, and never compares nodes with each other. A key must show its last acknowledged change or a later
 * one. There are two exceptions:
 *
 * <ul>
 *   <li>Every disk that ever had the change was destroyed, and no orderly stop beside a reachable peer left it behind.
 *   <li>When a tombstone passed the retention, a copy that was apart still had an older value of that key.
 * </ul>
 */
final class AcknowledgedHistory {

    private final List<RecordedChange> changes = new ArrayList<>();
    private final Map<EntryName, List<RecordedChange>> byKey = new LinkedHashMap<>();
    private final Map<String, RecordedChange> byValue = new HashMap<>();
    private final List<EntryName> keys = new ArrayList<>();
    private final List<DiskHistory> disks = new ArrayList<>();
    private final List<DiskHistory> destroyed = new ArrayList<>();

    DiskHistory newDisk(int node) {
        DiskHistory disk = new DiskHistory(node);
        disks.add(disk);
        return disk;
    }

    void destroy(DiskHistory disk) {
        disks.remove(disk);
        destroyed.add(disk);
    }

    /** A change is about to be requested: a removal, or a write of a new value. */
    RecordedChange request(EntryName key, boolean removal, DiskHistory origin) {
        RecordedChange change = new RecordedChange(key, removal ? null : "v" + changes.size(), origin);
        changes.add(change);
        if (!byKey.containsKey(key) && !key.name().isEmpty()) {
            keys.add(key);
        }
        byKey.computeIfAbsent(key, first -> new ArrayList<>(2)).add(change);
        if (change.value != null) {
            byValue.put(change.value, change);
        }
        return change;
    }

    /** An acknowledgement means that the change is on the disk of its node, whether the node wrote anything or not. */
    void acknowledge(RecordedChange change) {
        change.acknowledged = true;
        change.origin.got(change.key, change.madeAt);
    }

    List<RecordedChange> changes() {
        return changes;
    }

    /** The keys that were ever named, oldest first. */
    List<EntryName> keys() {
        return keys;
    }

    RecordedChange withValue(String value) {
        return Objects.requireNonNull(byValue.get(value), value);
    }

    /** The changes of a key, and those that cleared its map, that a node has applied. */
    List<RecordedChange> history(EntryName key) {
        List<RecordedChange> history = new ArrayList<>(byKey.getOrDefault(key, List.of()));
        history.addAll(byKey.getOrDefault(key.all(), List.of()));
        history.removeIf(change -> change.madeAt == RecordedChange.NEVER);
        return history;
    }

    /** These nodes have stopped in order beside a reachable peer. What only they have is owed from now on. */
    void handedOver(List<DiskHistory> stopped) {
        List<DiskHistory> others = new ArrayList<>(disks);
        others.removeAll(stopped);
        for (RecordedChange change : changes) {
            change.owed |= change.acknowledged && anyHad(stopped, change) && !anyHad(others, change);
        }
    }

    private static boolean anyHad(List<DiskHistory> among, RecordedChange change) {
        for (DiskHistory disk : among) {
            if (disk.had(change)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Tombstones until this time may be dropped from now on.
     *
     * @param together whether two copies have had the time and the network to compare themselves
     * @param unread whether a node is paused, so that older values may wait among the messages that it has not read
     */
    void passRetention(long until, BiPredicate<DiskHistory, DiskHistory> together, Predicate<DiskHistory> unread) {
        for (RecordedChange change : changes) {
            if (change.outlived != null || Math.min(change.endsAt, change.calledAt) > until) {
                continue;
            }
            Set<EntryName> outlived = change.passRetention();
            for (DiskHistory stale : disks) {
                boolean paused = unread.test(stale);
                boolean apart = !stale.had(change)
                        && disks.stream().noneMatch(disk -> disk.had(change) && together.test(disk, stale));
                for (EntryName key : change.key.name().isEmpty() ? keys : List.of(change.key)) {
                    if (paused
                            || (apart
                                    && (stale.knows(key) || wasRequested(stale, key))
                                    && !stale.had(key, change.madeAt))) {
                        outlived.add(key);
                    }
                }
            }
        }
    }

    /** Whether a node had a request to change a key, which may not be on its disk yet. */
    private boolean wasRequested(DiskHistory disk, EntryName key) {
        return byKey.getOrDefault(key, List.of()).stream().anyMatch(change -> change.origin == disk);
    }

    /** A node has set an entry aside. Returns false if it wrote that entry itself and no other disk ever had it. */
    boolean setAside(DiskHistory disk, EntryName key) {
        long madeAt = disk.setAside(key);
        return history(key).stream()
                .filter(change -> change.madeAt == madeAt && change.origin == disk && change.acknowledged)
                .allMatch(change -> Stream.concat(disks.stream(), destroyed.stream())
                        .anyMatch(other -> other != disk && other.everHad(change)));
    }

    /** Whether a change must have its effect on every node in the end. */
    boolean isBinding(RecordedChange change) {
        return change.acknowledged && (change.owed || anyHad(disks, change));
    }

    /**
     * Verifies what a node reads.
     *
     * @param binding the changes that the node must know
     * @param now the time of the wall clocks
     * @param expiredBefore values whose time to live ended before this must be gone
     * @param cameBack receives each key that has a removed value again, and may
     */
    List<Violation> check(
            Function<EntryName, @Nullable String> reads,
            Predicate<RecordedChange> binding,
            long now,
            long expiredBefore,
            Set<EntryName> cameBack) {
        List<Violation> violations = new ArrayList<>();
        for (EntryName key : keys) {
            List<RecordedChange> history = history(key);
            RecordedChange last = null;
            for (RecordedChange change : history) {
                if ((last == null || change.madeAt > last.madeAt) && binding.test(change)) {
                    last = change;
                }
            }
            if (last != null) {
                String value = reads.apply(key);
                (value == null
                                ? checkAbsence(history, last, now)
                                : checkValue(withValue(value), history, last, expiredBefore, cameBack))
                        .ifPresent(violations::add);
            }
        }
        return violations;
    }

    private Optional<Violation> checkAbsence(List<RecordedChange> history, RecordedChange last, long now) {
        if (history.stream().anyMatch(change -> change.madeAt >= last.madeAt && change.endsAt <= now)) {
            return Optional.empty();
        }
        boolean deleted = Stream.concat(disks.stream(), destroyed.stream()).anyMatch(disk -> disk.hasDeleted(last));
        return Optional.of(new Violation(deleted ? Kind.DELETED : Kind.MISSING, "lacks " + last));
    }

    private static Optional<Violation> checkValue(
            RecordedChange read,
            List<RecordedChange> history,
            RecordedChange last,
            long expiredBefore,
            Set<EntryName> cameBack) {
        if (!read.key.isReminder() && read.endsAt < expiredBefore) {
            return Optional.of(new Violation(Kind.WITHOUT_EFFECT, "has the expired " + read));
        }
        if (read.madeAt >= last.madeAt) {
            return Optional.empty();
        }
        if (history.stream()
                .anyMatch(change -> change.madeAt >= last.madeAt
                        && change.outlived != null
                        && change.outlived.contains(read.key))) {
            cameBack.add(read.key);
            return Optional.empty();
        }
        return Optional.of(new Violation(Kind.WITHOUT_EFFECT, "has " + read + " in spite of " + last));
    }
}
