package io.barrel.p2p.spring.boot.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.test.TestNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@SpringBootTest(classes = VirtualTimeTests.App.class, webEnvironment = WebEnvironment.NONE)
@P2pTest(virtualTime = true)
class VirtualTimeTests {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Autowired
    private InMemoryCluster cluster;

    @Autowired
    private BarrelP2p node;

    @Autowired
    private Shop shop;

    /** Each finds what it needs, whatever the one before did. */
    @RepeatedTest(2)
    void nextTestFindsTheNodeAsThisOneDid() {
        assertThat(cluster.nodes()).singleElement().satisfies(application -> {
            assertThat(application.p2p()).isSameAs(node);
            assertThat(application.state()).isEqualTo(TestNode.State.RUNNING);
        });

        TestNode peer = cluster.add();
        cluster.awaitConnected();
        cluster.partition(peer);
        cluster.await(() -> node.roster().count(MemberStatus.ALIVE) == 1, PATIENCE);
        cluster.crash(cluster.node(0));
    }

    @Test
    void handlerAnswersAPeer() {
        TestNode peer = cluster.add();
        cluster.awaitConnected();

        CompletableFuture<ByteBuffer> answer = peer.p2p()
                .messaging()
                .request(cluster.node(0).name(), "stock", UTF_8.encode("apples"), PATIENCE)
                .toCompletableFuture();

        assertThat(UTF_8.decode(answer.join()).toString()).isEqualTo("3 apples");
    }

    @Test
    void serviceAnswersAClientThatWaits(@Autowired P2pClients clients) {
        assertThat(clients.client(Prices.class, "prices").of("apples")).isEqualTo(7);
    }

    @Test
    void listenerReceivesFromAPeer() {
        TestNode peer = cluster.add();
        cluster.awaitConnected();

        peer.p2p().gossip().publish("prices", UTF_8.encode("apples 7"));
        cluster.await(() -> !shop.received().isEmpty(), PATIENCE);

        assertThat(shop.received()).containsExactly("apples 7");
    }

    @Test
    void methodOfTheLeaderRunsOnceThisNodeLeads() {
        shop.rollUp();
        int before = shop.rolledUp();

        cluster.advance(Duration.ofMinutes(5));
        shop.rollUp();

        assertThat(shop.rolledUp()).isEqualTo(before + 1);
    }

    /** Such as those of {@code @Async} methods. */
    @Test
    void otherThreadsAreServedWhenTimePasses(@Autowired Gossip gossip) {
        TestNode peer = cluster.add();
        cluster.awaitConnected();
        List<String> received = new ArrayList<>();
        peer.p2p()
                .gossip()
                .subscribe(
                        "orders",
                        broadcast ->
                                received.add(UTF_8.decode(broadcast.payload()).toString()));

        CompletableFuture.runAsync(() -> gossip.publish("orders", UTF_8.encode("one")))
                .join();
        assertThat(received).isEmpty();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(received).containsExactly("one");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Shop.class, Catalogue.class})
    static class App {}

    interface Prices {

        int of(String item);
    }

    @P2pService("prices")
    static class Catalogue implements Prices {

        @Override
        public int of(String item) {
            return 7;
        }
    }

    static class Shop {

        private final List<String> received = new ArrayList<>();
        private int rolledUp;

        @P2pListener("prices")
        void price(String price) {
            received.add(price);
        }

        @P2pHandler("stock")
        String stock(String item) {
            return "3 " + item;
        }

        List<String> received() {
            return received;
        }

        int rolledUp() {
            return rolledUp;
        }

        @LeaderOnly("rollup")
        public void rollUp() {
            rolledUp++;
        }
    }
}
