package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.Recurrence;
import java.time.ZoneId;

/** Cron expressions for reminders: {@code Reminder.every(Cron.of("0 0 2 * * *", ZoneId.of("Europe/Berlin")))}. */
public final class Cron {

    private Cron() {}

    /**
     * The times of a cron expression.
     *
     * @param expression as in {@link P2pScheduled#cron}
     * @param zone the time zone in which it is evaluated
     * @throws IllegalArgumentException if the expression is not valid
     */
    public static Recurrence of(String expression, ZoneId zone) {
        return new CronRecurrence(expression, zone);
    }
}
