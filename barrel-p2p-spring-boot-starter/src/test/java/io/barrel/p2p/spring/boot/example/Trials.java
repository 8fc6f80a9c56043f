package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.springframework.stereotype.Component;

@Component
class Trials {

    record Trial(String email, String plan) {}

    private final P2pReminders reminders;
    private final Mailer mailer;

    Trials(P2pReminders reminders, Mailer mailer) {
        this.reminders = reminders;
        this.mailer = mailer;
    }

    CompletionStage<Void> begin(String customerId, Trial trial, Duration length) {
        return reminders.schedule("trial-ends", customerId, Reminder.in(length), trial);
    }

    @ReminderListener("trial-ends")
    void end(Trial trial) {
        mailer.send(trial.email(), "Your trial of " + trial.plan() + " has ended");
    }
}
