package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.node.PatientNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An authenticated node over real QUIC that sends false data: contained, counted and logged. */
class ByzantineMemberTests {

    private static final String SERVICES = "barrel_p2p:services";
    private static final NodeId LIAR = NodeId.of("liar@test");
    private static final int LARGEST = 1 << 20;

    @TempDir
    Path base;

    private final ByzantineRuntime lies = new ByzantineRuntime();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private LocalNode victim;
    private LocalNode bystander;
    private BarrelP2p liar;

    @BeforeEach
    void start() {
        victim = new LocalNode(base, "victim", UnaryOperator.identity()).start();
        victim.p2p.metrics().bindTo(meters);
        List<String> contacts = List.of(victim.contact());
        bystander = new LocalNode(base, "bystander", builder -> builder.contactNodes(contacts)).start();
        liar = BarrelP2p.create(
                PatientNodes.builder()
                        .nodeName(LIAR)
                        .dataDir(base.resolve("liar"))
                        .contactNodes(contacts)
                        .build(),
                lies);
        liar.start();
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> lies.isLinked(victim.name)
                        && victim.p2p.roster().count(MemberStatus.ALIVE) == 3
                        && bystander.p2p.roster().count(MemberStatus.ALIVE) == 3);
    }

    @AfterEach
    void stop() {
        liar.close();
        bystander.close();
        victim.close();
    }

    @Test
    void malformedGossipOfServicesIsRefusedAndHarmsNothing() {
        ReplicaEntry junk =
                new ReplicaEntry(ByteString.copyFromUtf8("junk"), ByteString.copyFrom(new byte[16]), ByteString.EMPTY);
        try (LogCapture log = new LogCapture("io.barrel.p2p.Problems")) {
            broadcast(1, SERVICES, ByteBuffer.wrap(new byte[] {-1, -1, -1}));
            broadcast(2, SERVICES, ReplicaCodec.encodeEntries(List.of(junk)));

            await().atMost(AWAIT_TIMEOUT).until(() -> count("barrel.p2p.refused", "refusal", "malformed") == 2);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(log.warnings())
                            .anyMatch(line -> line.contains(
                                    "Refused from liar@test: a broadcast to " + SERVICES + ": not entries")));
        }

        MessageHandler echo = MessageHandler.replying(message -> message.payload());
        bystander.p2p.services().register("prices", Map.of(), echo);
        liar.services().register("truth", Map.of(), echo);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(
                        () -> assertThat(victim.p2p.services().services()).isEqualTo(Set.of("prices", "truth")));
        assertThat(lies.isLinked(victim.name)).isTrue();
    }

    @Test
    void broadcastOneByteTooLargeClosesOnlyTheLinkOfItsSender() {
        try (LogCapture log = new LogCapture("io.barrel.p2p.engine.Overlay")) {
            broadcast(1, "prices", ByteBuffer.allocate(LARGEST + 1));

            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> count("barrel.p2p.messages", "type", "gossip", "outcome", "malformed") == 1);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(log.warnings()).anyMatch(line -> line.startsWith("Closing the link to ")));
        }

        ByteBuffer payload = ByteBuffer.wrap(new byte[] {7});
        victim.p2p.messaging().handle("echo", MessageHandler.replying(message -> message.payload()));
        assertThat(bystander
                        .p2p
                        .messaging()
                        .request(victim.name, "echo", payload, AWAIT_TIMEOUT)
                        .toCompletableFuture())
                .succeedsWithin(AWAIT_TIMEOUT)
                .isEqualTo(payload);
        assertThat(victim.activePeers()).contains(bystander.name);
    }

    private void broadcast(int id, String topic, ByteBuffer payload) {
        GossipMessage.Push push = new GossipMessage.Push(new MessageId(id, id), topic, LIAR, 0, payload, Map.of(), 0);
        lies.send(victim.name, NodeFrames.encode(new GossipFrame(0, push)));
    }

    private double count(String meter, String... tags) {
        return meters.get(meter).tags(tags).functionCounter().count();
    }
}
