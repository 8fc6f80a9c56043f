package com.example.hotel;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.test.P2pTest;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/**
 * The pool by the formula of with-a-database.md: one connection for the application, two for the cluster, and one for
 * each concurrent run.
 */
@SpringBootTest(properties = {"barrel.p2p.jdbc.enabled=true", "spring.datasource.hikari.maximum-pool-size=5"})
@P2pTest
@Import(PoolTests.Porters.class)
class PoolTests {

    private static final CountDownLatch STARTED = new CountDownLatch(2);

    @Test
    void poolOfFiveHasTwoConcurrentRuns(@Autowired P2pReminders reminders) throws InterruptedException {
        reminders.schedule("luggage", "ada", Reminder.in(Duration.ZERO), 1);
        reminders.schedule("luggage", "bob", Reminder.in(Duration.ZERO), 2);

        assertThat(STARTED.await(1, TimeUnit.MINUTES)).isTrue();
    }

    public static class Porters {

        /** No run ends before the other has started. */
        @ReminderListener(topic = "luggage", exactlyOnce = true)
        public void carry(Integer bags) throws InterruptedException {
            STARTED.countDown();
            STARTED.await();
        }
    }
}
