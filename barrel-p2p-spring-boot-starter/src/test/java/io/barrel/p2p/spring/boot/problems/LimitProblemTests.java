package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.map.MapFullException;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.context.support.GenericApplicationContext;

/** The problems of limits, of data that is incomplete or unreadable, and of what has less effect than expected. */
class LimitProblemTests extends ProblemRows {

    private static final String LARGE = "v".repeat(60_000);

    private boolean broken = true;

    private static ReplicatedMap<String, String> prices(Instance instance) {
        return instance.bean(P2pMaps.class).map("prices", String.class, String.class);
    }

    private static Path store(Instance instance) {
        return instance.dataDir.resolve("store/coordination.db");
    }

    private static Consumer<GenericApplicationContext> with(PartConfig part) {
        return beans -> beans.registerBean(BarrelP2pCustomizer.class, () -> node -> node.with(part));
    }

    @Row(ProblemCode.CAPACITY_REACHED)
    void anotherNodeFillsTheShareOfTheHeap() {
        Instance a = cluster.add("a").beans(with(new HeapSize(4 << 20))).start();
        Instance b = cluster.add("b").beans(with(new HeapSize(4 << 20))).start();
        absentOn(a);
        assertThatThrownBy(() -> IntStream.range(0, 100)
                        .forEach(key -> cluster.join(prices(b).put("k" + key, LARGE))))
                .hasCauseInstanceOf(MapFullException.class);
        begins("error", "heap");
        endsAfter("Remove map entries", () -> cluster.join(prices(a).clear()));
        assertThat(b.problems()).isEmpty();
    }

    @Row(ProblemCode.CAPACITY_REACHED)
    void mapRefusesAKey() {
        Instance a = cluster.start("a", "barrel.p2p.map.maps.prices.max-entries=1");
        cluster.join(prices(a).put("tea", "3"));
        absentOn(a);
        prices(a).put("coffee", "4");
        begins("error", "map:prices");
        endsAfter("Remove entries", () -> cluster.join(prices(a).remove("tea")));
    }

    @Row(ProblemCode.CAPACITY_REACHED)
    void everyReminderHasItsOwnTopic() {
        Instance a = cluster.start("a");
        Reminders reminders = a.node().reminders();
        absentOn(a);
        for (int topic = 0; topic <= Reminders.MAX_TOPICS; topic++) {
            reminders.schedule("order-" + topic, "due", Reminder.in(Duration.ofDays(1)));
        }
        begins("error", "topics");
        endsAfter("Cancel the reminders", () -> cluster.join(reminders.cancel("order-0", "due")));
    }

