package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static io.barrel.testsupport.Utf8.bytes;
import static io.barrel.testsupport.Utf8.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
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

/** A node of the previous release and nodes of today in one cluster. */
@Tag("long")
class ReleasedNodeTests extends LocalNodesTest {

    private static final NodeId OLD = NodeId.of("old@test");

    /** Takes a hundred packets and more. */
    private static final String LARGE = " and more".repeat(20_000);

    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final List<P2pEvent> events = new CopyOnWriteArrayList<>();
    private int messages;

    @Test
    void releasedNodeInteroperatesWithCurrentNodes() throws IOException, InterruptedException {
        LocalNode a = startCommunicating("a");
        LocalNode b = startCommunicating("b", a.contact());
        Path directory = base.resolve("old");
        try (ReleasedNode old = new ReleasedNode(directory, OLD.value(), a.contact())) {
            awaitCommunication(old);
            assertThat(a.p2p.streams().open(OLD, "news"))
                    .failsWithin(LONG_AWAIT_TIMEOUT)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            StreamException.class,
                            failure -> assertThat(failure.failure()).isEqualTo(StreamFailure.NO_HANDLER));
            old.leave();
            awaitStatus(OLD, MemberStatus.LEFT);
        }
        try (ReleasedNode again = new ReleasedNode(directory, OLD.value(), b.contact())) {
            awaitCommunication(again);
            a.close();
            nodes.remove(a);
            awaitStatus(a.name, MemberStatus.LEFT);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> again.request("members").contains(a.name + "=left"));
            startCommunicating("a", again.request("contact"));
            awaitCommunication(again);
            again.leave();
        }
        assertThat(nodes).allSatisfy(node -> assertThat(node.events).noneMatch(AuthenticationFailed.class::isInstance));
        assertNoWarnings(directory);
    }

    @Test
    void releasedNodeGetsMessagesThatAreSentTogether() throws IOException {
        LocalNode a = startCommunicating("a");
        try (ReleasedNode old = new ReleasedNode(base.resolve("old"), OLD.value(), a.contact())) {
            awaitCommunication(old);
            List<String> said =
                    IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
            List<CompletionStage<Void>> sent = said.stream()
                    .map(text -> a.p2p.messaging().send(OLD, "log", bytes(text)))
                    .toList();
            sent.forEach(message -> assertThat(message).succeedsWithin(LONG_AWAIT_TIMEOUT));
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> old.request("logged").equals(String.join(",", said)));
        }
    }

    @Test
    void releasedNodeStaysAndComesBackWhileTheCookieChanges() throws IOException, InterruptedException {
        Cookie former = Cookie.of(ReleasedNodeMain.COOKIE);
        Cookie present = Cookie.of("the present cookie");
        AuthConfig both = PatientNodes.auth()
                .cookie(present)
                .previousCookies(List.of(former))
                .build();
        LocalNode a = startCommunicating("a");
        LocalNode b = startCommunicating("b", a.contact());
        Path directory = base.resolve("old");
        try (ReleasedNode old = new ReleasedNode(directory, OLD.value(), a.contact())) {
            awaitCommunication(old);
            for (LocalNode node : List.of(a, b)) {
                stop(node);
                startCommunicating(node.name.name(), both, old.request("contact"));
                awaitCommunication(old);
            }
            old.leave();
            awaitStatus(OLD, MemberStatus.LEFT);
        }
        try (ReleasedNode again =
                new ReleasedNode(directory, OLD.value(), nodes.get(0).contact(), "the present cookie")) {
            awaitCommunication(again);
            for (LocalNode node : List.copyOf(nodes)) {
                stop(node);
                startCommunicating(
                        node.name.name(), PatientNodes.auth().cookie(present).build(), again.request("contact"));
                awaitCommunication(again);
            }
            again.leave();
        }
        assertThat(events).isNotEmpty().noneMatch(AuthenticationFailed.class::isInstance);
        assertNoWarnings(directory);
    }

    @Test
    void releasedNodeAcceptsADirectoryOfAnotherCookieOnlyIfItHasTheSameData() throws IOException, InterruptedException {
        String cookie = "the present cookie";
        AuthConfig present = PatientNodes.auth().cookie(Cookie.of(cookie)).build();
        Path directory = base.resolve("old");
        LocalNode a = startWithPrice("a");
        String contact = a.contact();
        try (ReleasedNode old = new ReleasedNode(directory, OLD.value(), contact)) {
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> old.request("price:a").equals("9")
                            && old.request("synchronized").equals("true"));
            old.leave();
        }
        stop(a);
        stop(startWithPrice("staging"));

        try (ReleasedNode old = new ReleasedNode(directory, OLD.value(), contact, cookie)) {
            LocalNode staging = startCommunicating("staging", present, old.request("contact"));
            LocalNode again = startCommunicating("a", present, old.request("contact"));

            assertThat(again.p2p.synchronization().await(LONG_AWAIT_TIMEOUT)).isTrue();
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> staging.p2p.joinStatus() == JoinStatus.FOREIGN_DATA);
            assertThat(staging.activePeers()).contains(OLD);
            assertThat(old.request("price:staging")).isEqualTo("none");
            assertThat(ReleasedNodeMain.prices(again.p2p).snapshot()).containsOnlyKeys("a");
        }
    }

    private LocalNode startWithPrice(String name) throws InterruptedException {
        LocalNode node = startCommunicating(name);
        assertThat(node.p2p.synchronization().await(LONG_AWAIT_TIMEOUT)).isTrue();
        assertThat(ReleasedNodeMain.prices(node.p2p).put(name, "9")).succeedsWithin(LONG_AWAIT_TIMEOUT);
        return node;
    }

    /** An upgrade that is taken back, and done again. */
    @Test
    void releasedNodeStartsWithACurrentDataDirectory() throws IOException, InterruptedException {
        NodeId thief = NodeId.of("thief@test");
        NodeId guest = NodeId.of("guest@test");
        PublicKey stolen = NodeIdentity.generate(new SecureRandom()).publicKey();
        LocalNode a = startCommunicating("a");
        Path directory = base.resolve("old");
        Path data = directory.resolve("data");

        LocalNode today = startOn(data, a);
        String firstKey = today.p2p.node().orElseThrow().fingerprint();
        String key = today.p2p.keyRotation().rotateIdentity().fingerprint();
        today.p2p.keyRotation().rotateCertificate();
        today.p2p.trustStore().pin(thief, stolen, Pin.Source.OPERATOR);
        assertThat(today.p2p.revocations().revoke(thief, "gestohlen in Köln")).succeedsWithin(LONG_AWAIT_TIMEOUT);
        today.p2p.trustStore().pin(guest, stolen, Pin.Source.OPERATOR);
        today.p2p.services().register("stamped", Map.of(), MessageHandler.replying(message -> message.payload()));
        long incarnation = today.p2p.node().orElseThrow().incarnation();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> latestTimestamp(data) > incarnation);
        String pins = ReleasedNodeMain.pins(today.p2p);
        assertThat(pins).contains(a.name + "=", thief + "=", guest + "=");
        stop(today);
        byte[] revocations = Files.readAllBytes(data.resolve("keys/revocations"));

        try (ReleasedNode old = new ReleasedNode(directory, OLD.value(), a.contact())) {
            awaitCommunication(old);
            assertThat(old.request("key")).isEqualTo(key);
            assertThat(old.request("pins")).isEqualTo(pins);
            assertThat(old.request("revoked:" + thief)).isEqualTo("true");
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
        assertNoWarnings(directory);
    }

    @Test
    void linkToAReleasedNodeMovesWhicheverEndOpenedIt() throws IOException {
        LocalNode a = startCommunicating("a");
        try (ReleasedNode old = new ReleasedNode(base.resolve("old"), OLD.value(), a.contact())) {
            awaitCommunication(old);
            LocalNode b = startCommunicating("b", old.request("contact"));
            awaitCommunication(old);

            // A busy machine may need several attempts.
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> moves(a));
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> moves(b));
            awaitCommunication(old);
        }
    }

    /** On a busy machine, the first attempt of a new JVM to join can time out. */
    private static void assertNoWarnings(Path directory) throws IOException {
        assertThat(Files.readAllLines(ReleasedNode.log(directory)))
                .isNotEmpty()
                .filteredOn(line -> !line.contains("Problem not_joined"))
                .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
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
                                .auth(PatientNodes.auth()
                                        .cookie(Cookie.of(ReleasedNodeMain.COOKIE))
                                        .build()))::apply);
        awaitAll();
        return node;
    }

    /** As the directory has it for the next start. */
    private static long latestTimestamp(Path data) throws IOException {
        return Long.parseLong(
                Files.readAllLines(data.resolve("node.state")).get(3).substring("hlc ".length()));
    }

    private void stop(LocalNode node) {
        node.close();
        nodes.remove(node);
        awaitStatus(node.name, MemberStatus.LEFT);
    }

    private LocalNode startCommunicating(String name, String... contacts) {
        return startCommunicating(
                name,
                PatientNodes.auth().cookie(Cookie.of(ReleasedNodeMain.COOKIE)).build(),
                contacts);
    }

    private LocalNode startCommunicating(String name, AuthConfig auth, String... contacts) {
        LocalNode node =
                node(name, builder -> builder.contactNodes(List.of(contacts)).auth(auth));
        node.p2p.subscribe(events::add);
        MessageHandler echo = MessageHandler.replying(message -> message.payload());
        node.p2p.gossip().subscribe("news", broadcast -> received.add(node.name + text(broadcast.payload())));
        node.p2p.messaging().handle("echo", echo);
        node.p2p
                .messaging()
                .handle(
                        "through",
                        message -> node.p2p.messaging().request(OLD, "echo", message.payload(), LONG_AWAIT_TIMEOUT));
        node.p2p.messaging().handle("coded", message -> {
            throw new ErrorPayloadException(new IllegalStateException("sold out"), message.payload());
        });
        node.p2p.services().register("service of " + node.name, Map.of(), echo);
        return node.start();
    }

    /** All are neighbours and on each other's roster, and all exchange broadcasts, requests and service calls. */
    private void awaitCommunication(ReleasedNode old) {
        int others = nodes.size();
        String alive = Stream.concat(Stream.of(OLD), nodes.stream().map(node -> node.name))
                .map(name -> name + "=alive")
                .sorted()
                .collect(Collectors.joining(","));
        await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
            assertThat(old.request("members")).isEqualTo(alive);
            assertThat(old.request("peers")).isEqualTo(Integer.toString(others));
            assertThat(old.request("services").split(",")).hasSize(others + 1);
            assertThat(nodes).allSatisfy(node -> {
                assertThat(node.p2p.roster().count(MemberStatus.ALIVE)).isEqualTo(others + 1);
                assertThat(node.activePeers()).hasSize(others);
                assertThat(node.p2p.services().services()).hasSize(others + 1);
                assertThat(node.p2p.roster().members()).allSatisfy(ReleasedNodeTests::showsItsVersion);
            });
        });
        String update = "news " + ++messages;
        old.request("publish:" + update);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> nodes.stream().allMatch(node -> received.contains(node.name + update)));
        for (LocalNode node : nodes) {
            String text = "text " + ++messages;
            node.p2p.gossip().publish("news", bytes(text), Map.of("traceparent", "00-1-2-01"));
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> old.request("received:" + text).equals("true"));
            String large = text + LARGE;
            assertThat(old.request("request:" + node.name + ":" + large).equals(large))
                    .isTrue();
            assertThat(node.p2p.messaging().request(OLD, "echo", bytes(large), LONG_AWAIT_TIMEOUT))
                    .succeedsWithin(LONG_AWAIT_TIMEOUT)
                    .isEqualTo(bytes(large));
            assertThat(node.p2p.messaging().send(OLD, "echo", bytes(text), Map.of("traceparent", "00-1-2-01")))
                    .succeedsWithin(LONG_AWAIT_TIMEOUT);
            assertThat(node.p2p.messaging().request(node.name, "through", bytes(text), LONG_AWAIT_TIMEOUT))
                    .succeedsWithin(LONG_AWAIT_TIMEOUT)
                    .isEqualTo(bytes(text));
            assertThat(old.request("failure:" + node.name + ":coded")).contains("IllegalStateException: sold out");
            assertThat(old.request("call:service of " + node.name + ":" + text)).isEqualTo(text);
            assertThat(node.p2p.services().call("service of " + OLD, bytes(text), LONG_AWAIT_TIMEOUT))
                    .succeedsWithin(LONG_AWAIT_TIMEOUT)
                    .isEqualTo(bytes(text));
        }
    }

    /** The released node has the release number before today's, or {@code src/released} is out of date. */
    private static void showsItsVersion(Member member) {
        if (member.status() != MemberStatus.ALIVE) {
            return;
        }
        if (member.node().equals(OLD)) {
            int today = Integer.parseInt(Version.current().replaceFirst(".*\\+", ""));
            assertThat(member.version()).endsWith("+" + (today - 1));
        } else {
            assertThat(member.version()).isEqualTo(Version.current());
        }
    }

    private void awaitStatus(NodeId member, MemberStatus status) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(
                                        node.p2p.roster().member(member).map(Member::status))
                                .hasValue(status)));
    }
}
