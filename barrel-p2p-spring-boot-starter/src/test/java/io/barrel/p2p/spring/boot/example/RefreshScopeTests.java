package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ContextRefresher;

/** Does what docs/how-to/live-properties.md says of Spring Cloud's refresh, on two nodes. */
@Tag("long")
@Tag("extended")
class RefreshScopeTests {

    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @Test
    void annotatedMethodsFollowARefreshAndTheNodesKeepTheirState(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("shop.properties"), "word=one");
        try (NodeApplication one = start(directory.resolve("one"), file, "");
                NodeApplication other = start(directory.resolve("other"), file, one.contact())) {
            DiscoveryClient discovery = one.context.getBean(DiscoveryClient.class);
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> discovery.getInstances("shop").size() == 2);
            ReplicatedMap<String, String> properties =
                    one.context.getBean(P2pMaps.class).map("properties", String.class, String.class);
            Limits limits = other.context.getBean(Limits.class);
            properties.put("shop.limits.per-order", "30");
            await().atMost(AWAIT_TIMEOUT).until(() -> limits.getPerOrder() == 30);
            assertThatEachMethodSees("one", one, other);

            Files.writeString(file, "word=two");
            for (NodeApplication node : List.of(one, other)) {
                assertThat(node.send("POST", "/refresh", "{}").body()).isEqualTo("[\"word\"]");
            }
            assertThatEachMethodSees("two", one, other);

            Files.writeString(file, "word=three");
            one.context.getBean(P2pTemplate.class).publish("refresh", "now");
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(CALLS).filteredOn("refreshed"::equals).hasSize(2));
            assertThatEachMethodSees("three", one, other);

            assertThat(discovery.getInstances("shop")).hasSize(2);
            assertThat(one.events()).noneMatch(PeerDown.class::isInstance);
            assertThat(limits.getPerOrder()).isEqualTo(30);
            properties.put("shop.limits.per-order", "40");
            await().atMost(AWAIT_TIMEOUT).until(() -> limits.getPerOrder() == 40);
        }
    }

    private static void assertThatEachMethodSees(String word, NodeApplication caller, NodeApplication peer) {
        CALLS.clear();
        P2pTemplate template = caller.context.getBean(P2pTemplate.class);
        template.publish("news", "listener");
        template.send(peer.name(), "tell", "handler");
        caller.context.getBean(P2pReminders.class).schedule("due", word, Reminder.in(Duration.ZERO), "reminder");

        assertThat(caller.context
                        .getBean(P2pClients.class)
                        .client(Desk.class, "desk")
                        .word())
                .isEqualTo(word);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(CALLS)
                        .contains("job " + word)
                        .filteredOn(call -> !call.startsWith("job "))
                        .containsExactlyInAnyOrder(
                                "listener " + word, "listener " + word, "handler " + word, "reminder " + word));
    }

    private static NodeApplication start(Path data, Path file, String contact) {
        return NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(Worker.class, Refresher.class, Limits.class, NodeApplication.AllAutoConfigurations.class),
                data,
                "spring.application.name=shop",
                "spring.config.import=" + file.toUri(),
                "barrel.p2p.map.properties=shop",
                "barrel.p2p.contact-nodes=" + contact);
    }

    interface Desk {
        String word();
    }

    @RefreshScope
    @P2pService("desk")
    static class Worker implements Desk {

        private final String word;

        Worker(@Value("${word}") String word) {
            this.word = word;
        }

        @Override
        public String word() {
            return word;
        }

        @P2pScheduled(name = "job", fixedRate = "1s")
        void run() {
            CALLS.add("job " + word);
        }

        @P2pListener(topic = "news")
        void listen(String call) {
            CALLS.add(call + " " + word);
        }

        @P2pHandler("tell")
        void handle(String call) {
            CALLS.add(call + " " + word);
        }

        @ReminderListener("due")
        void remind(String call) {
            CALLS.add(call + " " + word);
        }
    }

    record Refresher(ContextRefresher refresher) {

        @P2pListener(topic = "refresh")
        void refresh(String ignored) {
            refresher.refresh();
            CALLS.add("refreshed");
        }
    }
}
