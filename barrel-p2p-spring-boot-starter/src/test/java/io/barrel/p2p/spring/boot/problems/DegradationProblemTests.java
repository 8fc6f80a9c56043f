package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.cache.P2pCaches;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.Ledger;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The problems with which a node goes on, but does less than it should. */
class DegradationProblemTests extends ProblemRows {

    private boolean broken;

    @Row(ProblemCode.CHECK_FAILED)
    void checkThrows() {
        Instance a = cluster.start("a");
        a.node().problems().check(() -> {
            if (broken) {
                throw new IllegalStateException("a defect");
            }
            return Stream.empty();
        });
        absentOn(a);
        broken = true;
        assertThat(begins("warning", null)).contains("a defect");
        endsAfter("report this", () -> broken = false);
    }

    @Row(ProblemCode.CACHE_DEGRADED)
    void keyHasNoPortableEquality() {
        Instance a = cluster.start("a");
        absentOn(a);
        cache(a).evict(new Object());
        begins("warning", "prices/keys");
        endsAfter("Use an id as the key", () -> cache(a.start()).evict(42));
    }

    private static Cache cache(Instance instance) {
        return Objects.requireNonNull(instance.bean(P2pCaches.class)
                .wrap(new ConcurrentMapCacheManager())
                .getCache("prices"));
    }

    @Row(ProblemCode.ENTRIES_IN_DOUBT)
    void nodeOfAnotherEnvironmentJoins() {
        Instance staging = cluster.start("staging");
        put(staging);
        staging.stop();
        Instance a = cluster.start("a");
        put(a);
        absentOn(a);
        staging.start("contact-nodes=" + a.address());
        assertThat(begins("warning", "merged maps")).contains("different clusters");
        endsAfter("its own cluster-name", () -> staging.start("cluster-name=staging", "contact-nodes="));
    }

    @Row(ProblemCode.ENTRIES_IN_DOUBT)
    void nodeStartsAloneWithAnOldDisk() {
        Instance a = cluster.start("a");
        Instance b = cluster.start("b");
        put(b);
        b.stop();
        a.stop();
        absentOn(b.start("barrel.p2p.contact-nodes=" + a.address()));
        cluster.advance(Duration.ofMinutes(2));
        assertThat(b.problems()).singleElement().asString().contains("not_joined", "stale data");
        b.stop();
        cluster.advance(Duration.ofDays(11));

        b.start();

        assertThat(begins("warning", "stale maps")).contains("its own 1 entry of maps");
        endsAfter("start one", a::start);
    }

    @Row(ProblemCode.GUARANTEE_WEAKENED)
    void transactionOfAnotherResourceBypassesTheOutbox() {
        Instance a = cluster.add("a").database(cluster.newDatabase()).start();
        absentOn(a);
        scheduleInTransaction(a, true);
        assertThat(begins("warning", "outbox")).contains("not a local transaction");
        endsAfter("transaction of the database", () -> scheduleInTransaction(a.start(), false));
    }

    private static void scheduleInTransaction(Instance instance, boolean foreign) {
        new TransactionTemplate(
                        foreign ? new Ledger() : new DataSourceTransactionManager(instance.bean(DataSource.class)))
                .executeWithoutResult(status -> instance.bean(Reminders.class).cancel("letters", "alice"));
    }

    private void put(Instance instance) {
        cluster.advance(Duration.ofMinutes(70));
        cluster.join(instance.bean(P2pMaps.class)
                .map("prices", String.class, String.class)
                .put(instance.name, "1"));
    }
}