    @Row(ProblemCode.DATA_UNREADABLE)
    void valueHasAnotherType() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        cluster.join(prices(b).put("tea", "three"));
        absentOn(a);
        ReplicatedMap<String, Integer> numbers = a.bean(P2pMaps.class).map("prices", String.class, Integer.class);
        assertThatThrownBy(() -> numbers.get("tea")).isInstanceOf(IllegalStateException.class);
        begins("warning", "map:prices");
        endsAfter("overwrite", () -> cluster.join(numbers.put("tea", 3)));
    }

    @Row(ProblemCode.DATA_UNREADABLE)
    void handlerCannotReadARecurrence() {
        Instance a = cluster.start("a");
        Reminders other = cluster.start("b").node().reminders();
        a.node().reminders().handle("tides", run -> {});
        absentOn(a);
        broken = false;
        other.recurrences("tide", text -> new Tide());
        cluster.join(other.schedule("tides", "dover", Reminder.every(new Tide())));
        assertThat(begins("warning", "topic:tides")).contains("tide:high").doesNotContain("dover");
        endsAfter("cancel the reminder", () -> cluster.join(other.cancel("tides", "dover")));
    }

    @Row(ProblemCode.JOB_FAILING)
    void recurrenceOfAJobThrows() {
        Instance a = cluster.start("a");
        absentOn(a);
        a.node().schedules().schedule("sail", new Tide(), run -> {});
        assertThat(begins("error", "sail")).contains("no almanac");
        endsAfter("Fix the recurrence", () -> broken = false);
    }

    @Row(ProblemCode.STORE_DAMAGED)
    void storeIsOverwritten() throws IOException {
        Instance a = cluster.start("a");
        cluster.join(prices(a).put("tea", "3"));
        absentOn(a);
        a.stop();
        Files.writeString(store(a), LARGE);
        Path damaged = a.start().node().store().damaged().orElseThrow();
        begins("warning", "coordination.db");
        endsAfter("delete " + damaged, () -> Files.delete(damaged));
    }

    @Row(ProblemCode.STORE_DAMAGED)
    void storeIsCopiedWithoutItsLog() throws IOException {
        Instance a = cluster.start("a");
        cluster.join(prices(a).put("tea", "3"));
        absentOn(a);
        Path old = Files.copy(store(a), store(a).resolveSibling("old.db"));
        Files.copy(Path.of(store(a) + "-wal"), Path.of(old + "-wal"));
        a.stop();
        Files.copy(old, store(a), StandardCopyOption.REPLACE_EXISTING);
        assertThat(prices(a.start()).get("tea")).isEmpty();
        begins("warning", "coordination.db-wal");
        endsAfter("import old.db. Then restart", () -> {
            a.node().backups().importFile("old.db", ImportMode.KEEP_VERSIONS);
            a.start();
        });
        assertThat(prices(a).get("tea")).contains("3");
    }

    @Row(ProblemCode.LOCK_ORPHANED)
    void holderOfALockCrashes() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        lock(b, "digest");
        cluster.join(lock(b, "finished").release());
        absentOn(a);
        b.crash();
        assertThat(begins("warning", "digest")).contains("b@test");
        endsAfter("free the lock", () -> cluster.join(a.node().shedLocks().free("digest")));
    }

    @Row(ProblemCode.LOCK_ORPHANED)
    void holderOfALockCrashesAndReturns() {
        Instance a = cluster.start("a");
        lock(a, "digest");
        absentOn(a);
        a.crash();
        a.start();
        begins("warning", "digest");
        endsAfter("free the lock", () -> cluster.join(a.node().shedLocks().free("digest")));
    }

    private Lease lock(Instance instance, String name) {
        Lease lease = instance.node().shedLocks().acquire(name, Duration.ofDays(2), Duration.ofDays(1), null);
        assertThat(cluster.join(lease.granted())).isEqualTo(Lease.Result.DONE);
        return lease;
    }

    @Row(ProblemCode.EVENTS_DROPPED)
    void listenerBlocks() {
        Instance a = cluster.start("a");
        absentOn(a);
        Subscription slow = a.node().subscribe(event -> {
            if (broken) {
                broken = false;
                for (int service = 0; service < 5_000; service++) {
                    offer(a, "s" + service);
                }
                cluster.advance(Duration.ofSeconds(1));
            }
        });
        offer(a, "first");
        begins("error", null);
        endsAfter("Move slow work out of the listeners", slow::close);
    }

    private static void offer(Instance instance, String service) {
        instance.node()
                .services()
                .register(service, Map.of(), message -> CompletableFuture.completedFuture(message.payload()));
    }

    @Row(ProblemCode.CONFIGURATION_IGNORED)
    void propertyIsMisspelled() {
        Instance a = cluster.start("a");
        absentOn(a);
        a.start("barrel.p2p.max-pins=9");
        begins("warning", "barrel.p2p.max-pins");
        endsAfter("remove it", () -> a.start("barrel.p2p.max-pins"));
    }

    @Row(ProblemCode.CONFIGURATION_IGNORED)
    void optionOfAMapIsMisspelled() {
        Instance a = cluster.start("a");
        absentOn(a);
        a.start("barrel.p2p.map.maps.prices.ttl=1m");
        begins("warning", "barrel.p2p.map.maps.prices.ttl");
        endsAfter("remove it", () -> a.start("barrel.p2p.map.maps.prices.ttl"));
    }

    @Row(ProblemCode.CONFIGURATION_IGNORED)
    void propertyInTheMapHasTheWrongType() {
        Instance a = cluster.add("a")
                .sources(Shop.class, ConfigurationPropertiesRebinderAutoConfiguration.class)
                .start("barrel.p2p.map.properties=shop");
        absentOn(a);
        cluster.join(a.map("properties").put("shop.limit", "many"));
        begins("warning", "shop.limit");
        endsAfter("Correct", () -> cluster.join(a.map("properties").put("shop.limit", "3")));
        assertThat(a.bean(Shop.class).limit).isEqualTo(3);
    }

    @Row(ProblemCode.LEASE_UNAVAILABLE)
    void arbiterCannotBeReached() {
        Instance a = cluster.add("a").database(cluster.newDatabase()).start();
        campaign(a, Guarantee.EXCLUSIVE);
        absentOn(a);
        a.databaseReachable = false;
        begins("warning", "election:rollup");
        endsAfter("Check the database", () -> a.databaseReachable = true);
    }

    @Row(ProblemCode.LEASE_UNAVAILABLE)
    void leaderGivesWayWhileItCannotReachTheArbiter() {
        VirtualDatabase database = cluster.newDatabase();
        Instance a = cluster.add("a").database(database).start();
        Instance b = cluster.add("b").database(database).start();
        campaign(a, Guarantee.EXCLUSIVE);
        absentOn(a);
        campaign(b, Guarantee.EXCLUSIVE);
        a.databaseReachable = false;
        begins("warning", "election:rollup");
        cluster.advance(Duration.ofMinutes(1));
        endsAfter("Check the database", () -> {
            a.databaseReachable = true;
            cluster.advance(Duration.ofSeconds(10));
            assertThat(a.metered(ProblemCode.LEASE_UNAVAILABLE)).isZero();
        });
    }

    @Row(ProblemCode.GUARANTEE_WEAKENED)
    void candidateTakesNoLease() {
        VirtualDatabase database = cluster.newDatabase();
        Instance a = cluster.add("a").database(database).start();
        Instance b = cluster.add("b").database(database).start();
        campaign(a, Guarantee.EXCLUSIVE);
        absentOn(a);
        campaign(b, Guarantee.BEST_EFFORT);
        assertThat(begins("warning", "leader:rollup")).contains("b@test");
        endsAfter("set the guarantee EXCLUSIVE there too", () -> campaign(b.start(), Guarantee.EXCLUSIVE));
    }

    @Row(ProblemCode.GUARANTEE_WEAKENED)
    void locksAreExclusiveOnOneNodeOnly() {
        String guarantee = "barrel.p2p.shedlock.guarantee";
        VirtualDatabase database = cluster.newDatabase();
        Instance a = cluster.add("a").database(database).start();
        Instance b = cluster.add("b").database(database).start();
        lock(a, "digest");
        lock(b, "report");
        absentOn(a);
        lock(b.start(guarantee + "=best-effort"), "invoices");
        assertThat(begins("warning", "shedlock")).contains("b@test");
        endsAfter(guarantee, () -> lock(b.start(guarantee), "rollup"));
    }

    @Row(ProblemCode.GUARANTEE_WEAKENED)
    void runsAreForgottenBeforeTombstones() {
        Instance a = cluster.add("a").database(cluster.newDatabase()).start();
        absentOn(a);
        a.start("barrel.p2p.jdbc.exactly-once.enabled=true", "barrel.p2p.jdbc.exactly-once.retention=1m");
        begins("warning", "exactlyOnce");
        endsAfter("Raise the first", () -> a.start("barrel.p2p.jdbc.exactly-once.retention=30d"));
    }

    @Row(ProblemCode.DATABASE_FAILING)
    void rowsOfFreeLocksCannotBeDeleted() {
        VirtualDatabase database = cluster.newDatabase();
        Instance a = cluster.add("a").database(database).start();
        lock(a, "first");
        database.jdbc().execute("""
                insert into p2p_lease select cluster_name, 'lock:' || x, '', '', 'a', x + 1, 0, 0
                from p2p_lease, system_range(1, 1100);
                create table kept as select cluster_name, lease_name, scope_name from p2p_lease;
                alter table kept add foreign key (cluster_name, lease_name, scope_name) references p2p_lease""");
        absentOn(a);
        IntStream.range(0, 64).forEach(order -> lock(a, "order-" + order));
        begins("warning", "p2p_lease");
        endsAfter("64 new lock names", () -> {
            database.jdbc().execute("drop table kept");
            IntStream.range(64, 128).forEach(order -> lock(a, "order-" + order));
        });
    }

    private static void campaign(Instance instance, Guarantee guarantee) {
        instance.node()
                .leaders()
                .campaign(
                        "rollup",
                        CandidacyOptions.builder().guarantee(guarantee).build());
    }

    private final class Tide implements Recurrence {
        @Override
        public String text() {
            return "tide:high";
        }

        @Override
        public Instant after(Instant time) {
            if (broken) {
                throw new IllegalStateException("no almanac");
            }
            return time.plusSeconds(20);
        }
    }

    @EnableConfigurationProperties
    @ConfigurationProperties("shop")
    static class Shop {
        int limit;

        public void setLimit(int limit) {
            this.limit = limit;
        }
    }
}
