package io.barrel.p2p.test;

import io.barrel.p2p.test.RecordedChange.EntryName;
import io.barrel.p2p.test.Violation.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The client-side history of a deployment: which changes were requested, and which were acknowledged. It checks what
 * one node reads, and never compares nodes with each other. A key must show its last acknowledged change or a later
 * one, unless an {@link Exemption} applies.
 */
final class AcknowledgedHistory {

    private final List<RecordedChange> changes = new ArrayList<>();
    private final Map<EntryName, List<RecordedChange>> byKey = new LinkedHashMap<>();
    private final Map<String, RecordedChange> byValue = new HashMap<>();
    private final List<EntryName> keys = new ArrayList<>();
    private final List<DiskHistory> disks = new ArrayList<>();
    private final List<DiskHistory> destroyed = new ArrayList<>();
    private final Map<Exemption, Set<Object>> exempted = new EnumMap<>(Exemption.class);

    DiskHistory newDisk(int node) {
        DiskHistory disk = new DiskHistory(node);
        disks.add(disk);
        return disk;
    }

    void destroy(DiskHistory disk) {
        disks.remove(disk);
        destroyed.add(disk);
    }

    /** A change is about to be requested: a write of a new value of at least that length, or a removal if that is 0. */
    RecordedChange request(EntryName key, int length, DiskHistory origin) {
        RecordedChange change =
                new RecordedChange(key, length == 0 ? null : "v" + changes.size() + " ".repeat(length - 1), origin);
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

    /** The handler of a reminder has returned. That ends it as soon as a disk says so. */
    void finish(RecordedChange reminder, DiskHistory origin, long now) {
        RecordedChange firing = request(reminder.key, 0, origin);
        firing.finishes = reminder;
        firing.made(reminder.madeAt, reminder.madeUntil);
        firing.endsAt = now;
        firing.acknowledged = true;
    }

    /** Counts a change or entry that needs an exemption, once. */
    void exempt(Exemption exemption, Object subject) {
        exempted.computeIfAbsent(exemption, first -> new HashSet<>()).add(subject);
    }

    Map<Exemption, Integer> exemptions() {
        Map<Exemption, Integer> counts = new EnumMap<>(Exemption.class);
        exempted.forEach((exemption, subjects) -> counts.put(exemption, subjects.size()));
        return counts;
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

    /** Whether a node had a request to change a key, which may not be on its disk yet. */
    boolean wasRequested(DiskHistory disk, EntryName key) {
        return byKey.getOrDefault(key, List.of()).stream().anyMatch(change -> change.origin == disk);
    }

    /** A node has set an entry aside. Returns false if it wrote that entry itself and no other disk ever had it. */
    boolean setAside(DiskHistory disk, EntryName key) {
        long madeAt = disk.setAside(key);
        return history(key).stream()
                .filter(change -> change.madeAt == madeAt
                        && change.finishes == null
                        && change.origin == disk
                        && change.acknowledged)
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
     * @param now the true time
     * @param expiredBefore values whose time to live ended before this must be gone
     */
    List<Violation> check(
            Function<EntryName, @Nullable String> reads,
            Predicate<RecordedChange> binding,
            long now,
            long expiredBefore) {
        List<Violation> violations = new ArrayList<>();
        for (EntryName key : keys) {
            List<RecordedChange> history = history(key);
            RecordedChange last = null;
            for (RecordedChange change : history) {
                if ((last == null || change.madeAt > last.madeAt || change.finishes == last) && binding.test(change)) {
                    last = change;
                }
            }
            if (last != null) {
                String value = reads.apply(key);
                (value == null ? checkAbsence(history, last, now) : checkValue(withValue(value), last, expiredBefore))
                        .ifPresent(violations::add);
            }
        }
        return violations;
    }

    private Optional<Violation> checkAbsence(List<RecordedChange> history, RecordedChange last, long now) {
        if (history.stream().anyMatch(change -> change.madeAt >= last.madeAt && change.endsAt <= now)) {
            return Optional.empty();
        }
        for (RecordedChange change : history) {
            if (change.madeUntil >= last.madeAt && change.endsAt <= Math.max(now, change.believedTime)) {
                exempt(change.endsAt <= now ? Exemption.ORDER_BY_CLOCK : Exemption.DUE_BY_CLOCK, last);
                return Optional.empty();
            }
        }
        boolean deleted = Stream.concat(disks.stream(), destroyed.stream()).anyMatch(disk -> disk.hasDeleted(last));
        Kind kind = deleted ? Kind.DELETED : Kind.MISSING;
        return Optional.of(new Violation(last.clockAhead == 0 ? kind : Kind.LOST_BY_CLOCK, "lacks " + last));
    }

    private Optional<Violation> checkValue(RecordedChange read, RecordedChange last, long expiredBefore) {
        if (read.endsAt < expiredBefore) {
            if (read.endsAt + Math.abs(read.believedAhead) < expiredBefore) {
                return Optional.of(new Violation(Kind.WITHOUT_EFFECT, "has the expired " + read));
            }
            exempt(Exemption.DUE_BY_CLOCK, read);
        }
        if (!last.supersedes(read)) {
            if (read.madeAt < last.madeAt) {
                exempt(Exemption.ORDER_BY_CLOCK, last);
            }
            return Optional.empty();
        }
        if (exemptReturn(read, last)) {
            return Optional.empty();
        }
        Kind kind = last.clockAhead == 0 ? Kind.WITHOUT_EFFECT : Kind.LOST_BY_CLOCK;
        return Optional.of(
                new Violation(last.outlived == null ? kind : Kind.CAME_BACK, "has " + read + " in spite of " + last));
    }

    /** A value is there in spite of a change. Returns whether an exemption allows that, and counts it. */
    boolean exemptReturn(RecordedChange write, RecordedChange end) {
        for (RecordedChange change : history(write.key)) {
            Exemption exemption = change.outlived == null ? null : change.outlived.get(write.key);
            if (exemption != null && change.madeUntil >= end.madeAt) {
                exempt(exemption, write.key);
                return true;
            }
        }
        return false;
    }
}
