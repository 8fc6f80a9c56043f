package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Full nodes, with keys, pins and files, whose clocks were wrong for a while. */
class WrongClockTests {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration YEAR = Duration.ofDays(365);

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.builder(3).seed(11).inMemory();

    private final TestNode a = cluster.node(0);
    private final TestNode b = cluster.node(1);
    private final TestNode c = cluster.node(2);

    WrongClockTests() {
        cluster.awaitConnected();
    }

    private void restart(TestNode node, Duration ahead) {
        cluster.stop(node);
        cluster.clock(node, ahead);
        cluster.restart(node);
        cluster.advance(Duration.ofMinutes(1));
    }

    private void offer(TestNode node, String service) {
        node.p2p().services().register(service, Map.of(), MessageHandler.replying(Message::payload));
    }

    private static List<NodeId> lookup(TestNode node, String service) {
        return node.p2p().services().lookup(service).stream()
                .map(ServiceInstance::node)
                .toList();
    }

    private boolean isMember(TestNode node) {
        return cluster.nodes().stream()
                .allMatch(other -> other.p2p()
                        .roster()
                        .member(node.name())
                        .filter(member -> member.status() == MemberStatus.ALIVE)
                        .isPresent());
    }

    private void awaitMember(TestNode node) {
        cluster.advanceUntil(() -> isMember(node) && cluster.isConnected(), Duration.ofSeconds(60));
    }

    private void call(TestNode from, String service) {
        CompletionStage<ByteBuffer> reply =
                from.p2p().services().call(service, ByteBuffer.allocate(1), Map.of(), Duration.ofSeconds(5));
        cluster.advanceUntil(() -> reply.toCompletableFuture().isDone(), Duration.ofSeconds(6));
        assertThat(reply).isCompleted();
    }

    @Test
    void nodeThatStartedAheadIsAMemberOnceItsClockIsRight() {
        for (Duration ahead : List.of(HOUR, YEAR)) {
            restart(c, ahead);
            offer(c, "prices" + ahead.toDays());
            cluster.advance(Duration.ofMinutes(1));
            assertThat(isMember(c)).isFalse();

            cluster.clock(c, Duration.ZERO);
            awaitMember(c);
            cluster.advance(Duration.ofSeconds(10));
            assertThat(lookup(a, "prices" + ahead.toDays())).containsExactly(c.name());
            call(b, "prices" + ahead.toDays());
        }
    }

    @Test
    void identityThatWasRotatedMeanwhileIsAccepted() {
        restart(c, HOUR);
        c.p2p().keyRotation().rotateIdentity();
        c.p2p().keyRotation().rotateCertificate();
        c.p2p().keyRotation().rotateIdentity();
        cluster.advance(Duration.ofMinutes(1));

        cluster.clock(c, Duration.ZERO);
        awaitMember(c);
        assertThat(c.p2p().authentication().orElseThrow().certificate().notBefore())
                .isBefore(cluster.clock().instant());
        c.p2p().keyRotation().rotateIdentity();
        restart(c, Duration.ZERO);
        awaitMember(c);
    }

    @Test
    void identitiesThatWereRotatedWhileAllWereAheadCanBeRotatedAgain() {
        cluster.nodes().forEach(node -> cluster.clock(node, HOUR));
        cluster.advance(Duration.ofMinutes(1));
        c.p2p().keyRotation().rotateIdentity();
        cluster.restart(c);
        awaitMember(c);

        cluster.nodes().forEach(node -> cluster.clock(node, Duration.ZERO));
        cluster.advance(Duration.ofMinutes(1));
        c.p2p().keyRotation().rotateIdentity();
        cluster.restart(c);
        awaitMember(c);
    }

    @Test
    void requestsSurviveThatAllClocksAreCorrected() {
        cluster.nodes().forEach(node -> cluster.clock(node, HOUR));
        for (TestNode node : List.of(a, b, c)) {
            cluster.restart(node);
        }
        cluster.awaitConnected();
        offer(c, "prices");
        cluster.advance(Duration.ofSeconds(5));
        for (TestNode node : List.of(a, b, c)) {
            cluster.clock(node, Duration.ZERO);
            for (int i = 0; i < 20; i++) {
                call(a, "prices");
                call(b, "prices");
                cluster.advance(Duration.ofMillis(500));
            }
        }
        assertThat(a.p2p().node().orElseThrow().incarnation() >>> 16)
                .isLessThanOrEqualTo(cluster.clock().millis());
        cluster.restart(b);
        awaitMember(b);
    }
}
