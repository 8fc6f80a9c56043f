package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.messaging.AbstractSubProtocolEvent;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;
import org.springframework.web.socket.messaging.SessionConnectedEvent;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;
import org.springframework.web.socket.messaging.SessionSubscribeEvent;
import org.springframework.web.socket.messaging.SessionUnsubscribeEvent;

/** Three registries on a simulated network, beside one of Spring's that gets the events of all. */
class ClusterUserRegistryTests {

    private final DefaultSimpUserRegistry expected = new DefaultSimpUserRegistry();
    private final List<Instance> all = Arrays.asList(new Instance(0), new Instance(1), new Instance(2));
    private final List<String> faults = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void registriesConvergeAfterFailedRequestsAndOneSidedDeaths(int seed) {
        Random random = new Random(seed);
        all.forEach(instance -> instance.presence.begin());
        for (int step = 0; step < 400; step++) {
            all.get(random.nextInt(3)).presence.publish();
            int number = random.nextInt(12);
            Instance instance = all.get(number % 3);
            String user = "user" + number % 4;
            String session = "session" + number;
            switch (random.nextInt(16)) {
                case 0, 1 -> instance.connect(user, session);
                case 2, 3 -> instance.subscribe(user, session, "/topic/" + random.nextInt(3));
                case 4 -> instance.publish(new SessionUnsubscribeEvent(this, frame(session, "/topic/0"), () -> user));
                case 5 ->
                    instance.publish(new SessionDisconnectEvent(
                            this, frame(session, ""), session, CloseStatus.NORMAL, () -> user));
                case 6, 7 -> instance.poll(other -> random.nextInt(8) > 0);
                default -> instance.transmit(random.nextInt(20) > 0, random.nextInt(20) > 0);
            }
        }
        settle();

        all.forEach(this::assertComplete);
    }

    /** The record is what the clients did. A killed instance takes its tabs with it, and is replaced by a new one. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void presenceFollowsTabsThroughKillsAndPartitions(int seed) {
        Random random = new Random(seed);
        Map<String, OpenTab> tabs = new LinkedHashMap<>();
        all.forEach(instance -> instance.presence.begin());
        for (int round = 0; round < 6; round++) {
            int isolated = random.nextInt(6);
            for (int step = 0; step < 100; step++) {
                int index = random.nextInt(3);
                Instance instance = all.get(index);
                String session = "session" + random.nextInt(16);
                switch (random.nextInt(10)) {
                    case 0, 1 -> toggle(tabs, session, new OpenTab(instance, "user" + random.nextInt(6)));
                    case 2 -> instance.poll(other -> (index == isolated) == (all.indexOf(other) == isolated));
                    case 3, 4 -> instance.presence.publish();
                    default -> instance.transmit(index != isolated, random.nextInt(30) > 0);
                }
            }
            if (random.nextBoolean()) {
                int index = random.nextInt(3);
                Instance killed = all.set(index, new Instance(3 + round));
                tabs.values().removeIf(tab -> tab.instance().equals(killed));
                settle();
                all.get(index).begin();
            }
            settle();

            Set<String> online = tabs.values().stream().map(OpenTab::user).collect(Collectors.toSet());
            for (Instance instance : all) {
                instance.presence.publish();
                assertThat(instance.believed).as("round " + round).isEqualTo(online);
            }
        }
        assertThat(faults).isEmpty();
    }

    private record OpenTab(Instance instance, String user) {}

    private void toggle(Map<String, OpenTab> tabs, String session, OpenTab fresh) {
        OpenTab open = tabs.remove(session);
        if (open == null) {
            tabs.put(session, fresh);
            fresh.instance().connect(fresh.user(), session);
        } else {
            open.instance()
                    .publish(new SessionDisconnectEvent(
                            this, frame(session, ""), session, CloseStatus.NORMAL, open::user));
        }
    }

    @Test
    void startingInstanceAnnouncesOnlyItsOwnUsersHoweverManyAreOnline() {
        Instance starting = all.get(1);
        IntStream.range(0, 3_000).forEach(i -> all.get(0).connect(i + "x".repeat(300), "session" + i));
        starting.connect("early", "local");
        all.forEach(instance -> instance.poll(other -> true));
        while (!starting.registry.replication.hasUsersOf(all.get(0).name)) {
            all.forEach(instance -> instance.transmit(true, true));
        }

        starting.presence.begin();
        settle();
        starting.presence.publish();

        assertThat(starting.believed).containsExactly("early");
    }

    @Test
    void instanceThatStopsBeforeItIsReadyAnnouncesNobodyAsOffline() {
        Instance stopping = all.get(1);
        all.get(0).connect("ada", "first");
        settle();

        stopping.presence.pause();
        stopping.begin();
        stopping.poll(other -> false);
        stopping.presence.publish();

        assertThat(stopping.believed).containsExactly("ada");
    }

    @Test
    void changeThatAStopOvertakesIsAnnouncedAfterTheRestart() {
        SimpUserRegistry local = mock();
        ClusterUserRegistry registry = new ClusterUserRegistry(local);
        List<Object> events = new ArrayList<>();
        Presence presence = new Presence(registry, events::add);
        SimpUser ada = mock();
        given(local.getUser("ada"))
                .willAnswer(call -> {
                    presence.pause();
                    return ada;
                })
                .willReturn(ada);
        presence.begin();
        registry.replication.onChanged("ada", "first");
        presence.publish();
        assertThat(events).isEmpty();

        presence.resume();
        presence.publish();

        assertThat(events).containsExactly(new UserOnline("ada"));
    }

    @Test
    void userWithMoreSessionsThanFitIntoAMessageIsListed() {
        for (int i = 0; i < 3_000; i++) {
            all.get(0).connect("kiosk", "session" + i);
            all.get(0).subscribe("kiosk", "session" + i, "/topic/" + "x".repeat(300));
        }
        settle();

        assertComplete(all.get(1));
    }

    @Test
    void sessionWithHugeSubscriptionsDoesNotHideOthers() {
        all.get(0).connect("ada", "greedy");
        IntStream.range(0, 40).forEach(i -> all.get(0).subscribe("ada", "greedy", i + "x".repeat(30_000)));
        all.get(0).connect("ben", "modest");
        all.get(0).subscribe("ben", "modest", "/topic/news");
        settle();

        assertThat(describe(all.get(1).registry)).containsExactly("ada greedy", "ben modest", "ben modest /topic/news");
    }

    @Test
    void principalStaysLocalAndUsersGoWithTheirInstance() {
        all.get(0).connect("ada", "first");
        all.get(1).connect("ada", "second");
        settle();

        assertThat(all)
                .map(one -> Objects.requireNonNull(one.registry.getUser("ada")).getPrincipal() != null)
                .containsExactly(true, true, false);
        all.get(2).poll(all.get(0)::equals);
        assertThat(describe(all.get(2).registry)).containsExactly("ada first");
    }

    private void settle() {
        for (int round = 0; round < 100; round++) {
            all.forEach(instance -> instance.poll(other -> true));
            all.forEach(instance -> instance.transmit(true, true));
        }
        assertThat(all).as("requests of idle instances").allMatch(instance -> instance.requests.isEmpty());
    }

    private void assertComplete(Instance instance) {
        assertThat(describe(instance.registry)).isEqualTo(describe(expected));
        assertThat(instance.registry.getUsers()).isEqualTo(expected.getUsers());
        instance.presence.publish();
        assertThat(faults).isEmpty();
        assertThat(instance.registry.getUserCount()).isEqualTo(expected.getUserCount());
    }

    private static List<String> describe(SimpUserRegistry registry) {
        Function<SimpSession, String> name = session -> session.getUser().getName() + " " + session.getId();
        return Stream.concat(
                        registry.getUsers().stream()
                                .flatMap(user -> user.getSessions().stream())
                                .map(name),
                        registry.findSubscriptions(any -> true).stream()
                                .map(each -> name.apply(each.getSession()) + " " + each.getDestination()))
                .sorted()
                .toList();
    }

    private static Message<byte[]> frame(String session, String destination) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
        headers.setSessionId(session);
        headers.setSubscriptionId(destination);
        headers.setDestination(destination);
        return MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders());
    }

    private record Request(NodeId to, ByteBuffer payload, CompletableFuture<Boolean> reply) {}

    private final class Instance {

        final NodeId name;
        final DefaultSimpUserRegistry local = new DefaultSimpUserRegistry();
        final ClusterUserRegistry registry = new ClusterUserRegistry(local);
        final Queue<Request> requests = new ArrayDeque<>();

        final Presence presence = new Presence(registry, this::onPresence);

        /** The users who are online by what the application has been told. */
        final Set<String> believed = new HashSet<>();

