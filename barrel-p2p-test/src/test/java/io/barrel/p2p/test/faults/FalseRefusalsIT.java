package io.barrel.p2p.test.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barrel.testsupport.Namespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with default settings: neither pauses nor forged ICMP get a running member marked dead. */
@Tag("pre-release")
class FalseRefusalsIT {

    private static final int NODES = 3;
    private static final int PAUSES = Integer.getInteger("faults.pauses", 6);
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private ProcessCluster cluster;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        Namespaces.assumePermitted();
        cluster =
                new ProcessCluster(NODES, directory, Convergence.DIRECTORY.resolve("refusals"), TimingProfile.DEFAULT);
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void pausedMemberStaysAlive() {
        start();

        for (int i = 0; i < PAUSES; i++) {
            pause(1 + i % NODES);
        }

        assertNoneWasMarkedDead();
    }

    @Test
    void membersStayAliveWhileAFirewallRejectsPacketsBetweenThem() {
        start();
        long before = cluster.network().refusals(1);

        cluster.network().rejectOneWay(1, 2);
        cluster.network().rejectOneWay(2, 1);
        ProcessCluster.pass(Duration.ofSeconds(30));

        assertThat(cluster.network().refusals(1)).isGreaterThan(before);
        assertNoneWasMarkedDead();
    }

    @Test
    void pausedMemberStaysAliveIfRefusalsAreForgedOnOnePath() {
        start();
        long before = cluster.network().refusals(1);

        cluster.network().forgeRefusals(1, 3);
        pause(3);

        assertThat(cluster.network().refusals(1)).isGreaterThan(before);
        assertNoneWasMarkedDead();
    }

    @Test
    void pausedMemberStaysAliveIfAllPathsRefuseProbesFromTheStart() {
        cluster.network().forgeRefusals(1, 3);
        cluster.network().forgeRefusals(2, 3);
        start();

        pause(3);
        pause(3);

        assertThat(cluster.network().refusals(1)).isPositive();
        assertNoneWasMarkedDead();
    }

    /** As when k3s applies a network policy to running pods. */
    @Test
    void pausedMemberStaysAliveOnceAFilterRejectsNewFlows() throws IOException {
        assumeTrue(cluster.network().nft("""
                add table ip firewall
                add chain ip firewall pods { type filter hook forward priority 0; }
                add rule ip firewall pods ct state established,related accept"""), "nft with connection tracking");
        start();
        ProcessCluster.pass(PAUSE);
        long before = cluster.network().refusals(1);
        assertThat(cluster.network().nft("add rule ip firewall pods reject")).isTrue();

        for (int i = 0; i < PAUSES; i++) {
            pause(1 + i % NODES, Duration.ofSeconds(1));
        }
        assertThat(cluster.network().refusals(1)).isGreaterThan(before);
        assertNoneWasMarkedDead();

        // Until the estimates of the round-trip time have recovered from the pauses.
        ProcessCluster.pass(Duration.ofSeconds(10));
        long killedAt = System.currentTimeMillis();
        cluster.kill(List.of(3));
        cluster.awaitRosters();
        cluster.running().stream()
                .flatMap(node -> node.events().stream())
                .filter(event -> event.type().equals("dead"))
                .forEach(event ->
                        System.out.println("Marked dead " + (event.epochMillis() - killedAt) + " ms after the kill"));
    }

    private void start() {
        cluster.startAll();
        awaitComplete();
    }

    private void pause(int node) {
        pause(node, PAUSE);
    }

    private void pause(int node, Duration time) {
        cluster.node(node).freeze();
        // The others miss an acknowledgement at once, not only with their next keep-alive.
        cluster.awake().forEach(other -> other.publish("paused"));
        ProcessCluster.pass(time);
        cluster.thawAll();
        awaitComplete();
    }

    private void awaitComplete() {
        cluster.awaitNone(OverlaySnapshot::gaps);
        cluster.awaitRosters();
    }

    private void assertNoneWasMarkedDead() {
        assertThat(cluster.running())
                .flatMap(NodeProcess::events)
                .noneMatch(event -> event.type().equals("dead"));
    }
}
