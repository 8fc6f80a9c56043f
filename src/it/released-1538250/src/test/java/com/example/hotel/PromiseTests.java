package com.example.hotel;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.test.junit.P2pCluster;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The guarantees and formulas of the release's manual, mostly in virtual time. Each comment names the page. */
class PromiseTests {

    private static final Duration MINUTE = ofMinutes(1);

    /** configure-authentication.md. Only real handshakes make room for a pin. */
    @Test
    void pinsNeverExpire() {
        try (TestCluster cluster = TestCluster.quic(2)) {
            cluster.awaitConnected();
            TrustStore pins = cluster.node(0).p2p().trustStore();
            for (int i = 0; i < 300; i++) {
                pins.pin(NodeId.of("branch-" + i + "@hotel"), PublicKey.of(new byte[32]), Pin.Source.TOFU);
            }

            TestNode added = cluster.add();
            cluster.await(() -> pins.find(added.name()).isPresent(), MINUTE);

            assertThat(pins.pins()).hasSize(302);
        }
    }


    /** schedules.md */
    @Test
    @P2pCluster(nodes = 2)
    void fixedRateCountsFromTheEpochAndEachTickRunsOnce(InMemoryCluster cluster) {
        List<Instant> ticks = new ArrayList<>();
        cluster.awaitConnected();
        cluster.advance(ofMinutes(7));
        for (TestNode node : cluster.nodes()) {
            node.p2p().schedules().schedule("audit", Recurrence.every(ofMinutes(15)), run -> ticks.add(run.scheduledFor()));
        }

        cluster.advance(ofHours(1));

        assertThat(ticks).hasSize(4).doesNotHaveDuplicates().allMatch(tick -> tick.getEpochSecond() % 900 == 0);
    }

    /** schedules.md */
    @Test
    @P2pCluster(nodes = 1)
    void missedTicksRunOnceOrAllOrNotAtAll(InMemoryCluster cluster) {
        TestNode node = cluster.node(0);
        List<String> runs = new ArrayList<>();
        Runnable declare = () -> {
            for (Missed missed : Missed.values()) {
                JobOptions options = JobOptions.builder().missed(missed).build();
                node.p2p().schedules().schedule(missed.name(), Recurrence.every(ofHours(1)), options, run -> runs.add(run.job()));
            }
        };
        declare.run();
        cluster.advanceUntil(() -> runs.size() == 3, ofHours(2));
        cluster.advance(ofMinutes(10));
        runs.clear();

        cluster.crash(node);
        cluster.advance(ofHours(3));
        cluster.restart(node);
        cluster.advance(ofMinutes(5));

        assertThat(runs).containsExactlyInAnyOrder("ONCE", "ALL", "ALL", "ALL");
    }

    /** schedules.md and reminders.md */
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

        assertThat(attempts).hasSize(10).map(Occurrence::id).containsOnly(attempts.get(0).id());
        for (int retry = 1; retry < 10; retry++) {
            Duration backoff = ofSeconds(1L << (retry - 1));
            assertThat(times.get(retry).minus(times.get(retry - 1))).isBetween(backoff, backoff.plusSeconds(1));
        }
        assertThat(reminders.find("bills", "ada").map(ReminderStatus::isFailed)).hasValue(true);
    }

    /** reminders.md */
    @Test
    @P2pCluster(nodes = 2)
    void reminderIsReplacedByItsNameAndWaitsForAListener(InMemoryCluster cluster) {
        cluster.awaitConnected();
        Reminders reminders = cluster.node(0).p2p().reminders();
        List<Byte> fired = new ArrayList<>();
        done(cluster, reminders.schedule("calls", "ada", Reminder.in(MINUTE).payload(new byte[] {1})));
        done(cluster, reminders.schedule("calls", "ada", Reminder.in(MINUTE).payload(new byte[] {2}).onTwoNodes()));
        cluster.crash(cluster.node(0));
        cluster.advance(ofHours(1));

        cluster.node(1).p2p().reminders().handle("calls", run -> fired.add(run.payload().get()));
        cluster.advance(ofMinutes(2));

        assertThat(fired).containsExactly((byte) 2);
    }

    /** reminders.md and limits.md */
    @Test
    @P2pCluster(nodes = 1)
    void sizesAreAcceptedUpToTheirLimits(InMemoryCluster cluster) {
        Reminders reminders = cluster.node(0).p2p().reminders();
        ReplicatedMap<String, String> map = cluster.node(0).p2p().maps().map("m".repeat(100), MapFormat.TEXT, MapFormat.TEXT);

        done(cluster, reminders.schedule("t".repeat(100), "n".repeat(250), Reminder.in(MINUTE).payload(new byte[32 << 10])));
        done(cluster, map.put("k".repeat(400), "v".repeat(64_000)));

        assertThatIllegalArgumentException().isThrownBy(() -> map.put("k".repeat(401), "v"));
        assertThatIllegalArgumentException().isThrownBy(() -> map.put("k", "v".repeat(64_001)));
    }

    /** maps.md */
    @Test
    @P2pCluster(nodes = 2)
    void bothSidesOfAPartitionWriteAndTheLastChangeWins(InMemoryCluster cluster) {
        cluster.awaitConnected();
        ReplicatedMap<String, String> one = rooms(cluster.node(0));
        ReplicatedMap<String, String> other = rooms(cluster.node(1));
        cluster.partition(cluster.node(1));
        for (String room : List.of("101", "102", "103")) {
            done(cluster, one.put(room, "earlier"));
        }
        cluster.advance(MINUTE);
        done(cluster, other.put("101", "later"));
        done(cluster, other.remove("102"));

        cluster.heal();
        cluster.advance(ofMinutes(10));

        assertThat(List.of(one, other)).allSatisfy(map -> assertThat(map.snapshot())
                .hasSize(2)
                .containsEntry("101", "later")
                .containsEntry("103", "earlier"));
    }

    /** leaders.md */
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

    /** leaders.md */
    @Test
    @P2pCluster(nodes = 3)
    void onlyTheSideWithTheQuorumHasALeader(InMemoryCluster cluster) {
        cluster.awaitConnected();
        List<Candidacy> candidacies = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            candidacies.add(campaign(cluster, node, CandidacyOptions.builder().minimumCandidates(2)));
        }
        Candidacy leader = candidacies.stream().filter(one -> one.leadership().isPresent()).findAny().orElseThrow();

        cluster.partition(cluster.node(candidacies.indexOf(leader)));
        cluster.advance(MINUTE);

        assertThat(candidacies).filteredOn(one -> one.leadership().isPresent()).singleElement().isNotSameAs(leader);
    }


    private static Candidacy campaign(InMemoryCluster cluster, int node, CandidacyOptions.Builder options) {
        Candidacy candidacy = cluster.node(node).p2p().leaders().campaign("desk", options.build());
        cluster.advance(MINUTE);
        return candidacy;
    }

    private static ReplicatedMap<String, String> rooms(TestNode node) {
        return node.p2p().maps().map("rooms", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void done(InMemoryCluster cluster, CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        cluster.advanceUntil(future::isDone, MINUTE);
        assertThat(future).isCompleted();
    }
}
