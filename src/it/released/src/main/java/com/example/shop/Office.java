package com.example.shop;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.spring.boot.jdbc.P2pDataSource;
import io.barrel.p2p.spring.boot.leader.CurrentLeadership;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.schedule.P2pBackoff;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Does the work that the cluster coordinates, and writes each effect to a table. */
@Component
public class Office {

    private final JdbcTemplate jdbc;
    private final P2pReminders reminders;
    private final JdbcFence fence;
    private final AtomicInteger loads = new AtomicInteger();

    public Office(@P2pDataSource DataSource orders, P2pReminders reminders, JdbcFence fence) {
        this.jdbc = new JdbcTemplate(orders);
        this.reminders = reminders;
        this.fence = fence;
    }

    public List<String> journal() {
        return jdbc.queryForList("select line from journal", String.class);
    }

    @Transactional("orderTransactions")
    public void order(Price price) {
        reminders.scheduleAfterCommit("bills", price.item(), Reminder.in(Duration.ZERO), price);
        if (price.cents() < 0) {
            throw new IllegalArgumentException("negative price");
        }
    }

    @ReminderListener(topic = "bills", exactlyOnce = true, timeout = "1m")
    public void bill(Price price, Occurrence occurrence) {
        write("billed " + price.item());
        if (occurrence.attempt() == 1) {
            throw new IllegalStateException("the first attempt is rolled back");
        }
    }

    @ReminderListener(value = "calls", backoff = @P2pBackoff(delay = "1h", multiplier = "3", maxDelay = "5h"))
    public void call(String supplier) {
        throw new IllegalStateException(supplier + " does not answer");
    }

    @ReminderListener(topic = "queues", concurrency = "2")
    public void waitUntilInterrupted(String customer) throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @P2pScheduled(name = "audit", fixedDelay = "1s", initialDelay = "1s", guarantee = Guarantee.EXCLUSIVE)
    public void audit(Occurrence occurrence) {
        write(occurrence.id());
    }

    @P2pScheduled(
            name = "inventory",
            cron = "0 0 3 1 1 *",
            zone = "Europe/Berlin",
            missed = Missed.SKIP,
            exactlyOnce = true)
    public void count() {
        write("counted");
    }

    @P2pScheduled(name = "sweep", fixedRate = "3650d", timeout = "10m", attempts = 1)
    public void sweepUntilInterrupted() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @LeaderOnly(election = "safe", guarantee = Guarantee.EXCLUSIVE, interrupt = true, maxWait = "1m")
    public Optional<Long> openSafe() {
        Leadership leadership = CurrentLeadership.get();
        fence.run(leadership, "safe", () -> write("opened the safe"));
        return Optional.of(leadership.fence().term());
    }

    @SchedulerLock(name = "digest", lockAtLeastFor = "10m")
    public void sendDigest() {
        write("sent the digest");
    }

    @Cacheable("labels")
    public int label(Price price) {
        return loads.incrementAndGet();
    }

    @CacheEvict("labels")
    public void discardLabel(Price price) {}

    /** It is meant for each instance, so its advice is acknowledged. */
    @Scheduled(cron = "0 0 4 1 1 *")
    public void dust() {}

    /** The starter advises against this one. */
    @Scheduled(cron = "0 0 5 1 1 *")
    public void reorder() {}

    private void write(String line) {
        jdbc.update("insert into journal values (?)", line);
    }
}
