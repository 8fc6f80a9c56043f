package com.example.shop;

import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.test.P2pCleanStart;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The application on its embedded databases. All subclasses share one context. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"spring.jmx.enabled=true", "barrel.p2p.jdbc.enabled=true", "barrel.p2p.cloud.enabled=true"})
@P2pTest
@P2pCleanStart
abstract class ApplicationTest {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    @Autowired
    QuicCluster cluster;

    @Autowired
    BarrelP2p node;

    @Autowired
    Desk desk;

    @Autowired
    Office office;

    @Autowired
    P2pMaps maps;

    @Autowired
    P2pReminders reminders;

    @Autowired
    P2pTemplate template;

    @LocalServerPort
    int port;

    NodeId self() {
        return cluster.node(0).name();
    }

    /** Adds a node that has none of the application's beans. */
    TestNode addPeer() {
        TestNode peer = cluster.add();
        cluster.await(() -> isAlive(node, peer.name()) && isAlive(peer.p2p(), self()), PATIENCE);
        return peer;
    }

    private static boolean isAlive(BarrelP2p on, NodeId member) {
        return on.roster().member(member).map(Member::status).orElse(null) == MemberStatus.ALIVE;
    }

    /** Opens a stream to a peer that sends all bytes back. */
    PeerStream openEcho(TestNode peer) {
        peer.p2p().streams().accept("echo", stream -> {
            stream.input().transferTo(stream.output());
            stream.output().close();
        });
        return done(node.streams().open(peer.name(), "echo"));
    }

    /** Joins a shard group, and keeps the partitions that the node holds in the set. */
    ShardGroup joinShelves(Set<Integer> held) {
        return node.shards()
                .join("shelves", ShardOptions.builder().partitions(4).build(), new ShardListener() {
                    @Override
                    public void acquired(int partition, Fence fence) {
                        held.add(partition);
                    }

                    @Override
                    public void releasing(int partition) {
                        held.remove(partition);
                    }

                    @Override
                    public void lost(int partition) {
                        held.remove(partition);
                    }
                });
    }

    static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
