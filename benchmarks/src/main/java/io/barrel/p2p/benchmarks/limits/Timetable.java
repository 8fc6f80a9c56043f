package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.schedule.Recurrence;
import java.time.Instant;

/**
 * The ticks of numbered jobs, in milliseconds since the epoch. Each job has one in every period.
 *
 * @param jobs how many there are
 * @param period the time between two ticks of a job
 * @param spread the part of the period over which the jobs are spread evenly
 */
record Timetable(int jobs, long period, long spread) {

    static Timetable spread(int jobs) {
        return new Timetable(jobs, 30_000, 30_000);
    }

    static Timetable together(int jobs) {
        return new Timetable(jobs, 10_000, 0);
    }

    /** The first tick of a job after a time. */
    long after(int job, long time) {
        return time + period - Math.floorMod(time - job * spread / jobs, period);
    }

    Recurrence recurrence(int job) {
        return new Recurrence() {
            @Override
            public String text() {
                return "timetable:" + job;
            }

            @Override
            public Instant after(Instant time) {
                return Instant.ofEpochMilli(Timetable.this.after(job, time.toEpochMilli()));
            }
        };
    }
}
