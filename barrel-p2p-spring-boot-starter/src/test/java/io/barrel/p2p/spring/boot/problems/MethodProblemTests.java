package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The problems of methods that never run, or never get their payloads. */
class MethodProblemTests extends ProblemRows {

    interface Price {}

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
    void listenerTakesAnInterfaceWithoutTypeInformation() {
        Instance a = cluster.start("a");
        absentOn(a);

        a.sources(Prices.class).start();

        assertThat(begins("warning", Price.class.getName())).contains("without type information");
        endsAfter("declare a concrete type", () -> a.sources(RecordPrices.class).start());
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
