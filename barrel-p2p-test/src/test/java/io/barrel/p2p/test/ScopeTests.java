package io.barrel.p2p.test;

import static io.barrel.p2p.test.ScopedApplications.NAME;
import static io.barrel.p2p.test.ScopedApplications.PARTITIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.JobUnattended;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.test.ScopedApplications.Idle;
import io.barrel.p2p.test.ScopedApplications.Instance;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications that use the same names in one cluster, under virtual time. */
@Tag("long")
class ScopeTests {

    private static final Duration SETTLED = Duration.ofSeconds(30);
    private static final KeyHash KEY = KeyHash.of("key");

    @Test
    void applicationsWithScopesEachHaveTheirJobLeaderShardsAndCache() {
        try (ScopedApplications all = new ScopedApplications(1)) {
            List<Instance> orders = List.of(all.start("orders", "orders"), all.start("orders", "orders"));
            Instance billing = all.start("billing", "billing");
            Instance legacy = all.start("legacy", null);
            all.run(SETTLED);
            Instant since = all.cluster.clock().instant();

            evict(orders.get(0));
            all.run(Duration.ofSeconds(10));

            Stream.of("orders", "billing", "legacy").forEach(application -> assertAtWork(all, application, since));
            assertThat(orders.get(1).evicted()).containsExactly(KEY);
            assertThat(billing.evicted()).isEmpty();
            assertThat(legacy.evicted()).isEmpty();
            assertThat(all.cluster.nodes())
                    .allMatch(node -> node.p2p().nameConflicts().isEmpty());
        }
    }

    @Test
    void applicationsWithTheSameScopeShareTheirNames() {
        try (ScopedApplications all = new ScopedApplications(2)) {
            Instance orders = all.start("orders", "shop");
            Instance billing = all.start("billing", "shop");
            all.run(SETTLED);
            evict(orders);
            all.run(Duration.ofSeconds(5));

            assertThat(all.leaders("orders") + all.leaders("billing")).isOne();
            assertThat(Stream.of("orders", "billing").flatMap(application -> all.runs(application).stream()))
                    .extracting(run -> run.id())
                    .isNotEmpty()
                    .doesNotHaveDuplicates();
            assertThat(billing.evicted()).containsExactly(KEY);
            assertThat(orders.p2p().nameConflicts()).isEmpty();
        }
    }

    @Test
    void remindersCrossScopes() {
        try (ScopedApplications all = new ScopedApplications(3)) {
            List<String> came = new ArrayList<>();
            Instance orders = all.start("orders", "orders");
            Stream.of(all.start("billing", "billing"), all.start("mail", "mail"))
                    .forEach(instance -> instance.p2p().reminders().handle("due", due -> came.add(due.job())));
            all.run(SETTLED);

            var unused = orders.p2p().reminders().schedule("due", "invoice", Reminder.in(Duration.ofSeconds(1)));
            all.run(Duration.ofSeconds(5));

            assertThat(came).containsExactly("invoice");
        }
    }

    @Test
    void bothApplicationsReportAnUnscopedNameUntilOneHasAScope() {
        try (ScopedApplications all = new ScopedApplications(4)) {
            Instance orders = all.start("orders", null);
            Instance billing = all.start("billing", null);
            all.run(SETTLED);
            assertThat(orders.p2p().nameConflicts()).containsExactlyElementsOf(conflictsWith("billing"));
            assertThat(billing.p2p().nameConflicts()).containsExactlyElementsOf(conflictsWith("orders"));
            assertThat(all.cluster.node(0).p2p().nameConflicts()).isEmpty();

            all.start("billing", "billing");
            all.run(Duration.ofSeconds(5));
            all.stop(billing);
            all.run(Duration.ofSeconds(10));
            Instant since = all.cluster.clock().instant();
            all.run(Duration.ofSeconds(10));

            assertThat(orders.p2p().nameConflicts()).isEmpty();
            assertAtWork(all, "orders", since);
            assertAtWork(all, "billing", since);
        }
    }

