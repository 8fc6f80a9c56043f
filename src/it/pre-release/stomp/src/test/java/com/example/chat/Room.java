package com.example.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.chat.Client.Transport;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Five tabs, spread over the instances of a cluster, and the frames that they receive. */
final class Room implements AutoCloseable {

    enum Tab {
        ADA_1("ada", 0),
        ADA_2("ada", 1),
        ADA_3("ada", 1),
        BEN("ben@example.com", 2),
        GUEST(null, 2);

        final String user;
        final int instance;

        Tab(String user, int instance) {
            this.user = user;
            this.instance = instance;
        }
    }

    static final List<String> SUBSCRIPTIONS = List.of("/app/session", "/topic/room", "/user/queue/inbox", "/topic/end");

    final Cluster cluster;
    private final Map<Tab, Client> clients = new EnumMap<>(Tab.class);
    private final Map<Tab, String> sessions = new EnumMap<>(Tab.class);
    private final Map<Tab, BlockingQueue<Frame>> inboxes = new EnumMap<>(Tab.class);

    Room(Cluster cluster, Transport transport) throws Exception {
        this.cluster = cluster;
        for (Tab tab : Tab.values()) {
            inboxes.put(tab, new LinkedBlockingQueue<>());
            clients.put(tab, new Client(transport, cluster.get(tab.instance), tab.user, inboxes.get(tab)::add));
            for (String destination : SUBSCRIPTIONS) {
                client(tab).subscribe(destination);
            }
            sessions.put(tab, next(tab).body());
        }
    }

    Client client(Tab tab) {
        return clients.get(tab);
    }

    String session(Tab tab) {
        return sessions.get(tab);
    }

    Frame next(Tab tab) throws InterruptedException {
        return Objects.requireNonNull(inboxes.get(tab).poll(30, TimeUnit.SECONDS), tab + " misses a frame");
    }

    /** Each instance publishes a last message, which a stray frame would precede. */
    void assertNothingElseArrives() throws InterruptedException {
        for (Instance instance : cluster.instances) {
            instance.publish("/topic/end", "end");
            for (Tab tab : Tab.values()) {
                if (client(tab).isOpen()) {
                    assertThat(next(tab).body()).as("next frame of %s", tab).isEqualTo("end");
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Client client : clients.values()) {
            client.close();
        }
    }
}
