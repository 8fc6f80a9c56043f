package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node is the only seed node, so its list names no other node. */
@Tag("long")
class OnlySeedRestartTests {

    private static final Duration WAIT = StartConfig.DEFAULT.bootstrapTimeout();
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<Instant> ticks = new ArrayList<>();
    private final List<String> fired = new ArrayList<>();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private TestNode seed;

    @ParameterizedTest
    @CsvSource({"2, false, 60", "3, false, 5", "3, true, 60", "10, false, 5", "10, true, 600"})
    void seedNodeRejoinsBeforeItWorksAndRepeatsNothing(int size, boolean killed, int downSeconds) {
        start(size, node -> {});
        cluster.nodes().forEach(this::declareWork);
        seed.p2p().reminders().schedule("mails", "sent", Reminder.in(Duration.ofSeconds(4)));
        seed.p2p().reminders().schedule("mails", "cancelled", Reminder.in(Duration.ofSeconds(4)));
        cluster.advance(SECOND);

        end(seed, killed);
        cluster.node(1).p2p().reminders().cancel("mails", "cancelled");
        cluster.advance(Duration.ofSeconds(downSeconds));
        assertThat(restartSeed()).isLessThan(Duration.ofSeconds(4));
        assertThat(seed.activePeers()).isNotEmpty();
        cluster.advance(MINUTE);

        assertThat(ticks).hasSizeGreaterThan(60).doesNotHaveDuplicates();
        assertThat(fired).containsExactly("sent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsOnceIfNobodyComes(boolean killed) {
        start(2, node -> {});
        end(seed, killed);
        cluster.stop(cluster.node(1));

        assertThat(restartSeed()).isBetween(WAIT, WAIT.plus(SECOND));

        end(seed, killed);
        assertThat(restartSeed()).isLessThan(SECOND);
    }

    @Test
    void restartDuringTheWaitDoesNotEndIt() {
        start(2, node -> {});
        cluster.nodes().forEach(cluster::stop);
        cluster.restart(seed);
        cluster.advance(MINUTE);

        assertThat(restartSeed()).isGreaterThanOrEqualTo(WAIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotWaitIfAllOthersHadGone(boolean killed) {
        start(2, node -> {});
        end(cluster.node(1), killed);
        cluster.advance(MINUTE);

        assertThat(restartSeed()).isLessThan(SECOND);
    }

    @Test
    void doesNotWaitAfterAnExplicitLeave() {
        start(2, node -> {});
        seed.p2p().leave();
        cluster.nodes().forEach(cluster::stop);

        assertThat(restartSeed()).isLessThan(SECOND);
    }

    @Test
    void waitsIfItHasJoinedAgainAfterALeave() {
        start(2, node -> {});
        seed.p2p().leave().toCompletableFuture().join();
        seed.p2p().membership().join(cluster.node(1).contact());
        cluster.advance(MINUTE);
        cluster.nodes().forEach(cluster::stop);

        assertThat(restartSeed()).isGreaterThanOrEqualTo(WAIT);
    }

    @Test
    void doesNotWaitWithASharedDirectory(@TempDir Path shared) {
        start(2, node -> node.contactNodes(List.of()).discovery(List.of(new FileDiscovery(shared))));
        cluster.nodes().forEach(cluster::stop);

        assertThat(restartSeed()).isLessThan(SECOND);
    }

    @Test
    void nodeOfTheLastReleaseWithoutEntriesGetsTheTimeForItsCallOfJoinOnly() throws IOException {
        start(2, node -> node.contactNodes(List.of()));
        cluster.node(1).p2p().membership().join(seed.contact());
        cluster.advance(MINUTE);
        Path names = file("node.served");
        cluster.nodes().forEach(cluster::stop);
        Files.delete(names);
        Files.write(names.resolveSibling("node.joined"), new byte[0]);

        assertThat(restartSeed()).isLessThan(Duration.ofSeconds(15));
    }

    @Test
    void recordHasNamesAndNoAddresses() {
        start(2, node -> {});

        assertThat(file("node.served"))
                .content()
                .matches("barrel-p2p members 1\nat \\d+\nincarnation \\d+\nn1@test\nn2@test\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void markerOfTheLastReleaseMakesItWaitForAnyMember(boolean memberReturns) throws IOException {
        start(2, node -> node.contactNodes(List.of("10.0.0.1:9100")));
        Path names = file("node.served");
        cluster.nodes().forEach(cluster::stop);
        Files.delete(names);
        if (memberReturns) {
            cluster.restart(cluster.node(1));
        }

        assertThat(restartSeed().compareTo(WAIT) < 0).isEqualTo(memberReturns);
    }

    /** The last release leaves the names as they are, whoever comes and goes while it runs. */
    @Test
    void recordFromBeforeARollbackIsIgnored() throws IOException {
        start(2, node -> {});
        Path names = file("node.served");
        byte[] beforeRollback = Files.readAllBytes(names);
        cluster.stop(cluster.node(1));
        restartSeed();
        cluster.stop(seed);
        Files.write(names, beforeRollback);

        assertThat(restartSeed()).isLessThan(SECOND);
    }

    @Test
    void recordThatCannotBeUsedFailsNoStartAndNoStop() throws IOException {
        start(1, node -> {});
        Files.delete(file("node.served"));
        Files.createDirectories(file("node.served").resolve("obstacle"));

        try (LogCapture log = new LogCapture("io.barrel.p2p")) {
            assertThat(restartSeed()).isLessThan(SECOND);
            assertThat(log.warnings()).anyMatch(line -> line.contains("members cannot be recorded"));
        }
    }

    private void start(int size, Consumer<BarrelP2pConfig.Builder> change) {
        cluster = TestCluster.builder(1)
                .seed(size)
                .configure((node, index) -> change.accept(node))
                .inMemory();
        seed = cluster.node(0);
        seed.p2p().declare(DataUse.USED);
        while (cluster.nodes().size() < size) {
            cluster.add();
        }
        cluster.advance(MINUTE);
    }

    private void declareWork(TestNode node) {
        node.p2p().schedules().schedule("tick", Recurrence.every(SECOND), run -> ticks.add(run.scheduledFor()));
        node.p2p().reminders().handle("mails", run -> fired.add(run.job()));
    }

    private void end(TestNode node, boolean killed) {
        if (killed) {
            cluster.crash(node);
        } else {
            cluster.stop(node);
        }
    }

    /** Returns how long the seed node takes to be synchronized. */
    private Duration restartSeed() {
        cluster.restart(seed);
        Duration startedAt = cluster.now();
        cluster.advanceUntil(() -> seed.p2p().synchronization().status().isSynchronized(), WAIT.plus(MINUTE));
        return cluster.now().minus(startedAt);
    }

    private Path file(String name) {
        return seed.p2p().node().orElseThrow().dataDir().resolve(name);
    }
}
