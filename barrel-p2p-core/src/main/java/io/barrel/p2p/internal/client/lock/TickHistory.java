package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.base.memory.LruMap;
import java.util.Map;

/** Remembers when the scheduler of this node last asked for each lock and task. Times are by the wall clock. */
final class TickHistory {

    private static final int MAX_ENTRIES = 10_000;

    /** A busy scheduler catches up on the ticks of a fixed rate at once. Such calls follow each other this soon. */
    private static final long CATCH_UP_GAP_MILLIS = 50;

    /** Calls count as catching up for this long, so that a task with a very short interval is not refused forever. */
    private static final long CATCH_UP_MILLIS = 2_000;

    private record Key(String name, String task) {}

    /** @param firstAt the time of the first call that had the same {@link SchedulerTick#since} */
    private record LastCall(SchedulerTick tick, long firstAt, long respondedAt, boolean granted) {}

    private final Map<Key, LastCall> calls = new LruMap<>(MAX_ENTRIES);
    private final long startedAt;

    TickHistory(long startedAt) {
        this.startedAt = startedAt;
    }

    /** The tick of a call that begins now. */
    SchedulerTick onRequest(String name, String task, long wall) {
        LastCall last = calls.get(new Key(name, task));
        long interval = last == null ? 0 : Math.max(0, wall - last.tick().at());
        if (last == null || wall < last.respondedAt() || wall - last.respondedAt() >= LockRecord.RETENTION_MILLIS) {
            return new SchedulerTick(task, wall, 0, interval, startedAt);
        }
        if (!last.granted()
                && wall - last.respondedAt() < CATCH_UP_GAP_MILLIS
                && wall - last.firstAt() < CATCH_UP_MILLIS) {
            return new SchedulerTick(
                    task, wall, last.tick().since(), last.tick().interval(), startedAt);
        }
        // From the answer: a scheduler leaves out the ticks of a cron expression that pass while its call waits.
        return new SchedulerTick(task, wall, SchedulerTick.since(last.respondedAt(), wall), interval, startedAt);
    }

    void onResponse(String name, SchedulerTick tick, boolean granted, long wall) {
        Key key = new Key(name, tick.task());
        LastCall last = calls.get(key);
        boolean catchesUp =
                last != null && last.tick().since() == tick.since() && tick.at() - last.firstAt() < CATCH_UP_MILLIS;
        calls.put(key, new LastCall(tick, last != null && catchesUp ? last.firstAt() : tick.at(), wall, granted));
    }
}
