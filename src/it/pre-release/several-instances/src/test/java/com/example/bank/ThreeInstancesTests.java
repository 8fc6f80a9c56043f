package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import java.io.IOException;
import java.net.CookieManager;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandler;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** With all fixes, behind a round-robin balancer. */
class ThreeInstancesTests {

    private static final List<Instance> instances = new ArrayList<>();
    private static Balancer balancer;

    @BeforeAll
    static void start() throws IOException {
        for (int i = 0; i < 3; i++) {
            // Without keep-alive, every request goes to the next instance.
            instances.add(Instance.start("three", Instance.FINDINGS, "--server.tomcat.max-keep-alive-requests=1"));
        }
        instances.forEach(instance -> instance.awaitMembers(3));
        balancer = new Balancer(instances);
    }

    @AfterAll
    static void stop() throws IOException {
        balancer.close();
        instances.forEach(Instance::close);
    }

    private static JdbcTemplate database() {
        return instances.get(0).database();
    }

    private static List<String> threeTimes(String path) {
        int before = balancer.connections();
        List<String> answers = Stream.generate(() -> balancer.send("GET", path)).limit(3).toList();
        assertThat(balancer.connections()).isEqualTo(before + 3);
        return answers;
    }

    @Test
    void nothingIsFound() {
        logIn();

        assertThat(instances)
                .allSatisfy(instance -> assertThat(instance.listed("problems", "advice")).isEmpty());
    }

    @Test
    void renamingDoesNotUndoAPayment() {
        assertThat(threeTimes("/balance?id=1")).containsOnly("100");

        balancer.send("POST", "/pay?id=1&amount=60");
        balancer.send("POST", "/rename?id=1&owner=Alma");

        assertThat(threeTimes("/balance?id=1")).containsOnly("40");
    }

    @Test
    void cachedValueIsEvictedEverywhere() {
        await().untilAsserted(() -> {
            database().update("update account set owner = 'Ben' where id = 2");
            threeTimes("/owner?id=2");
            database().update("update account set owner = 'not cached' where id = 2");
            assertThat(threeTimes("/owner?id=2")).containsOnly("Ben");
        });

        balancer.send("POST", "/rename?id=2&owner=Bea");

        await().untilAsserted(() -> assertThat(threeTimes("/owner?id=2")).containsOnly("Bea"));
    }

    @Test
    void loginHoldsEverywhereUntilASecondOneOrALogout() {
        HttpClient first = logIn();
        for (int i = 0; i < 3; i++) {
            assertThat(balancer.send(first, "GET", "/me").body()).isEqualTo("ada");
        }

        HttpClient second = logIn();
        assertThat(balancer.send(first, "GET", "/me").body()).contains("expired");
        assertThat(balancer.send(second, "GET", "/me").body()).isEqualTo("ada");

        balancer.send(second, "POST", "/logout");
        assertThat(balancer.send(second, "GET", "/me").statusCode()).isEqualTo(302);
    }

    private static HttpClient logIn() {
        HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
        balancer.send(browser, "POST", "/login?username=ada&password=secret");
        return browser;
    }

    /** Looks at the latest runs only, because instances that have not met yet each run the job. */
    @Test
    void eachTickRunsOnce() {
        await().until(() -> {
            List<String> ticks = database().queryForList("select tick from interest order by _rowid_ desc limit 5", String.class);
            return Set.copyOf(ticks).size() == 5;
        });
    }

    @Test
    void stompMessageReachesTheClientsOfAllInstances() {
        WebSocketStompClient stomp = new WebSocketStompClient(new StandardWebSocketClient());
        stomp.setMessageConverter(new StringMessageConverter());
        List<StompSession> clients = new ArrayList<>();
        Map<StompSessionHandler, Object> received = new ConcurrentHashMap<>();
        for (int i = 0; i < 3; i++) {
            StompSessionHandler handler = new StompSessionHandlerAdapter() {
                @Override
                public void handleFrame(StompHeaders headers, Object text) {
                    received.put(this, text);
                }
            };
            clients.add(stomp.connectAsync("ws://127.0.0.1:" + balancer.port() + "/socket", handler).join());
            clients.get(i).subscribe("/topic/chat", handler);
        }

        // The simple broker does not confirm subscriptions.
        await().untilAsserted(() -> {
            clients.get(0).send("/topic/chat", "hello");
            assertThat(received.values()).containsExactly("hello", "hello", "hello");
        });
        clients.forEach(StompSession::disconnect);
    }

    @Test
    void serverSentEventReachesTheBrowsersOfAllInstances() {
        HttpClient browser = HttpClient.newHttpClient();
        List<CompletableFuture<HttpResponse<Stream<String>>>> streams = Stream.generate(
                        () -> browser.sendAsync(balancer.request("GET", "/news"), BodyHandlers.ofLines()))
                .limit(3)
                .toList();

        await().until(() -> streams.stream().allMatch(CompletableFuture::isDone));
        instances.get(0).context().getBean(P2pTemplate.class).publish("news", "rates are up");

        for (CompletableFuture<HttpResponse<Stream<String>>> stream : streams) {
            try (Stream<String> lines = stream.join().body()) {
                assertThat(lines.filter(line -> line.startsWith("data:")).findFirst()).hasValue("data: rates are up");
            }
        }
    }
}
