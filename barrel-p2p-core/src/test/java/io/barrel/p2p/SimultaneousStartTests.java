package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ten nodes started at the same instant through one contact. The original crashed its membership process here and left
 * half of its links one-way.
 */
@Tag("long")
class SimultaneousStartTests extends LocalNodesTest {

    private static final int NODES = 10;

    @AutoClose
    private final LogCapture logged = new LogCapture("io.barrel.p2p");

    static IntStream rounds() {
        return IntStream.range(0, Seeds.count(4));
    }

    @ParameterizedTest
    @MethodSource("rounds")
    @Tag("seeds")
    void tenNodesFormOneSymmetricOverlay(int round) throws InterruptedException {
        LocalNode contact = start("n0");
        CountDownLatch go = new CountDownLatch(1);
        List<Thread> starters = new ArrayList<>();
        for (int i = 1; i < NODES; i++) {
            LocalNode node = node("n" + i, to(contact));
            Thread starter = new Thread(() -> {
                try {
                    go.await();
                    node.start();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            starter.start();
            starters.add(starter);
        }

        go.countDown();
        for (Thread starter : starters) {
            starter.join();
        }

        await().atMost(60, TimeUnit.SECONDS).untilAsserted(() -> ViewAssertions.assertSound(nodes));
        assertThat(logged.events())
                .filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .extracting(ILoggingEvent::getFormattedMessage)
                // On a starved machine, the contact answers late, and a node rightly says so.
                .filteredOn(message -> !message.matches("Problem not_joined: .*nothing answered within.*"))
                .isEmpty();
    }
}
