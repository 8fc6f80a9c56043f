package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;
import org.springframework.messaging.simp.user.MultiServerUserRegistry;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;

/** Applications with real nodes and WebSockets. The project {@code src/it/pre-release/stomp} compares whole frames. */
@Tag("long")
@Tag("extended")
class StompBridgeTests {

    private final Path directory;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<String> contacts = new ArrayList<>();

    StompBridgeTests(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private NodeApplication start(String... properties) {
        String seeds = "barrel.p2p.contact-nodes=" + String.join(",", contacts);
        NodeApplication application = Chat.start(
                directory,
                "n" + contacts.size(),
                Stream.concat(Stream.of(seeds), Stream.of(properties)).toArray(String[]::new));
        contacts.add(application.contact());
        opened.push(application);
        return application;
    }

    private Tab open(NodeApplication application, String user) {
        Tab tab = Tab.open(application, user);
        opened.push(tab);
        return tab;
    }

    private static SimpMessagingTemplate template(NodeApplication application) {
        return application.context.getBean(SimpMessagingTemplate.class);
    }

    private static ClusterUserRegistry users(NodeApplication application) {
        return (ClusterUserRegistry) application.context.getBean(SimpUserRegistry.class);
    }

    private static String problems(NodeApplication application) {
        return application.json("/p2p/problems").toString();
    }

    private static MessageHeaders inSession(String session) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setSessionId(session);
        headers.setLeaveMutable(true);
        return headers.getMessageHeaders();
    }

    @Test
    void sessionHeaderSelectsOneTabUnlessItIsTheSenders() throws Exception {
        NodeApplication first = start();
        NodeApplication second = start("spring.main.lazy-initialization=true");
        Tab here = open(first, "ada");
        Tab there = open(second, "ada");
        Tab benHere = open(first, "ben");
        Tab benThere = open(second, "ben");
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> users(first).replication.instanceOf(benThere.session) != null);
        SimpMessagingTemplate template = template(first);

        template.convertAndSendToUser("ada", "/queue/inbox", "here", inSession(here.session));
        template.convertAndSendToUser("ada", "/queue/inbox", "there", inSession(there.session));
        template.convertAndSendToUser(there.session, "/queue/inbox", "by id", inSession(there.session));
        template.convertAndSendToUser("ada", "/queue/inbox", "closed", inSession("closed"));
        template.convertAndSendToUser("ada", "/queue/inbox", "ben here", inSession(benHere.session));
        template.convertAndSendToUser("ada", "/queue/inbox", "ben there", inSession(benThere.session));
        benHere.send("SEND\ndestination:/private/ada/queue/inbox", "sent");
        benHere.send("SEND\ndestination:/topic/news", "end");

