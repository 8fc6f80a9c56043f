package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node of a release and nodes of today in one cluster. */
@Tag("long")
class ReleasedNodeTests extends LocalNodesTest {

    /** Released nodes are processes of their own, which start slowly on a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final NodeId OLD = NodeId.of("old@test");

    /** Takes a hundred packets and more. */
    private static final String LARGE = " and more".repeat(20_000);

    private final Set<String> heard = ConcurrentHashMap.newKeySet();
    private final List<P2pEvent> events = new CopyOnWriteArrayList<>();
    private int messages;

    @ParameterizedTest
    @EnumSource
    void releasedNodeLivesWithNodesOfToday(Release release) throws IOException, InterruptedException {
        LocalNode a = startTalking("a");
        LocalNode b = startTalking("b", a.contact());
        Path directory = base.resolve("old");
        try (ReleasedNode old = new ReleasedNode(release, directory, OLD.value(), a.contact())) {
            awaitTalking(old);
            assertThat(a.p2p.streams().open(OLD, "news"))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            StreamException.class,
                            failure -> assertThat(failure.failure())
                                    .isEqualTo(
                                            release == Release.V_99BA390
                                                    ? StreamFailure.UNSUPPORTED
                                                    : StreamFailure.NO_HANDLER));
            old.leave();
            awaitStatus(OLD, MemberStatus.LEFT);
        }
        try (ReleasedNode again = new ReleasedNode(release, directory, OLD.value(), b.contact())) {
            awaitTalking(again);
            a.close();
            nodes.remove(a);
            awaitStatus(a.name, MemberStatus.LEFT);
            await().atMost(PATIENCE).until(() -> again.ask("members").contains(a.name + "=left"));
            startTalking("a", again.ask("contact"));
            awaitTalking(again);
            again.leave();
        }
        assertThat(nodes).allSatisfy(node -> assertThat(node.events).noneMatch(AuthenticationFailed.class::isInstance));
        assertThat(Files.readAllLines(ReleasedNode.log(directory)))
                .isNotEmpty()
                .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
    }

    /** Release 99ba390 knows no runs of messages. */
    @Test
    void releasedNodeGetsMessagesThatAreSentTogether() throws IOException {
        LocalNode a = startTalking("a");
        try (ReleasedNode old = new ReleasedNode(Release.V_99BA390, base.resolve("old"), OLD.value(), a.contact())) {
            awaitTalking(old);
            List<String> said =
                    IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
            List<CompletionStage<Void>> sent = said.stream()
                    .map(text -> a.p2p.messaging().send(OLD, "log", bytes(text)))
                    .toList();
            sent.forEach(message -> assertThat(message).succeedsWithin(PATIENCE));
            await().atMost(PATIENCE).until(() -> old.ask("logged").equals(String.join(",", said)));
        }
    }

    /** Release 99ba390 knows one cookie at a time. */
    @Test
    void releasedNodeStaysAndComesBackWhileTheCookieChanges() throws IOException, InterruptedException {
        Cookie former = Cookie.of(ReleasedNodeMain.COOKIE);
        Cookie present = Cookie.of("the present cookie");
        AuthConfig both = AuthConfig.builder()
                .cookie(present)
                .previousCookies(List.of(former))
                .build();
        LocalNode a = startTalking("a");
        LocalNode b = startTalking("b", a.contact());
        Path directory = base.resolve("old");
        try (ReleasedNode old = new ReleasedNode(Release.V_99BA390, directory, OLD.value(), a.contact())) {
            awaitTalking(old);
            for (LocalNode node : List.of(a, b)) {
                stop(node);
                startTalking(node.name.name(), both, old.ask("contact"));
                awaitTalking(old);
            }
            old.leave();
            awaitStatus(OLD, MemberStatus.LEFT);
        }
        try (ReleasedNode again = new ReleasedNode(
                Release.V_99BA390, directory, OLD.value(), nodes.get(0).contact(), "the present cookie")) {
            awaitTalking(again);
            for (LocalNode node : List.copyOf(nodes)) {
                stop(node);
                startTalking(
                        node.name.name(), AuthConfig.builder().cookie(present).build(), again.ask("contact"));
                awaitTalking(again);
            }
            again.leave();
        }
        assertThat(events).isNotEmpty().noneMatch(AuthenticationFailed.class::isInstance);
        assertThat(Files.readAllLines(ReleasedNode.log(directory)))
                .isNotEmpty()
                .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
    }

    /** An upgrade that is taken back, and done again. */
    @ParameterizedTest
    @EnumSource
    void releasedNodeGoesOnWithADirectoryOfToday(Release release) throws IOException, InterruptedException {
        NodeId thief = NodeId.of("thief@test");
        NodeId guest = NodeId.of("guest@test");
        PublicKey stolen = NodeIdentity.generate(new SecureRandom()).publicKey();
        LocalNode a = startTalking("a");
        Path directory = base.resolve("old");
        Path data = directory.resolve("data");

        LocalNode today = startOn(data, a);
        String firstKey = today.p2p.node().orElseThrow().fingerprint();
        String key = today.p2p.keyRotation().rotateIdentity().fingerprint();
        today.p2p.keyRotation().rotateCertificate();
        today.p2p.trustStore().pin(thief, stolen, Pin.Source.OPERATOR);
        assertThat(today.p2p.revocations().revoke(thief, "gestohlen in Köln")).succeedsWithin(PATIENCE);
        today.p2p.trustStore().pin(guest, stolen, Pin.Source.OPERATOR);
        today.p2p.services().register("stamped", Map.of(), MessageHandler.replying(message -> message.payload()));
        long incarnation = today.p2p.node().orElseThrow().incarnation();
        await().atMost(PATIENCE).until(() -> latestStamp(data) > incarnation);
        String pins = ReleasedNodeMain.pins(today.p2p);
        assertThat(pins).contains(a.name + "=", thief + "=", guest + "=");
        stop(today);
        byte[] revocations = Files.readAllBytes(data.resolve("keys/revocations"));

        try (ReleasedNode old = new ReleasedNode(release, directory, OLD.value(), a.contact())) {
            awaitTalking(old);
            assertThat(old.ask("key")).isEqualTo(key);
            assertThat(old.ask("pins")).isEqualTo(pins);
            assertThat(old.ask("revoked:" + thief)).isEqualTo("true");
            old.leave();
            awaitStatus(OLD, MemberStatus.LEFT);
        }

        assertThat(data.resolve("keys/revocations")).hasBinaryContent(revocations);
        LocalNode again = startOn(data, a);
        assertThat(again.p2p.node().orElseThrow().fingerprint()).isEqualTo(key);
        assertThat(again.p2p.node().orElseThrow().incarnation()).isGreaterThan(incarnation);
        assertThat(ReleasedNodeMain.pins(again.p2p)).isEqualTo(pins);
        assertThat(again.p2p.revocations().all()).singleElement().satisfies(revocation -> {
            assertThat(revocation.node()).isEqualTo(thief);
            assertThat(revocation.reason()).isEqualTo("gestohlen in Köln");
        });
        assertThat(again.p2p.keyRotation().rollbackIdentity().fingerprint()).isEqualTo(firstKey);
        assertThat(events).isNotEmpty().noneMatch(AuthenticationFailed.class::isInstance);
        assertThat(Files.readAllLines(ReleasedNode.log(directory)))
                .isNotEmpty()
                .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
    }

    /** Release 99ba390 does not know the message that asks for a move, but answers where packets come from. */
    @Test
    void linkToAReleasedNodeMovesAndOneThatItOpenedStays() throws IOException {
        LocalNode a = startTalking("a");
        try (ReleasedNode old = new ReleasedNode(Release.V_99BA390, base.resolve("old"), OLD.value(), a.contact())) {
            awaitTalking(old);
            LocalNode b = startTalking("b", old.ask("contact"));
            awaitTalking(old);

            assertThat(a.p2p.paths().migrate(OLD, Duration.ofSeconds(30)))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            MigrationException.class,
                            failure -> assertThat(failure.reason()).isEqualTo(MigrationException.Reason.UNSUPPORTED));
            // A busy machine may need several attempts.
            await().atMost(PATIENCE).until(() -> moves(b));
            awaitTalking(old);
        }
    }

    private static boolean moves(LocalNode node) {
        return node.p2p
                .paths()
                .migrate(OLD, Duration.ofSeconds(30))
                .handle((path, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    /** A node of today with the name and the data of the released one, once it knows that contact. */
    private LocalNode startOn(Path data, LocalNode contact) {
        LocalNode node = start(
                "old",
                to(contact)
                        .andThen(builder -> builder.dataDir(data)
                                .auth(AuthConfig.builder()
                                        .cookie(Cookie.of(ReleasedNodeMain.COOKIE))
                                        .build()))::apply);
        awaitAll();
        return node;
    }

    /** As the directory has it for the next start. */
    private static long latestStamp(Path data) throws IOException {
        return Long.parseLong(
                Files.readAllLines(data.resolve("node.state")).get(3).substring("hlc ".length()));
    }

    private void stop(LocalNode node) {
        node.close();
        nodes.remove(node);
        awaitStatus(node.name, MemberStatus.LEFT);
    }

    private LocalNode startTalking(String name, String... contacts) {
        return startTalking(
                name,
                AuthConfig.builder().cookie(Cookie.of(ReleasedNodeMain.COOKIE)).build(),
                contacts);
    }

    private LocalNode startTalking(String name, AuthConfig auth, String... contacts) {
        LocalNode node =
                node(name, builder -> builder.contactNodes(List.of(contacts)).auth(auth));
        node.p2p.subscribe(events::add);
        MessageHandler echo = MessageHandler.replying(message -> message.payload());
        node.p2p.gossip().subscribe("news", broadcast -> heard.add(node.name + text(broadcast.payload())));
        node.p2p.messaging().handle("echo", echo);
        node.p2p
                .messaging()
                .handle("through", message -> node.p2p.messaging().request(OLD, "echo", message.payload(), PATIENCE));
        node.p2p.messaging().handle("told", message -> {
            throw new ErrorPayloadException(new IllegalStateException("sold out"), message.payload());
        });
        node.p2p.services().register("service of " + node.name, Map.of(), echo);
        return node.start();
    }

    /** All are neighbours and on each other's roster, and all exchange broadcasts, requests and service calls. */
    private void awaitTalking(ReleasedNode old) {
        int others = nodes.size();
        String alive = Stream.concat(Stream.of(OLD), nodes.stream().map(node -> node.name))
                .map(name -> name + "=alive")
                .sorted()
                .collect(Collectors.joining(","));
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(old.ask("members")).isEqualTo(alive);
            assertThat(old.ask("peers")).isEqualTo(Integer.toString(others));
            assertThat(old.ask("services").split(",")).hasSize(others + 1);
            assertThat(nodes).allSatisfy(node -> {
                assertThat(node.p2p.roster().count(MemberStatus.ALIVE)).isEqualTo(others + 1);
                assertThat(node.activePeers()).hasSize(others);
                assertThat(node.p2p.services().services()).hasSize(others + 1);
                assertThat(node.p2p.roster().members()).allSatisfy(ReleasedNodeTests::showsItsVersion);
            });
        });
        String news = "news " + ++messages;
        old.ask("publish:" + news);
        await().atMost(PATIENCE).until(() -> nodes.stream().allMatch(node -> heard.contains(node.name + news)));
        for (LocalNode node : nodes) {
            String text = "text " + ++messages;
            node.p2p.gossip().publish("news", bytes(text), Map.of("traceparent", "00-1-2-01"));
            await().atMost(PATIENCE).until(() -> old.ask("heard:" + text).equals("true"));
            String large = text + LARGE;
            assertThat(old.ask("request:" + node.name + ":" + large).equals(large))
                    .isTrue();
            assertThat(node.p2p.messaging().request(OLD, "echo", bytes(large), PATIENCE))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(bytes(large));
            awaitManyAtOnce(node);
            assertThat(node.p2p.messaging().send(OLD, "echo", bytes(text), Map.of("traceparent", "00-1-2-01")))
                    .succeedsWithin(PATIENCE);
            assertThat(node.p2p.messaging().request(node.name, "through", bytes(text), PATIENCE))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(bytes(text));
            assertThat(old.ask("failure:" + node.name + ":told")).contains("IllegalStateException: sold out");
            assertThat(old.ask("call:service of " + node.name + ":" + text)).isEqualTo(text);
            assertThat(node.p2p.services().call("service of " + OLD, bytes(text), PATIENCE))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(bytes(text));
        }
    }

    /** Between nodes of today they would share frames, which the released node does not know. */
    private static void awaitManyAtOnce(LocalNode node) {
        List<CompletionStage<Void>> sent = IntStream.range(0, 300)
                .mapToObj(i -> node.p2p.messaging().send(OLD, "echo", bytes("message " + i)))
                .toList();
        assertThat(sent).allSatisfy(message -> assertThat(message).succeedsWithin(PATIENCE));
    }

    /** Whatever the released node, through which its update may have come, makes of that. */
    private static void showsItsVersion(Member member) {
        if (member.status() == MemberStatus.ALIVE && !member.node().equals(OLD)) {
            assertThat(member.version()).isEqualTo(Version.current());
        }
    }

    private void awaitStatus(NodeId member, MemberStatus status) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(
                                        node.p2p.roster().member(member).map(Member::status))
                                .hasValue(status)));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }
}
