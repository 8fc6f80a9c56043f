package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.testsupport.LogCapture;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What one node logs about the events in its cluster. */
class LogOfAClusterTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final LogCapture logged = new LogCapture("io.barrel.p2p.engine.Overlay");

    @Test
    void partitionHealAndCrashAreLogged() {
        try (InMemoryCluster cluster = TestCluster.builder(6).seed(1).inMemory()) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);
            cluster.partition(cluster.nodes().subList(3, 6));
            cluster.advance(MINUTE);
            cluster.heal();
            cluster.advance(MINUTE.multipliedBy(2));
            cluster.crash(cluster.node(5));
            cluster.advance(MINUTE);
            cluster.restart(cluster.node(5));
            cluster.advance(MINUTE);

            assertThat(logLines(cluster.node(0)))
                    .containsExactly(
                            "Joined: the cluster now has 6 members",
                            "failed: the cluster now has 3 members",
                            "came back: the cluster now has 6 members",
                            "failed: the cluster now has 5 members",
                            "came back: the cluster now has 6 members");
        }
    }

    @Test
    void memberThatRefutesASuspicionIsNotLoggedAsJoining() {
        try (InMemoryCluster cluster = TestCluster.builder(3).seed(1).inMemory()) {
            cluster.awaitConnected();
            cluster.advance(MINUTE);
            logged.events().clear();
            List<MemberSuspected> suspicions = new ArrayList<>();
            cluster.node(0).p2p().subscribe(MemberSuspected.class, suspicions::add);

            cluster.pause(cluster.node(2));
            cluster.advanceUntil(() -> !suspicions.isEmpty(), MINUTE);
            cluster.resume(cluster.node(2));
            cluster.advance(MINUTE);

            assertThat(logLines(cluster.node(0))).isEmpty();
        }
    }

    /** What happened, without names. Of sentences about the same, such as members that fail in sequence, the last. */
    private List<String> logLines(TestNode node) {
        Deque<String> story = new ArrayDeque<>();
        for (ILoggingEvent event : logged.events()) {
            if (event.getLevel() == Level.INFO && isOf(event, node)) {
                String line = event.getFormattedMessage().replaceFirst(".*(Joined|failed|came back).*: ", "$1: ");
                if (!story.isEmpty() && verb(story.getLast()).equals(verb(line))) {
                    story.removeLast();
                }
                story.add(line);
            }
        }
        return List.copyOf(story);
    }

    private static boolean isOf(ILoggingEvent event, TestNode node) {
        return event.getKeyValuePairs().stream()
                .anyMatch(pair -> pair.key.equals("node") && pair.value.equals(node.name()));
    }

    private static String verb(String line) {
        return line.substring(0, line.indexOf(':'));
    }
}
