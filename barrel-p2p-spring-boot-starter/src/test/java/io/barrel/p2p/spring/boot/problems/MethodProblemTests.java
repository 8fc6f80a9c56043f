package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The problems of methods that never run, or never get their payloads. */
class MethodProblemTests extends ProblemRows {

    static class Price {
        int cents;
    }

    record RecordPrice(int cents) {}

    static class Prices {
        @P2pListener(topic = "prices")
        void on(Price price) {}
    }

    static class RecordPrices {
        @P2pListener(topic = "prices")
        void on(RecordPrice price) {}
    }

    @Row(ProblemCode.PAYLOAD_NOT_SERIALIZABLE)
    void listenerTakesAClassWithoutGetters() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.sources(Prices.class).start();

        assertThat(begins("warning", Price.class.getName())).contains("is written as {}");
        endsAfter("make it a record", () -> a.sources(RecordPrices.class).start());
    }

    @Row(ProblemCode.PAYLOAD_NOT_SERIALIZABLE)
    void reminderThatLosesStateIsRefusedBeforeItEntersTheOutbox() {
        Instance a = cluster.add("a").database(cluster.newDatabase()).start();
        absentOn(a);
        Price price = new Price();
        price.cents = 250;
        P2pReminders reminders = a.bean(P2pReminders.class);

        new TransactionTemplate(a.bean(DataSourceTransactionManager.class))
                .executeWithoutResult(committed -> assertThatIllegalArgumentException()
                        .isThrownBy(() ->
                                reminders.scheduleAfterCommit("prices", "tea", Reminder.in(Duration.ofDays(1)), price))
                        .withMessageContaining("is refused, because " + Price.class.getName()));

        begins("warning", Price.class.getName());
        assertThat(reminders.list("prices")).isEmpty();
        endsAfter("make it a record", a::start);
    }

    @Component("stock")
    static class Stock {
        @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.DAYS)
        @LeaderOnly("stock-report")
        void count() {}
    }

    @EnableScheduling
    static class Scheduling {}

    @Row(ProblemCode.CONFIGURATION_IGNORED)
    void schedulingIsNotEnabled() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.sources(Stock.class).start();

        assertThat(begins("warning", "stock.count")).contains("never runs, because scheduling is not enabled");
        endsAfter(
                "@EnableScheduling",
                () -> a.sources(Stock.class, Scheduling.class).start());
    }

    static class Trials {
        @ReminderListener("trial-ends")
        void end(String customer) {}
    }

    @Row(ProblemCode.REMINDERS_UNATTENDED)
    void topicIsMisspelledAfterItsOnlyListenerHasRestarted() {
        Reminder later = Reminder.in(Duration.ofDays(14));
        Instance a = cluster.start("a");
        Instance b = cluster.add("b").sources(Trials.class).start();
        cluster.join(a.node().reminders().schedule("trial-ends", "ann", later));
        b.stop();
        cluster.advance(Duration.ofSeconds(45));
        b.start();
        absentOn(a);

        cluster.join(a.node().reminders().schedule("trial-end", "bob", later));

        assertThat(begins("advice", "trial-end")).contains("No member handles this topic", "Similar names: trial-ends");
        endsAfter(
                "cancel its reminders", () -> cluster.join(a.node().reminders().cancel("trial-end", "bob")));
    }
}
