package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.spring.boot.schedule.P2pBackoff;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import org.springframework.stereotype.Component;

@Component
class Newsletter {

    record Issue(String email, String text) {}

    private final Mailer mailer;

    Newsletter(Mailer mailer) {
        this.mailer = mailer;
    }

    @ReminderListener(
            topic = "newsletter",
            concurrency = "${mail.concurrency:2}",
            backoff = @P2pBackoff(delay = "30s", multiplier = "4", maxDelay = "1h"))
    void send(Issue issue) {
        mailer.send(issue.email(), issue.text());
    }
}
