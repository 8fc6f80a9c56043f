package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has reached none of its seed nodes warns at its stop if it has the only copy of its writes. */
@Tag("long")
@Tag("extended")
class CutOffStopTests {

    private static final String SEEDS = "barrel.p2p.contact-nodes=";
    private static final String SILENT = "10.9.9.9:9100";
    private static final Duration WHILE = Duration.ofSeconds(20);

    private VirtualCluster cluster;

    @BeforeEach
    void createCluster(@TempDir Path directory) {
        cluster = new VirtualCluster(directory);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void nodeBehindBlockedUdpWarnsWithItsCountsAndItsDirectory() {
        cluster.start("web");
        Instance job = cluster.add("job");
        cluster.isolate(job);

        writeAndStop(job.start());

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("reached none of its seed nodes", "(it has 1 map entry)", job.dataDir.toString());
    }

    @Test
    void reminderIsAWriteToo() {
        Instance job = cluster.start("job", SEEDS + SILENT);
        cluster.advance(WHILE);
        cluster.join(job.node().reminders().schedule("mail", "ada", Reminder.in(Duration.ofDays(1))));

        job.stop();

        assertThat(warnings()).singleElement().asString().contains("(it has 1 reminder or job)");
    }

    @Test
    void onlySeedNodeMayBeOnTheSameHost() {
        Instance job = cluster.add("job");

        writeAndStop(job.start(SEEDS + job.host.address().host() + ":9200"));

        assertThat(warnings()).singleElement().asString().contains("reached none of its seed nodes");
    }

    @Test
    void storedEntriesAndJobsAreNoWrites() {
        Instance pod = cluster.start("pod");
        writeAndStop(pod);
        pod.start(SEEDS + SILENT);
        pod.node().schedules().schedule("report", Recurrence.every(Duration.ofSeconds(1)), run -> {});
        cluster.advance(WHILE);

        pod.stop();

        assertThat(warnings()).isEmpty();
    }

    @Test
    void databaseHoldsTheWrites() {
        writeAndStop(cluster.add("job").database(cluster.newDatabase()).start(SEEDS + SILENT));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void membersWithARetiredSeedNodeStopQuietly() {
        Instance first = cluster.start("first", SEEDS + SILENT);
        cluster.advance(WHILE);
        Instance second = cluster.start("second", SEEDS + SILENT + "," + first.address());

        writeAndStop(second);
        writeAndStop(first);

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HOST:9100", "HOST:9100,HOST:9101,localhost:9102,127.0.0.2:9100", "killed@HOST:9101"})
    void loneNodeOnALaptopStopsQuietly(String seeds) {
        Instance laptop = cluster.add("laptop");

        writeAndStop(
                laptop.start(SEEDS + seeds.replace("HOST", laptop.host.address().host())));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void endpointFileOfAKilledNodeFromAFormerAddressOfThisHostIsNoSeedNode() throws IOException {
        Instance laptop = cluster.add("laptop");
        new FileDiscovery(laptop.dataDir.resolve("discovery"))
                .announce(new Peer(NodeId.of("killed@test"), new PeerAddress("10.9.9.9", 9_101)));

        writeAndStop(laptop.start("barrel.p2p.discovery.backends=file"));

        assertThat(warnings()).isEmpty();
    }

    private void writeAndStop(Instance instance) {
        cluster.advance(WHILE);
        cluster.join(instance.map("flags").put("sale", "on"));
        instance.stop();
    }

    private List<String> warnings() {
        return cluster.log.alarms().stream()
                .map(LogCapture.Line::text)
                .filter(text -> text.startsWith("Stopping"))
                .toList();
    }
}
