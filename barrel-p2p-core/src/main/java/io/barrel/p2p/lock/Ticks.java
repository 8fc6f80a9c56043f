package io.barrel.p2p.lock;

import java.util.Map;

/** Remembers when the scheduler of this node last asked for each lock and task. Times are by the wall clock. */
final class Ticks {

    private static final int MOST = 10_000;

    /** A scheduler that was busy makes up for the ticks of a fixed rate at once. Such calls follow each other this soon. */
    private static final long CATCH_UP_GAP_MILLIS = 50;

    /** Calls count as catching up for this long, so that a task with a very short interval is not refused forever. */
    private static final long CATCH_UP_MILLIS = 2_000;

    private record Key(String name, String task) {}

    /** @param firstAt the time of the first call that had the same {@link Tick#since} */
    private record Last(Tick tick, long firstAt, long answeredAt, boolean granted) {}

    private final Map<Key, Last> calls = new Recent<>(MOST);

    /** The tick of a call that begins now. */
    Tick asked(String name, String task, long wall) {
        Last last = calls.get(new Key(name, task));
        if (last == null || wall < last.answeredAt() || wall - last.answeredAt() >= LockRecord.RETENTION_MILLIS) {
            return new Tick(task, wall, 0, 0);
        }
        if (!last.granted()
                && wall - last.answeredAt() < CATCH_UP_GAP_MILLIS
                && wall - last.firstAt() < CATCH_UP_MILLIS) {
            return new Tick(task, wall, last.tick().since(), last.tick().interval());
        }
        // From the answer: a scheduler leaves out the ticks of a cron expression that pass while its call waits.
        return new Tick(
                task,
                wall,
                Tick.since(last.answeredAt(), wall),
                Math.max(0, wall - last.tick().at()));
    }

    void answered(String name, Tick tick, boolean granted, long wall) {
        Key key = new Key(name, tick.task());
        Last last = calls.get(key);
        boolean catchesUp =
                last != null && last.tick().since() == tick.since() && tick.at() - last.firstAt() < CATCH_UP_MILLIS;
        calls.put(key, new Last(tick, last != null && catchesUp ? last.firstAt() : tick.at(), wall, granted));
    }
}
