package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Full nodes that join a cluster, or cannot; under virtual time. */
@Tag("long")
class JoiningTests {

    private static final NodeId A = NodeId.of("a@test");
    private static final NodeId B = NodeId.of("b@test");
    private static final NodeId C = NodeId.of("c@test");

    @TempDir
    private Path directory;

    private final MemoryNetwork network = new MemoryNetwork(1);
    private final List<BarrelP2p> nodes = new ArrayList<>();
    private final List<P2pEvent> events = new ArrayList<>();

    @AutoClose
    private final LogCapture log =
            new LogCapture("io.barrel.p2p.contacts", "io.barrel.p2p.engine", "io.barrel.p2p.Problems");

    @AfterEach
    void stop() {
        nodes.forEach(BarrelP2p::stop);
    }

    @Test
    void nodeThatLeavesBeforeItIsAnnouncedStaysOut() {
        BarrelP2p a = start(node(A, host(1)), host(1));
        advance(1);

        BarrelP2p b = start(node(B, host(2)).contactNodes(List.of(contact(host(1)))), host(2));
        CompletionStage<?> left = b.leave();
        advance(5);

        assertThat(left).isCompleted();
        assertThat(b.node().orElseThrow().state()).isEqualTo(NodeState.LEFT);
        assertThat(a.membership().views().active()).isEmpty();
    }

    @Test
    void nodeThatJoinsWhileItsLeaveIsQueuedIsAnnouncedAgain() {
        Path discovery = directory.resolve("discovery");
        start(node(A, host(1)), host(1));
        BarrelP2p b = start(node(B, host(2)).discovery(List.of(new FileDiscovery(discovery))), host(2));
        advance(1);

        CompletionStage<?> left = b.leave();
        CompletionStage<?> joined = b.membership().join(contact(host(1)));
        advance(5);

        assertThat(left).isCompleted();
        assertThat(joined).isCompleted();
        assertThat(discovery.resolve(B + ".endpoint")).exists();
    }

    @Test
    void memberThatOneNodeRefusesIsNotSuspected() {
        MemoryHost hub = host(1);
        BarrelP2p a = start(node(A, hub), hub);
        BarrelP2p b = start(node(B, host(2)).contactNodes(List.of(contact(hub))), host(2));
        advance(5);
        b.trustStore().pin(C, NodeIdentity.generate(new SecureRandom()).publicKey(), Pin.Source.OPERATOR);

        start(node(C, host(3)).contactNodes(List.of(contact(hub))), host(3));
        advance(120);

        assertThat(status(a, C)).isEqualTo(MemberStatus.ALIVE);
        assertThat(status(b, C)).isEqualTo(MemberStatus.ALIVE);
        assertThat(a.roster().suspicions()).isEmpty();
        assertThat(b.roster().suspicions()).isEmpty();
    }

    @Test
    void nodeThatComesToTheAddressOfAnotherTakesItsPlaceWithoutAFailedAuthentication() {
        MemoryHost hub = host(1);
        MemoryHost pod = host(2);
        BarrelP2p a = start(node(A, hub), hub);
        start(node(B, pod).contactNodes(List.of(contact(hub))), pod);
        advance(5);

        pod.crash();
        pod.revive();
        BarrelP2p c = start(node(C, pod).contactNodes(List.of(contact(hub), "b@10.0.0.2:9100")), pod);
        advance(20);

        assertThat(status(a, B)).isEqualTo(MemberStatus.DEAD);
        assertThat(status(a, C)).isEqualTo(MemberStatus.ALIVE);
        advance(600);
        assertThat(events).noneMatch(AuthenticationFailed.class::isInstance);
        for (BarrelP2p node : List.of(a, c)) {
            assertThat(node.authentication().orElseThrow().failures()).isEmpty();
        }
    }

    @Test
    void nodeThatReachesNobodyLogsItsAttemptsOnce() {
        MemoryHost hub = host(1);
        BarrelP2p a = start(node(A, host(2)).contactNodes(List.of(contact(hub), "b@10.0.0.3:9100")), host(2));
        advance(9);
        assertThat(log.messages(Level.WARN)).isEmpty();

        advance(4);

        assertThat(log.messages(Level.WARN))
                .singleElement()
                .asString()
                .contains("not_joined", "10.0.0.1:9100: nothing answered", "UDP", "port 9100");
        JoinAttempts attempts = a.node().orElseThrow().attempts();
        assertThat(attempts.contacts()).isEqualTo(2);
        assertThat(attempts.refused()).isZero();
        assertThat(attempts.reasons())
                .containsOnlyKeys("10.0.0.1:9100", "b@10.0.0.3 at 10.0.0.3:9100")
                .containsValue("nothing answered within 3000 ms");
        advance(3_600);
        assertThat(log.messages(Level.WARN)).hasSize(2).last().asString().contains("waited in vain");

        start(node(C, hub), hub);
        advance(15);
        assertThat(log.messages(Level.INFO))
                .contains(
                        "Joined cluster 'default' through c@test, or c@test joined this node: the cluster now has 2 members");
        assertThat(a.node().orElseThrow().attempts()).isEqualTo(JoinAttempts.NONE);
    }

