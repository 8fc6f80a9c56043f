package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node logs if application code fails many times. */
class RepeatedFailureLogTests {

    private static final int REMINDERS = 100;

    @Test
    void eachFailedReminderHasALineWithItsException() {
        try (LogCapture log = new LogCapture("io.barrel.p2p.schedule.HandledTopic");
                BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            nodes.at(0).reminders.handle("mail", due -> {
                if (due.job().endsWith("r7")) {
                    throw new IOException("disk full");
                }
                throw new IllegalStateException("no address for " + due.job() + "!");
            });
            nodes.advance(30);
            IntStream.range(0, REMINDERS)
                    .mapToObj(i -> nodes.at(0).reminders.schedule("mail", "r" + i, Reminder.in(Duration.ofSeconds(1))))
                    .toList()
                    .forEach(nodes::await);

            nodes.until(() -> log.events().size() >= REMINDERS);

            List<ILoggingEvent> lines = List.copyOf(log.events());
            assertThat(lines).allSatisfy(line -> {
                assertThat(line.getLevel()).isEqualTo(Level.WARN);
                assertThat(line.getKeyValuePairs()).hasToString("[topic=\"mail\"]");
                assertThat(line.getFormattedMessage())
                        .containsPattern("IllegalStateException: no address for \\S+!|IOException: disk full");
            });
            assertThat(lines)
                    .allMatch(line -> line.getThrowableProxy() != null)
                    .extracting(line -> line.getThrowableProxy().getClassName())
                    .contains("java.lang.IllegalStateException", "java.io.IOException");
        }
    }
}
