package com.example.hotel;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.leader.CurrentLeadership;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Uses the attributes and methods that the release added, and writes each effect to a table. */
@Component
public class Reception {

    private final JdbcTemplate jdbc;
    private final P2pReminders reminders;

    public Reception(JdbcTemplate jdbc, P2pReminders reminders) {
        this.jdbc = jdbc;
        this.reminders = reminders;
    }

    @Transactional
    public void book(String guest, Reminder checkout, int cents) {
        reminders.scheduleAfterCommit("bills", guest, checkout, cents);
        if (cents < 0) {
            throw new IllegalArgumentException("negative price");
        }
    }

    @Transactional
    public void cancel(String guest) {
        reminders.cancelAfterCommit("bills", guest);
    }

    @ReminderListener(topic = "bills", exactlyOnce = true, timeout = "1m")
    public void bill(Integer cents, Occurrence occurrence) {
        write(occurrence.job() + " pays " + cents);
        if (occurrence.attempt() == 1) {
            throw new IllegalStateException("the first attempt is rolled back");
        }
    }

    @P2pScheduled(name = "audit", fixedRate = "1s", exactlyOnce = true, guarantee = Guarantee.EXCLUSIVE)
    public void audit(Occurrence occurrence) {
        write(occurrence.id());
    }

    @P2pScheduled(name = "laundry", fixedDelay = "1d", initialDelay = "1s", timeout = "10m", attempts = 1)
    public void washUntilInterrupted() throws InterruptedException {
        write("washing");
        new CountDownLatch(1).await();
    }

    @LeaderOnly(election = "safe", guarantee = Guarantee.EXCLUSIVE, maxWait = "1m")
    public Optional<Long> openSafe() {
        return Optional.of(CurrentLeadership.get().fence().term());
    }

    public List<String> journal() {
        return jdbc.queryForList("select line from journal", String.class);
    }

    private void write(String line) {
        jdbc.update("insert into journal values (?)", line);
    }
}
