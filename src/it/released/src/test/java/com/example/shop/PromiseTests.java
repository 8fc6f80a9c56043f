package com.example.shop;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.test.junit.P2pCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Guarantees and figures of the manual, in virtual time. */
class PromiseTests {

    private static final Duration MINUTE = ofMinutes(1);

    @Test
    @P2pCluster(nodes = 2)
    void fixedRateCountsFromTheEpochAndEachTickRunsOnce(InMemoryCluster cluster) {
        List<Instant> ticks = new ArrayList<>();
        cluster.awaitConnected();
        cluster.advance(ofMinutes(7));
        for (TestNode node : cluster.nodes()) {
            node.p2p()
                    .schedules()
                    .schedule("audit", Recurrence.every(ofMinutes(15)), run -> ticks.add(run.scheduledFor()));
        }

        cluster.advance(ofHours(1));

        assertThat(ticks).hasSize(4).doesNotHaveDuplicates().allMatch(tick -> tick.getEpochSecond() % 900 == 0);
    }

    @Test
    @P2pCluster(nodes = 1)
    void backoffDoublesFromASecondAndTheTenthFailureIsKept(InMemoryCluster cluster) {
        Reminders reminders = cluster.node(0).p2p().reminders();
        List<Occurrence> attempts = new ArrayList<>();
        List<Duration> times = new ArrayList<>();
        reminders.handle("bills", run -> {
            attempts.add(run);
            times.add(cluster.now());
            throw new IllegalStateException("the card is declined");
        });

        done(cluster, reminders.schedule("bills", "ada", Reminder.in(MINUTE)));
        cluster.advance(ofHours(2));

        assertThat(attempts)
                .hasSize(10)
                .map(Occurrence::id)
                .containsOnly(attempts.get(0).id());
        for (int retry = 1; retry < 10; retry++) {
            Duration backoff = ofSeconds(1L << (retry - 1));
            assertThat(times.get(retry).minus(times.get(retry - 1))).isBetween(backoff, backoff.plusSeconds(1));
        }
        assertThat(reminders.find("bills", "ada").map(ReminderStatus::isFailed)).hasValue(true);
    }

    @Test
    @P2pCluster(nodes = 2)
    void reminderIsReplacedByItsNameAndWaitsForAListener(InMemoryCluster cluster) {
        cluster.awaitConnected();
        Reminders reminders = cluster.node(0).p2p().reminders();
        List<Byte> fired = new ArrayList<>();
        done(cluster, reminders.schedule("calls", "ada", Reminder.in(MINUTE).payload(new byte[] {1})));
        done(
                cluster,
                reminders.schedule(
                        "calls",
                        "ada",
                        Reminder.in(MINUTE).payload(new byte[] {2}).onTwoNodes()));
        cluster.crash(cluster.node(0));
        cluster.advance(ofHours(1));

        cluster.node(1)
                .p2p()
                .reminders()
                .handle("calls", run -> fired.add(run.payload().get()));
        cluster.advance(ofMinutes(2));

        assertThat(fired).containsExactly((byte) 2);
    }

    @Test
    @P2pCluster(nodes = 1)
    void sizesAreAcceptedUpToTheirLimits(InMemoryCluster cluster) {
        Reminders reminders = cluster.node(0).p2p().reminders();
        ReplicatedMap<String, String> map =
                cluster.node(0).p2p().maps().map("m".repeat(100), MapFormat.TEXT, MapFormat.TEXT);

        done(
                cluster,
                reminders.schedule(
                        "t".repeat(100), "n".repeat(250), Reminder.in(MINUTE).payload(new byte[32 << 10])));
        done(cluster, map.put("k".repeat(400), "v".repeat(64_000)));

        assertThatIllegalArgumentException().isThrownBy(() -> map.put("k".repeat(401), "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> map.put("k", "v".repeat(64_001)));
    }

    @Test
    @P2pCluster(nodes = 3)
    void higherPriorityDisplacesNoLeaderButSucceedsItWithAGreaterToken(InMemoryCluster cluster) {
        cluster.awaitConnected();
        Candidacy first = campaign(cluster, 0, CandidacyOptions.builder());
        Candidacy second = campaign(cluster, 1, CandidacyOptions.builder());
        Candidacy preferred = campaign(cluster, 2, CandidacyOptions.builder().priority(1));
        long term = first.leadership().orElseThrow().fence().term();

        cluster.crash(cluster.node(0));
        cluster.advance(MINUTE);

        assertThat(second.leadership()).isEmpty();
        assertThat(preferred.leadership().orElseThrow().fence().term()).isGreaterThan(term);
    }

    @Test
    @P2pCluster(nodes = 2)
    void ephemeralEntryReappearsWhenAPartitionHeals(InMemoryCluster cluster) {
        cluster.awaitConnected();
        ReplicatedMap<String, String> seen = shelves(cluster.node(0));
        shelves(cluster.node(1)).putEphemeral("front", "open");
        cluster.advance(MINUTE);
        cluster.partition(cluster.node(1));
        cluster.advance(MINUTE);
        assertThat(seen.get("front")).isEmpty();

        cluster.heal();
        cluster.advance(ofMinutes(10));

        assertThat(seen.get("front")).hasValue("open");
    }

    private static Candidacy campaign(InMemoryCluster cluster, int node, CandidacyOptions.Builder options) {
        Candidacy candidacy = cluster.node(node).p2p().leaders().campaign("desk", options.build());
        cluster.advance(MINUTE);
        return candidacy;
    }

    private static ReplicatedMap<String, String> shelves(TestNode node) {
        return node.p2p().maps().map("shelves", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void done(InMemoryCluster cluster, CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        cluster.advanceUntil(future::isDone, MINUTE);
        assertThat(future).isCompleted();
    }
}