    @Test
    void laterApplicationTakesNothingAndDoesNotDecideTheNumberOfShards() {
        try (ScopedApplications all = new ScopedApplications(7)) {
            Instance old = all.start("orders", null);
            all.run(SETTLED);
            Instance billing = all.start("billing", null);
            billing.shards().close();
            all.run(Duration.ofSeconds(5));
            billing.p2p()
                    .shards()
                    .join(NAME, ShardOptions.builder().partitions(3).build(), new Idle());
            all.run(Duration.ofSeconds(5));
            Instant since = all.cluster.clock().instant();

            replace(all, old, null, new Random(7));
            all.run(SETTLED);

            assertAtWork(all, "orders", since);
            assertThat(all.runs("billing")).isEmpty();
            assertThat(billing.leads()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 500})
    void ofTwoApplicationsThatEnterTwoElectionsInOppositeOrderOneGetsBoth(int millisBetween) {
        try (InMemoryCluster cluster = twoApplications()) {
            cluster.node(0).p2p().leaders().campaign("a");
            cluster.node(1).p2p().leaders().campaign("b");
            cluster.advance(Duration.ofMillis(millisBetween));
            cluster.node(0).p2p().leaders().campaign("b");
            cluster.advance(Duration.ofMillis(millisBetween));
            cluster.node(1).p2p().leaders().campaign("a");

            assertOneGetsBoth(cluster);
        }
    }

    @Test
    void slowApplicationAlsoGetsTheElectionOfOneThatWaitsForIt() {
        try (InMemoryCluster cluster = twoApplications()) {
            cluster.node(0).p2p().leaders().campaign("a");
            cluster.advance(Duration.ofMillis(100));
            cluster.node(1).p2p().leaders().campaign("a");
            cluster.node(1).p2p().leaders().campaign("b");
            cluster.advance(Duration.ofSeconds(5));
            cluster.node(0).p2p().leaders().campaign("b");

            assertOneGetsBoth(cluster);
        }
    }

    private static InMemoryCluster twoApplications() {
        return TestCluster.builder(2)
                .configure((node, index) -> node.with(Scope.of(index == 0 ? "orders" : "billing", null)))
                .inMemory();
    }

    private static void assertOneGetsBoth(InMemoryCluster cluster) {
        cluster.advance(SETTLED);
        assertThat(cluster.nodes())
                .map(TestNode::p2p)
                .map(node -> List.of(
                        node.leaders().isLeader("a"),
                        node.leaders().isLeader("b"),
                        node.nameCheck().obstacle().isEmpty()))
                .containsExactlyInAnyOrder(List.of(true, true, true), List.of(false, false, false));
    }

    @Test
    void scopedNodeDoesNotWaitForASuccessorOfAnotherApplication() {
        try (ScopedApplications all = new ScopedApplications(6)) {
            all.acknowledgeConflicts();
            Instance old = all.start("orders", null);
            all.run(SETTLED);
            Instance billing = all.start("billing", null);
            all.run(Duration.ofSeconds(3));
            Instance scoped = all.start("orders", "orders");
            all.run(Duration.ofSeconds(3));
            assertThat(old.leads()).isTrue();

            old.candidacy().close();
            all.run(Duration.ofSeconds(2));

            assertThat(List.of(billing, scoped)).allMatch(Instance::leads);
        }
    }

    private static List<NameConflict> conflictsWith(String application) {
        return Stream.of(Kind.JOB, Kind.ELECTION, Kind.SHARDS)
                .map(kind -> new NameConflict(kind, NAME, application))
                .toList();
    }

    static LongStream seeds() {
        long from = Long.getLong("sim.from", 0);
        return LongStream.range(from, from + Seeds.count(2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void scopeIsTurnedOnAndOffAgainInRollingUpdates(long seed) {
        Random random = new Random(seed);
        try (ScopedApplications all = new ScopedApplications(seed)) {
            all.start("billing", "billing");
            List<Instance> replicas = IntStream.range(0, seed % 2 == 0 ? 1 : 3)
                    .mapToObj(index -> all.start("orders", null))
                    .toList();
            all.run(SETTLED);
            Instant since = all.cluster.clock().instant();

            for (String scope : new @Nullable String[] {"orders", null}) {
                replicas = replicas.stream()
                        .map(old -> replace(all, old, scope, random))
                        .toList();
                all.run(Duration.ofSeconds(6));
                assertAtWork(all, "orders", since);
                assertAtWork(all, "billing", since);
            }
        }
    }

    private static Instance replace(ScopedApplications all, Instance old, @Nullable String scope, Random random) {
        Instance successor = all.start(old.application(), scope);
        all.run(Duration.ofMillis(1_000 + random.nextInt(5_000)));
        old.evicted().clear();
        evict(old);
        evict(successor);
        all.run(Duration.ofSeconds(2));
        assertThat(old.evicted()).contains(KEY);
        assertThat(successor.evicted()).contains(KEY);
        all.stop(old);
        all.run(Duration.ofMillis(random.nextInt(3_000)));
        return successor;
    }

    @Test
    void jobKeepsItsHistoryIfNoInstanceRunsWhileTheScopeIsTurnedOn() {
        try (ScopedApplications all = new ScopedApplications(5)) {
            Instance old = all.start("orders", null);
            all.run(SETTLED);
            all.stop(old);
            int ran = all.runs("orders").size();
            all.run(Duration.ofSeconds(10));

            Instance scoped = all.start("orders", "orders");
            all.cluster.advanceUntil(() -> all.runs("orders").size() > ran, SETTLED);

            assertThat(all.runs("orders").get(ran).missed()).isGreaterThanOrEqualTo(9);
            assertThat(scoped.p2p().schedules().jobs().get(0).lastRuns())
                    .extracting(JobRun::node)
                    .contains(old.node().name());

            all.cluster.advance(Duration.ofMinutes(3));
            TestNode bystander = all.cluster.node(0);
            assertThat(bystander.events(JobUnattended.class)).isEmpty();
            assertThat(bystander.p2p().schedules().jobs())
                    .extracting(JobStatus::name)
                    .isEmpty();
        }
    }

    private static void evict(Instance instance) {
        var unused = instance.p2p().evictions().evict(NAME, KEY);
    }

    private static void assertAtWork(ScopedApplications all, String application, Instant since) {
        all.assertEachTickRanOnce(application, since);
        assertThat(all.leaders(application)).as("leaders of %s", application).isOne();
        assertThat(IntStream.range(0, PARTITIONS))
                .as("partitions of %s", application)
                .allMatch(partition -> all.owners(application, partition) == 1);
    }
}