    @Test
    void bothEndsOfAFirstLinkLogTheSameSentence() {
        MemoryHost hub = host(1);
        start(node(A, hub), hub);
        advance(5);

        start(node(B, host(2)).contactNodes(List.of(contact(hub))), host(2));
        advance(5);

        assertThat(log.messages(Level.INFO))
                .filteredOn(line -> line.endsWith(": the cluster now has 2 members"))
                .map(line -> line.substring(0, line.indexOf(':')))
                .containsExactlyInAnyOrder(
                        "Joined cluster 'default' through a@test, or a@test joined this node",
                        "Joined cluster 'default' through b@test, or b@test joined this node");
    }

    @Test
    void refusedNodeLogsByWhomAndWhatToCheck() {
        MemoryHost hub = host(1);
        start(node(A, hub), hub);
        BarrelP2p b = start(
                node(B, host(2))
                        .contactNodes(List.of(contact(hub), "10.0.0.9:9100"))
                        .auth(AuthConfig.builder().cookie(Cookie.of("another")).build()),
                host(2));

        advance(13);

        assertThat(log.messages(Level.WARN))
                .filteredOn(line -> line.contains("not_joined"))
                .singleElement()
                .asString()
                .contains(
                        "10.0.0.1:9100: it refuses this node", "barrel.p2p.cookie", "10.0.0.9:9100: nothing answered");
        assertThat(b.node().orElseThrow().state()).isEqualTo(NodeState.JOINING);
        assertThat(b.node().orElseThrow().attempts().refused()).isOne();
    }

    @Test
    void nodeWithoutContactsLogsOnceHowToConfigureThem() {
        start(node(A, host(1)), host(1));

        advance(3_600);

        assertThat(log.messages(Level.WARN)).isEmpty();
        assertThat(log.messages(Level.INFO))
                .filteredOn(line -> line.contains("barrel.p2p.contact-nodes"))
                .hasSize(1);
    }

    @Test
    void nodeWhoseOnlyContactHasLeftGracefullyDoesNotWarn() {
        BarrelP2p old = start(node(A, host(1)), host(1));
        start(node(B, host(2)).contactNodes(List.of(contact(host(1)))), host(2));
        advance(5);

        old.stop();
        advance(3_600);

        assertThat(log.messages(Level.WARN)).isEmpty();
    }

    @Test
    void nodeThatIsRefusedIsNotSynchronizedAsLongAsItsContactRuns() {
        BarrelP2p a = start(node(A, host(1)), host(1));
        AuthConfig other = AuthConfig.builder().cookie(Cookie.of("mistyped")).build();
        BarrelP2p b = start(node(B, host(2)).auth(other).contactNodes(List.of(contact(host(1)))), host(2));

        advance(3_600);
        assertThat(b.synchronization().status().hasBeenSynchronized()).isFalse();

        a.stop();
        advance(360);
        assertThat(b.synchronization().status().isSynchronized()).isFalse();
        advance(30);
        assertThat(b.synchronization().status().isSynchronized()).isTrue();
    }

    @Test
    void nodeThatHadPeersLeadsAtOnceIfItsSharedDirectoryListsNobody() {
        BarrelP2p a = restartAlone(directory.resolve("discovery"));

        advance(3);

        assertThat(a.leaders().isLeader("rollup")).isTrue();
    }

    @Test
    void nodeThatHadPeersAndCannotFindThemGivesThemTimeToDialIt() {
        BarrelP2p a = restartAlone(directory.resolve(A.value()).resolve("discovery"));

        advance(19);
        assertThat(a.leaders().isLeader("rollup")).isFalse();
        advance(4);
        assertThat(a.leaders().isLeader("rollup")).isTrue();
    }

    @Test
    void firstSeedNodeGivesTheOthersTimeToStart() {
        List<String> seeds = List.of(contact(host(1)), contact(host(2)));
        start(node(A, host(1)).contactNodes(seeds), host(1));
        advance(25);
        start(node(B, host(2)).contactNodes(seeds), host(2));
        start(node(C, host(3)).contactNodes(List.of(contact(host(3)))), host(3));
        advance(600);

        assertThat(log.messages(Level.WARN)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void killedMembersAreMissedUntilEachIsReplaced(int killed, boolean closedPorts) {
        if (closedPorts) {
            network.enableIcmp(false);
        }
        BarrelP2p survivor = cluster(3);
        IntStream.range(0, killed).forEach(i -> host(2 + i).crash());
        advance(30);

        for (int i = 0; i < killed; i++) {
            assertThat(lost(survivor)).startsWith((killed - i) + " member");
            member(4 + i);
            advance(30);
        }
        assertThat(survivor.problems().current()).isEmpty();
    }

    @Test
    void memberThatIsReplacedWhileItIsSuspectedIsNotMissed() {
        BarrelP2p survivor = cluster(3);
        host(3).crash();
        assertThat(network.time()
                        .advanceUntil(() -> survivor.roster().count(MemberStatus.SUSPECT) > 0, Duration.ofMinutes(1)))
                .isTrue();
        member(4);
        advance(60);

        assertThat(nodes.subList(0, 2))
                .allSatisfy(node -> assertThat(lost(node)).isEmpty());
        assertThat(lost(nodes.get(3))).isEmpty();
    }

    @Test
    void lostMemberIsMissedForAnHourThoughAnotherRestarts() {
        BarrelP2p survivor = cluster(3);
        host(3).crash();
        advance(30);
        nodes.get(1).stop();
        nodes.get(1).start();

        advance(3_500);
        assertThat(lost(survivor)).contains("n3@test");
        advance(100);
        assertThat(lost(survivor)).isEmpty();
    }

    @Test
    void bothSidesOfAPartitionMissEachOtherUntilItHeals() {
        cluster(4);
        for (int one : List.of(1, 2)) {
            for (int other : List.of(3, 4)) {
                network.cut(host(one), host(other));
                network.cut(host(other), host(one));
            }
        }
        advance(60);
        assertThat(lost(nodes.get(0))).contains("n3@test, n4@test");
        assertThat(lost(nodes.get(3))).contains("n1@test, n2@test");

        network.heal();
        advance(120);
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.problems().current()).isEmpty());
    }

