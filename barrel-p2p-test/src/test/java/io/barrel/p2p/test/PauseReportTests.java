package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.testsupport.LogCapture;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log and the timer show of a node's pauses. */
@Tag("long")
class PauseReportTests {

    private final LogCapture log = new LogCapture("io.barrel.p2p.engine.Pauses");
    private final InMemoryCluster cluster = TestCluster.builder(2).seed(0).inMemory();
    private final TestNode node = cluster.node(0);
    private Timer timer;

    @BeforeEach
    void settle() {
        MeterRegistry registry = new SimpleMeterRegistry();
        node.p2p().metrics().bindTo(registry);
        timer = registry.get("barrel.p2p.node.pause").timer();
        cluster.advance(Duration.ofSeconds(30));
    }

    @AfterEach
    void close() {
        cluster.close();
        log.close();
    }

    private void pause(TestNode paused, long millis) {
        cluster.pause(paused);
        cluster.advance(Duration.ofMillis(millis));
        cluster.resume(paused);
        cluster.advance(Duration.ofMinutes(1));
    }

    @Test
    void longPauseIsOneWarningWithItsLength() {
        pause(node, 2_500);

        long millis = (long) timer.totalTime(TimeUnit.MILLISECONDS);
        assertThat(timer.count()).isOne();
        assertThat(millis).isBetween(2_500L, 3_000L);
        assertThat(log.messages()).isEqualTo(log.warnings());
        assertThat(log.warnings()).singleElement().asString().contains(millis + " ms");
    }

    @Test
    void shortPauseIsOnlyTimed() {
        pause(node, 1_500);

        assertThat(timer.count()).isOne();
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void nodeWithoutPeersDoesNotWarn() {
        cluster.remove(cluster.node(1));
        cluster.advance(Duration.ofSeconds(5));

        pause(node, 60_000);

        assertThat(timer.count()).isOne();
        assertThat(log.messages()).hasSize(1).isEqualTo(log.messages(Level.INFO));
    }

    @Test
    void nodeThatIsStillStartingDoesNotWarn() {
        cluster.latency(Duration.ofMillis(20), Duration.ofMillis(20));
        TestNode starting = cluster.add();
        cluster.advanceUntil(() -> starting.p2p().roster().count(MemberStatus.ALIVE) > 1, Duration.ofMinutes(1));
        assertThat(starting.p2p().synchronization().status().hasBeenSynchronized())
                .isFalse();

        pause(starting, 4_000);

        assertThat(log.messages()).hasSize(1).isEqualTo(log.messages(Level.INFO));
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 86_400})
    void clockThatIsSetForwardIsNeitherAWarningNorTimed(long seconds) {
        cluster.nodes().forEach(each -> cluster.clock(each, Duration.ofSeconds(seconds)));
        cluster.advance(Duration.ofMinutes(1));

        assertThat(timer.count()).isZero();
        assertThat(log.warnings()).isEmpty();
        assertThat(log.messages()).hasSize(2).allMatch(line -> line.contains("ahead by " + seconds * 1_000 + " ms"));
    }

    @Test
    void timeThatATestSkipsIsNoPause() {
        node.p2p().schedules().schedule("report", Recurrence.every(Duration.ofDays(1)), run -> {});

        cluster.advance(Duration.ofHours(3));

        assertThat(timer.count()).isZero();
        assertThat(log.messages()).isEmpty();
    }
}