        Instance(int index) {
            this.name = NodeId.of("n" + index + "@test");
        }

        /** As the manual says: the application lists the users when it is ready. */
        void begin() {
            presence.begin();
            registry.getUsers().forEach(user -> believed.add(user.getName()));
        }

        private void onPresence(Object event) {
            String user = event instanceof UserOnline online ? online.user() : ((UserOffline) event).user();
            if (!(event instanceof UserOnline ? believed.add(user) : believed.remove(user))) {
                faults.add(event + " twice on " + name);
            }
            if (believed.contains(user) != (registry.getUser(user) != null)) {
                faults.add(event + " against the registry of " + name);
            }
        }

        void connect(String user, String session) {
            publish(new SessionConnectedEvent(this, frame(session, ""), () -> user));
        }

        void subscribe(String user, String session, String destination) {
            publish(new SessionSubscribeEvent(this, frame(session, destination), () -> user));
        }

        void publish(AbstractSubProtocolEvent event) {
            expected.onApplicationEvent(event);
            local.onApplicationEvent(event);
            registry.onApplicationEvent(event);
        }

        void poll(Predicate<Instance> alive) {
            List<NodeId> others = all.stream()
                    .filter(other -> !equals(other) && alive.test(other))
                    .map(other -> other.name)
                    .toList();
            registry.replication.onInstances(others, (to, payload) -> {
                Request request = new Request(to, payload, new CompletableFuture<>());
                requests.add(request);
                return request.reply();
            });
        }

        void transmit(boolean arrives, boolean replyArrives) {
            Request request = requests.poll();
            if (request == null) {
                return;
            }
            assertThat(request.payload().remaining()).isLessThanOrEqualTo(Messaging.MAX_PAYLOAD);
            all.stream()
                    .filter(other -> arrives && other.name.equals(request.to()))
                    .forEach(other -> other.registry.replication.onRequest(name, request.payload()));
            if (arrives && replyArrives) {
                request.reply().complete(true);
            } else {
                request.reply().completeExceptionally(new TimeoutException());
            }
        }
    }
}
