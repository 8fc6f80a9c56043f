package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.user.SimpSession;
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
    private final List<Instance> all = List.of(new Instance(0), new Instance(1), new Instance(2));

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void registriesConvergeAfterFailedRequestsAndOneSidedDeaths(int seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 400; step++) {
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
        all.forEach(instance -> instance.poll(other -> true));
        for (int round = 0; round < 100; round++) {
            all.forEach(instance -> instance.transmit(true, true));
        }
        assertThat(all).as("requests of idle instances").allMatch(instance -> instance.requests.isEmpty());
    }

    private void assertComplete(Instance instance) {
        assertThat(describe(instance.registry)).isEqualTo(describe(expected));
        assertThat(instance.registry.getUsers()).isEqualTo(expected.getUsers());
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

        Instance(int index) {
            this.name = NodeId.of("n" + index + "@test");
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
