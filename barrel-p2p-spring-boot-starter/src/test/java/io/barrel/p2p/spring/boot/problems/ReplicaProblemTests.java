package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.test.internal.memory.MemoryStore;
import java.time.Duration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.support.GenericApplicationContext;

/** The problems of replicated data. */
class ReplicaProblemTests extends ProblemRows {

    /** Has room for 600 kB of data, or about 1,650 tombstones of long keys. */
    private static void smallHeap(GenericApplicationContext beans) {
        beans.registerBean(BarrelP2pCustomizer.class, () -> node -> node.with(new HeapSize(1_500_000)));
    }

    @Row(ProblemCode.NOT_SYNCHRONIZED)
    void dataOfTheClusterExceedsTheHeap() {
        Instance a = cluster.start("a");
        Instance b = cluster.add("b").beans(ReplicaProblemTests::smallHeap).start();
        absentOn(b);

        for (int i = 0; i < 100; i++) {
            cluster.join(a.map("photos").put("photo-" + i, "x".repeat(20_000)));
        }

        begins("error", null);
        endsAfter("more heap", () -> b.beans(none -> {}).start());
    }

    @Row(ProblemCode.TOMBSTONES_DROPPED)
    void purgeDuringANetworkPartition() {
        Instance a = cluster.add("a")
                .beans(ReplicaProblemTests::smallHeap)
                .store(new MemoryStore())
                .start();
        Instance b = cluster.add("b").store(new MemoryStore()).start();
        absentOn(a);

        cluster.isolate(b);
        cluster.advance(Duration.ofMinutes(1));
        for (int i = 0; i < 2_000; i++) {
            cluster.join(a.map("sessions").remove("k".repeat(200) + i));
            cluster.advance(Duration.ofMillis(1));
        }

        assertThat(begins("warning", null)).contains("b@test");
        endsAfter("Repeat the removals", () -> {
            cluster.network.heal();
            cluster.advance(Duration.ofMinutes(10));
            // No node can tell that it was done, so the problem lasts an hour.
            cluster.advance(Duration.ofHours(1));
        });
    }

    @Row(ProblemCode.ENTRIES_SET_ASIDE)
    void nodeReturnsAfterTheTombstoneRetention() {
        String retention = "barrel.p2p.replica.tombstone-retention=5m";
        Instance a = cluster.start("a", retention);
        Instance b = cluster.start("b", retention);
        cluster.join(a.map("flags").put("sale", "on"));
        absentOn(b);

        b.stop();
        cluster.advance(Duration.ofMinutes(1));
        cluster.join(a.map("flags").remove("sale"));
        cluster.advance(Duration.ofMinutes(15));
        Backups backups = b.start().node().backups();

        begins("warning", generatedSubject());
        endsAfter("delete", () -> backups.files().forEach(file -> backups.delete(file.name())));
    }

    @Row(ProblemCode.FOREIGN_DATA)
    void diskOfProductionStartsInStaging() {
        Instance a = cluster.start("a");
        cluster.join(a.map("flags").put("payments", "live"));
        absentOn(a);

        a.start("barrel.p2p.cookie=the-secret-of-staging");

        String owner = begins("error", "directory").replaceFirst(".*\\((.+)\\).*", "$1");
        assertThat(a.bean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.REFUSING_TRAFFIC);
        String setting = "barrel.p2p.adopt-data-of=" + owner;
        endsAfter(setting, () -> a.start(setting));
        assertThat(a.map("flags").get("payments")).hasValue("live");
    }

    @Row(ProblemCode.WRONG_CLOCK)
    void clockJumps() {
        cluster.start("a");
        Instance b = cluster.start("b");
        absentOn(b);

        b.host.clockAhead(Duration.ofHours(1));

        begins("error", null);
        assertThat(cluster.log.alarms()).extracting(LogCapture.Line::logger).contains("io.barrel.p2p.Problems");
        endsAfter("NTP", () -> b.host.clockAhead(Duration.ZERO));
    }

    @Row(ProblemCode.STORE_FAILING)
    void diskIsFull() {
        MemoryStore disk = new MemoryStore();
        Instance a = cluster.add("a").store(disk).start();
        absentOn(a);

        disk.fail(StoreException.Reason.DISK_FULL);
        a.map("flags").put("sale", "on");

        begins("error", null);
        endsAfter("free space", () -> disk.fail(null));
    }

    @Row(ProblemCode.STORE_FAILING)
    void diskIsSlow() {
        MemoryStore disk = new MemoryStore();
        Instance a = cluster.add("a").store(disk).start();
        absentOn(a);

        disk.fail(StoreException.Reason.BUSY);
        a.map("flags").put("sale", "on");

        begins("error", null);
        endsAfter("a faster disk", () -> disk.fail(null));
    }
}
