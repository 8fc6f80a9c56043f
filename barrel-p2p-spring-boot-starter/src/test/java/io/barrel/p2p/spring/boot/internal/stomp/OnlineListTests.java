package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.event.EventListener;

/** The manual's list of who is online, on two applications with real nodes and WebSockets. */
@Tag("long")
class OnlineListTests {

    private static final String SUBSCRIBE = "SUBSCRIBE\nid:1\ndestination:/topic/online";

    @TempDir
    Path directory;

    static class Announcements {

        final Set<String> users = ConcurrentHashMap.newKeySet();

        @EventListener // after that of the list, whose bean comes first
        void on(UserOnline event) {
            users.add(event.user());
        }
    }

    private NodeApplication start(String name, String contact) {
        return Chat.start(
                directory,
                name,
                List.of(Chat.class, OnlineList.class, Announcements.class),
                "barrel.p2p.stomp.local-prefixes=/topic/online",
                "barrel.p2p.contact-nodes=" + contact);
    }

    private static void awaitAnnounced(NodeApplication application, String user) {
        Set<String> announced = application.context.getBean(Announcements.class).users;
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> announced.contains(user));
    }

    @Test
    void lateSubscriberAndSecondTabGetTheListAndItsChanges() throws Exception {
        try (NodeApplication first = start("first", "");
                NodeApplication second = start("second", first.contact());
                Tab late = Tab.connect(first, "ada")) {
            awaitAnnounced(first, "ada");
            awaitAnnounced(second, "ada");
            late.send(SUBSCRIBE, "");
            assertThat(late.next()).isEqualTo("[\"ada\"]");

            try (Tab secondTab = Tab.connect(second, "ada")) {
                secondTab.send(SUBSCRIBE, "");
                assertThat(secondTab.next()).isEqualTo("[\"ada\"]");

                Tab ben = Tab.connect(second, "ben");
                assertThat(List.of(late.next(), secondTab.next())).containsOnly("[\"ada\",\"ben\"]");
                ben.close();
                assertThat(List.of(late.next(), secondTab.next())).containsOnly("[\"ada\"]");
            }
        }
    }
}
