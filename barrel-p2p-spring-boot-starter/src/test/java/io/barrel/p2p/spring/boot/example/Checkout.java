package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Checkout {

    private final JdbcTemplate jdbc;
    private final P2pReminders reminders;

    Checkout(JdbcTemplate jdbc, P2pReminders reminders) {
        this.jdbc = jdbc;
        this.reminders = reminders;
    }

    @Transactional
    public void place(String order, Duration timeToPay) {
        jdbc.update("insert into orders (id, state) values (?, 'unpaid')", order);
        reminders.schedule("unpaid", order, Reminder.in(timeToPay), order);
    }

    @ReminderListener("unpaid")
    public void expire(String order) {
        jdbc.update("update orders set state = 'expired' where id = ? and state = 'unpaid'", order);
    }
}
