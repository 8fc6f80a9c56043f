package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a newcomer learns of a member that the last survivor of a cluster has reported as failed. */
class WithheldMemberTests {

    private static final int SURVIVOR = 0;
    private static final int NEWCOMER = 1;
    private static final int FAILED = 2;
    private static final NodeId FAILED_NAME = NodeId.of("n2@sim");

    /** A dial of a silent host takes long enough for several sync sessions. */
    private static final SimTimes TIMES = new SimTimes(1, 20, 2_000, 2_500, 8_000, 10_000, 30_000);

    private final List<Reported> reported = new ArrayList<>();

    private record Reported(int node, Class<?> event) {}

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(10));
    }

    private SimCluster joined(long seed, boolean icmp, Duration age) {
        SimCluster cluster = SimCluster.of(3)
                .seed(seed)
                .times(TIMES)
                .icmp(icmp)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(age);
        assertThat(status(cluster, SURVIVOR)).containsExactly(MemberStatus.ALIVE);
        cluster.protocols().listen(new SimProtocols.Listener() {
            @Override
            public void event(int node, NodeEvent event) {
                boolean ofMember =
                        event instanceof MemberUp || event instanceof MemberSuspected || event instanceof MemberDown;
                if (ofMember && FAILED_NAME.equals(event.subject())) {
                    reported.add(new Reported(node, event.getClass()));
                }
            }
        });
        return cluster;
    }

    private SimCluster withOneSurvivor(long seed, boolean icmp) {
        SimCluster cluster = joined(seed, icmp, Duration.ofMinutes(1));
        cluster.crash(node(NEWCOMER, FAILED)).settle(Duration.ofSeconds(30));
        forgetReportedFailure();
        return cluster;
    }

    private void forgetReportedFailure() {
        assertThat(reported).contains(new Reported(SURVIVOR, MemberDown.class));
        reported.clear();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void deadMemberCausesNoEventOnANewcomer(long seed) {
        SimCluster cluster = withOneSurvivor(seed, seed % 2 == 0);

        cluster.start(node(NEWCOMER)).settle(Duration.ofMinutes(1));

        assertThat(reported).isEmpty();
        assertThat(status(cluster, NEWCOMER)).containsExactly(MemberStatus.DEAD);
        assertSameReplicas(cluster);
    }

    /** A new neighbour is offered the broadcasts of the last ten seconds, among them that the member has joined. */
    @ParameterizedTest
    @MethodSource("seeds")
    void memberThatDiedRightAfterJoiningCausesNoEventOnANewcomer(long seed) {
        SimCluster cluster = joined(seed, true, Duration.ofSeconds(2));
        cluster.crash(node(NEWCOMER)).settle(Duration.ofSeconds(1));
        cluster.crash(node(FAILED)).settle(Duration.ofSeconds(6));
        forgetReportedFailure();

        cluster.start(node(NEWCOMER)).settle(Duration.ofMinutes(1));

        assertThat(reported).isEmpty();
        assertThat(status(cluster, NEWCOMER)).containsExactly(MemberStatus.DEAD);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void deadMemberStaysDeadIfTheNewcomerCrashesDuringTheProbe(long seed) {
        SimCluster cluster = withOneSurvivor(seed, false);

        cluster.start(node(NEWCOMER)).settle(Duration.ofSeconds(2));
        cluster.crash(node(NEWCOMER)).settle(Duration.ofMinutes(1));

        assertThat(reported).isEmpty();
        assertThat(status(cluster, SURVIVOR)).containsExactly(MemberStatus.DEAD);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void antiEntropyRestsWhileAMemberIsWithheld(long seed) {
        SimCluster cluster = withOneSurvivor(seed, false);
        cluster.start(node(NEWCOMER)).settle(Duration.ofSeconds(4));

        cluster.protocols().measure(false);
        cluster.settle(Duration.ofSeconds(3));

        assertThat(status(cluster, NEWCOMER)).isEmpty();
        assertThat(cluster.protocols().machine(NEWCOMER).hasCompletedSync()).isTrue();
        assertThat(cluster.protocols().messages(SimProtocols.Kind.REPLICA)).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void memberThatWasOnlyUnreachableIsNeverReportedDownByTheNewcomer(long seed) {
        SimCluster cluster = joined(seed, false, Duration.ofMinutes(1));
        cluster.crash(node(NEWCOMER)).partition(node(SURVIVOR)).settle(Duration.ofSeconds(30));
        forgetReportedFailure();

        cluster.heal().start(node(NEWCOMER)).settle(Duration.ofSeconds(15));

        assertThat(reported)
                .filteredOn(report -> report.node() == NEWCOMER)
                .containsExactly(new Reported(NEWCOMER, MemberUp.class));
        cluster.settle(Duration.ofMinutes(1));
        assertSameReplicas(cluster);
    }

    /** Empty if the node does not know the failed member. */
    private static List<MemberStatus> status(SimCluster cluster, int node) {
        return cluster.protocols().members(node).stream()
                .filter(member -> member.node().equals(FAILED_NAME))
                .map(Member::status)
                .toList();
    }

    private static void assertSameReplicas(SimCluster cluster) {
        assertThat(cluster.protocols().machine(NEWCOMER).roster().digest())
                .isEqualTo(cluster.protocols().machine(SURVIVOR).roster().digest());
    }
}