        assertThat(here.untilEnd()).containsExactly("here", "ben here", "ben there", "sent");
        assertThat(there.untilEnd()).containsExactly("there", "by id", "ben here", "ben there", "sent");
        assertThat(benThere.untilEnd()).isEmpty();
        assertThat(problems(second)).doesNotContain("stomp");
        assertThat(first.context.getBean(DefaultUserDestinationResolver.class).getSimpUserRegistry())
                .isSameAs(users(first).local);
    }

    @Test
    void localPrefixesStayLocalAndAnOversizedMessageIsReported() throws Exception {
        NodeApplication first = start("barrel.p2p.stomp.local-prefixes=/topic/ticker, /private/queue/clock,");
        Tab here = open(first, "ada");
        Tab there = open(start(), "ada");

        template(first).convertAndSend("/topic/ticker/cpu", "tick");
        template(first).convertAndSendToUser("ada", "/queue/clock", "noon");
        template(first).convertAndSend("/queue/large", new byte[Messaging.MAX_PAYLOAD]);
        template(first).convertAndSend("/topic/news", "end");

        assertThat(here.untilEnd()).containsExactly("tick", "noon");
        assertThat(there.untilEnd()).isEmpty();
        assertThat(problems(first))
                .contains("calls_failing", "send:stomp:chat", "A message to /queue/large", "exceed 1 MB");
    }

    @Test
    void frameForALocalDestinationIsNotForwarded() throws Exception {
        NodeApplication first = start("barrel.p2p.stomp.local-prefixes=/topic/ticker,/private/queue/clock");
        Tab here = open(first, "ada");
        Tab there = open(start(), "ben");
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> users(first).getUser("ben") != null);

        sendFrame(first, there, "/topic/ticker/cpu", null, "tick");
        sendFrame(first, there, "/private/queue/clock", null, "noon");
        sendFrame(first, there, "/queue/clock-user" + there.session, "/private/queue/clock", "one");
        sendFrame(first, there, "/topic/news", null, "end");
        sendFrame(first, here, "/topic/ticker/cpu", null, "end");

        assertThat(here.untilEnd()).isEmpty();
        assertThat(there.untilEnd()).isEmpty();
    }

    private static void sendFrame(
            NodeApplication from, Tab to, String destination, @Nullable String original, String body) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setSessionId(to.session);
        headers.setSubscriptionId("topics");
        headers.setDestination(destination);
        headers.setNativeHeader(SimpMessageHeaderAccessor.ORIGINAL_DESTINATION, original);
        from.context
                .getBean("clientOutboundChannel", MessageChannel.class)
                .send(MessageBuilder.createMessage(body.getBytes(StandardCharsets.UTF_8), headers.getMessageHeaders()));
    }

    @Test
    void burstBeyondTheQueueLengthArrivesInOrderAlthoughItsSenderStops() throws Exception {
        Tab there = open(start(), "ada");
        NodeApplication sender = start("barrel.p2p.messaging.queue-length=4096");
        List<String> sent =
                IntStream.range(0, 30_000).mapToObj(Integer::toString).toList();

        sent.forEach(text -> template(sender).convertAndSend("/topic/news", text));
        template(sender).convertAndSend("/topic/news", "end");
        sender.close();

        assertThat(there.untilEnd()).isEqualTo(sent);
    }

    @Test
    void instanceIsKnownOnceReadyAndAgainAfterItsContextRestarts() throws Exception {
        NodeApplication first = start();
        open(first, "ada");
        NodeApplication second = start();
        assertThat(users(second).replication.hasUsersOf(first.name())).isTrue();

        second.context.restart();

        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> users(second).getUser("ada") != null);
        Tab there = open(second, "ben");
        template(first).convertAndSend("/topic/news", "once");
        template(first).convertAndSend("/topic/news", "end");
        assertThat(there.untilEnd()).containsExactly("once");
    }

    @Test
    void clientsAreDisconnectedBeforeALeaveUnlessTheInstanceIsAlone() throws Exception {
        NodeApplication first = start();
        NodeApplication second = start();
        Tab staying = open(first, "ada");
        Tab moving = open(second, "ben");

        second.context.getBean("p2pLeaveLifecycle", SmartLifecycle.class).stop();

        assertThat(moving.closed).succeedsWithin(LONG_AWAIT_TIMEOUT).matches(CloseStatus.GOING_AWAY::equalsCode);
        assertThat(new Tab(second, "ben").closed)
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .matches(CloseStatus.GOING_AWAY::equalsCode);
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !users(first).replication.hasUsersOf(second.name()));

        first.context.getBean("p2pLeaveLifecycle", SmartLifecycle.class).stop();

        template(first).convertAndSend("/topic/news", "end");
        assertThat(staying.untilEnd()).isEmpty();
    }

    @Test
    void clientsThatMissedAMessageAreDisconnectedAndCanReturn() throws Exception {
        NodeApplication first = start();
        NodeApplication second = start();
        Tab complete = open(first, "ada");
        Tab stale = open(second, "ben");
        NodeId name = second.name();
        second.node().stop();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !users(first).replication.hasUsersOf(name));

        template(first).convertAndSend("/topic/news", "missed");
        second.node().start();

        assertThat(stale.closed).succeedsWithin(LONG_AWAIT_TIMEOUT);
        Tab returned = open(second, "ben");
        template(first).convertAndSend("/topic/news", "end");
        assertThat(returned.untilEnd()).isEmpty();
        assertThat(complete.untilEnd()).containsExactly("missed");
    }

    @Test
    void neitherABlockedEventListenerNorARollbackHoldsAMessageBack() throws Exception {
        NodeApplication first = start();
        CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
        opened.push(() -> unblocked.complete(true));
        first.node().subscribe(event -> unblocked.join());
        Tab there = open(start(), "ada");
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> users(first).getUser("ada") != null);

        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:");
        new TransactionTemplate(new DataSourceTransactionManager(database)).executeWithoutResult(transaction -> {
            template(first).convertAndSend("/topic/news", "rolled back");
            transaction.setRollbackOnly();
        });
        template(first).convertAndSend("/topic/news", "end");

        assertThat(there.untilEnd()).containsExactly("rolled back");
    }

    @Test
    void bridgeBacksOffBesideARelay() {
        NodeApplication application = start("relay=true");

        assertThat(application.node().services().services()).doesNotContain("stomp:chat");
        assertThat(application.context.getBean(SimpUserRegistry.class)).isInstanceOf(MultiServerUserRegistry.class);
        assertThat(problems(application))
                .contains("configuration_ignored", "relay")
                .doesNotContain("stomp-broker");
    }

    @Test
    void bridgeIsOffByDefault() {
        try (NodeApplication plain =
                NodeApplication.start(WebApplicationType.SERVLET, List.of(Chat.class), directory)) {
            assertThat(plain.context.getBean(SimpUserRegistry.class)).isInstanceOf(DefaultSimpUserRegistry.class);
            assertThat(problems(plain)).contains("stomp-broker", "barrel.p2p.stomp.enabled=true");
        }
    }

    @Test
    void propertyWithoutABrokerIsReported() {
        try (NodeApplication plain = NodeApplication.start(directory, "barrel.p2p.stomp.enabled=true")) {
            assertThat(problems(plain)).contains("configuration_ignored", "@EnableWebSocketMessageBroker");
        }
    }

    @Test
    void patternAsAPrefixFailsTheStart() {
        assertThatThrownBy(() -> start("barrel.p2p.stomp.local-prefixes=/topic/ticker/**"))
                .rootCause()
                .hasMessageContaining("not patterns");
    }
}
