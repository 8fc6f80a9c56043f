package com.example.kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@P2pTest
class ShopTests {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Autowired
    private QuicCluster cluster;

    @Test
    void shopReportsItsStockToAPeer() {
        TestNode shop = cluster.node(0);
        TestNode peer = cluster.add();
        cluster.awaitConnected();

        ByteBuffer answer = peer.p2p()
                .messaging()
                .request(shop.name(), "stock", UTF_8.encode("apples"), PATIENCE)
                .toCompletableFuture()
                .join();

        assertThat(UTF_8.decode(answer).toString()).isEqualTo("3 apples");
    }

    @Test
    void peerIsAMemberAgainWhenThePartitionEnds(@Autowired Roster roster) {
        TestNode peer = cluster.add();
        cluster.await(() -> roster.count(MemberStatus.ALIVE) == 2, PATIENCE);

        cluster.partition(peer);
        cluster.await(() -> roster.count(MemberStatus.ALIVE) == 1, PATIENCE);

        cluster.heal();
        cluster.await(() -> roster.count(MemberStatus.ALIVE) == 2, PATIENCE);
    }
}
