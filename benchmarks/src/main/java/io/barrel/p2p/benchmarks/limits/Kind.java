package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.shard.ShardOptions;
import java.util.List;

/** What a cluster has many of: its limit, what the nodes do with it, and how losses are judged. */
enum Kind {
    TOPICS("Reminder topics", Reminders.MAX_TOPICS),
    JOBS("Jobs", Schedules.MAX_JOBS),
    DUE_JOBS("Jobs due in one second", 1_000),
    REMINDERS("Reminders", Reminders.MAX_REMINDERS),
    DUE_REMINDERS("Due reminders that wait", Reminders.MAX_REMINDERS),
    HELD_LOCKS("Locks held by one node", 1_000),
    USED_LOCKS("Locks held or used", 20_000),
    PARTITIONS("Partitions", ShardOptions.MAX_PARTITIONS),
    MAP_ENTRIES("Map entries", ReplicatedMaps.MAX_ENTRIES),
    ELECTIONS("Elections", 1_000);

    final String title;
    final int limit;

    Kind(String title, int limit) {
        this.title = title;
        this.limit = limit;
    }

    List<Event> events() {
        return this == JOBS ? List.of(Event.values()) : List.of(Event.START, Event.LEAVE, Event.JOIN, Event.KILL);
    }

    /** Declares the items on a node that has not started yet. */
    Items declare(BarrelP2p node, int size) {
        return switch (this) {
            case TOPICS -> ReminderItems.firing(node, size);
            case JOBS -> new JobItems(node, Timetable.spread(size));
            case DUE_JOBS -> new JobItems(node, Timetable.together(size));
            case REMINDERS -> ReminderItems.tomorrow(node, size);
            case DUE_REMINDERS -> ReminderItems.waiting(node, size);
            case HELD_LOCKS -> new LockItems(node, size, size);
            case USED_LOCKS -> new LockItems(node, size, Math.max(1, size * HELD_LOCKS.limit / limit));
            case PARTITIONS -> new PartitionItems(node, size);
            case MAP_ENTRIES -> new MapItems(node, size);
            case ELECTIONS -> new ElectionItems(node, size);
        };
    }

    Ledger ledger(int size) {
        return switch (this) {
            case TOPICS -> WriteLedger.atEachEvent(size * ReminderItems.FOR_EACH_TOPIC);
            case JOBS -> new TickLedger(Timetable.spread(size));
            case DUE_JOBS -> new TickLedger(Timetable.together(size));
            case REMINDERS, DUE_REMINDERS, HELD_LOCKS, USED_LOCKS, MAP_ENTRIES -> WriteLedger.atStart(size);
            case PARTITIONS, ELECTIONS -> new HolderLedger(size);
        };
    }

    /** Whether a cluster has only settled when each node has a part of the work. */
    boolean isShared() {
        return this == PARTITIONS || this == DUE_REMINDERS;
    }

    /** Whether the first node holds locks. It then must not leave, because an application would unlock them first. */
    boolean hasLocks() {
        return this == HELD_LOCKS || this == USED_LOCKS;
    }
}