    @Test
    void scaleDownOfATestClusterOnTheDefaultCookieIsNoProblem() {
        cluster(5);
        nodes.subList(0, 4).forEach(BarrelP2p::stop);
        advance(600);

        assertThat(log.messages(Level.WARN)).isEmpty();
        assertThat(log.messages(Level.ERROR)).isEmpty();
    }

    @Test
    void secondNodeOfTheSameNameIsAProblem() {
        BarrelP2p first = start(node(A, host(1)), host(1));
        start(node(A, host(2)).dataDir(directory.resolve("twin")).contactNodes(List.of(contact(host(1)))), host(2));
        advance(1_000);

        assertThat(log.messages(Level.WARN))
                .as("one on each node")
                .hasSize(2)
                .allMatch(line -> line.contains("barrel.p2p.node-name"));
        assertThat(first.problems().current()).hasSize(1);
    }

    @Test
    void refusedNonMembersAreOneProblemThatEndsWhenTheyGiveUp() {
        BarrelP2p seed = start(node(A, host(1)), host(1));
        List<BarrelP2p> strangers =
                IntStream.rangeClosed(2, 4).mapToObj(this::member).toList();
        advance(30);
        assertThat(seed.problems().current()).extracting(Problem::subject).containsExactly("cookie_mismatch");

        strangers.forEach(BarrelP2p::stop);
        advance(125);
        assertThat(seed.problems().current()).isEmpty();
    }

    /** Returns the first node. */
    private BarrelP2p cluster(int size) {
        IntStream.rangeClosed(1, size).forEach(this::member);
        advance(10);
        return nodes.get(0);
    }

    private BarrelP2p member(int number) {
        return start(
                node(NodeId.of("n" + number + "@test"), host(number))
                        .auth(AuthConfig.builder().build())
                        .contactNodes(List.of(contact(host(1)))),
                host(number));
    }

    private static String lost(BarrelP2p node) {
        return node.problems().current().stream()
                .filter(problem -> problem.code() == ProblemCode.MEMBERS_LOST)
                .map(Problem::cause)
                .collect(Collectors.joining());
    }

    /** Starts a candidate again after it and its only peer have stopped. */
    private BarrelP2p restartAlone(Path discovery) {
        BarrelP2p a = start(node(A, host(1)).discovery(List.of(new FileDiscovery(discovery))), host(1));
        BarrelP2p b = start(node(B, host(2)).contactNodes(List.of(contact(host(1)))), host(2));
        advance(5);
        assertThat(status(a, B)).isEqualTo(MemberStatus.ALIVE);
        b.stop();
        a.stop();
        a.start();
        a.leaders().campaign("rollup");
        return a;
    }

    private MemoryHost host(int number) {
        return network.host(new PeerAddress("10.0.0." + number, 9_100));
    }

    private static String contact(MemoryHost host) {
        return host.address().toString();
    }

    private BarrelP2pConfig.Builder node(NodeId name, MemoryHost host) {
        return BarrelP2pConfig.builder()
                .nodeName(name)
                .dataDir(directory.resolve(name.value()))
                .bindAddress(host.address().host())
                .listenPort(host.address().port())
                .advertiseHost(host.address().host())
                .roster(new RosterConfig(
                        Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofHours(24)))
                .auth(AuthConfig.builder().cookie(Cookie.of("joining")).build());
    }

    private BarrelP2p start(BarrelP2pConfig.Builder config, MemoryHost host) {
        BarrelP2p node = BarrelP2p.create(config.build(), host);
        node.subscribe(events::add);
        node.start();
        nodes.add(node);
        return node;
    }

    private void advance(int seconds) {
        network.time().advance(Duration.ofSeconds(seconds));
    }

    private static MemberStatus status(BarrelP2p node, NodeId member) {
        return node.roster().member(member).orElseThrow().status();
    }
}
