package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NotRunningTests extends LocalNodesTest {

    private static final NodeId OTHER = NodeId.of("other@test");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @AutoClose
    private final LogCapture logged = new LogCapture(BarrelP2p.class);

    private static ByteBuffer nothing() {
        return ByteBuffer.allocate(0);
    }

    private static Arguments call(
            Class<? extends Exception> type, Function<BarrelP2p, CompletionStage<?>> call, String what) {
        return Arguments.of(type, call, what);
    }

    static Stream<Arguments> calls() {
        return Stream.of(
                call(GossipException.class, node -> node.gossip().publish("news", nothing()), "publish to news"),
                call(
                        MessagingException.class,
                        node -> node.messaging().send(OTHER, "shelf", nothing()),
                        "send to shelf"),
                call(
                        MessagingException.class,
                        node -> node.messaging().request(OTHER, "shelf", nothing(), TIMEOUT),
                        "ask shelf of other@test"),
                call(
                        NoSuchServiceException.class,
                        node -> node.services().call("shop", nothing(), TIMEOUT),
                        "call shop"),
                call(
                        NoSuchServiceException.class,
                        node -> node.services().callRepeatable("shop", nothing(), Map.of(), TIMEOUT),
                        "call shop"),
                call(NoSuchServiceException.class, node -> node.services().cast("shop", nothing()), "call shop"),
                call(MessagingException.class, node -> node.neighbours(OTHER, TIMEOUT), "ask "),
                call(IllegalStateException.class, node -> node.membership().join("127.0.0.1:9"), "join 127.0.0.1:9"),
                call(
                        IllegalStateException.class,
                        node -> node.revocations().revoke(OTHER, "lost"),
                        "revoke other@test"));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void callBeforeTheStartSaysSoAndWhenItWorks(
            Class<? extends Exception> type, Function<BarrelP2p, CompletionStage<?>> call, String what) {
        LocalNode node = node("a", UnaryOperator.identity());

        assertThat(call.apply(node.p2p).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(type)
                .withMessageStartingWith("Cannot " + what)
                .withMessageContaining("this node has not started yet")
                .withMessageContaining("ApplicationReadyEvent");
    }

    @ParameterizedTest
    @MethodSource("calls")
    @Tag("long")
    void callAfterTheStopSaysSo(
            Class<? extends Exception> type, Function<BarrelP2p, CompletionStage<?>> call, String what) {
        LocalNode node = start("a");
        node.close();

        assertThat(call.apply(node.p2p).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(type)
                .withMessageStartingWith("Cannot " + what)
                .withMessageContaining("this node has stopped")
                .withMessageContaining("ContextClosedEvent");
    }

    @Test
    void messageBeforeTheStartWasCertainlyNotHandled() {
        LocalNode node = node("a", UnaryOperator.identity());

        assertThat(node.p2p.messaging().request(OTHER, "shelf", nothing(), TIMEOUT))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(MessagingException.class, e -> {
                    assertThat(e.failure()).isEqualTo(MessagingFailure.STOPPED);
                    assertThat(e.mayHaveBeenHandled()).isFalse();
                });
    }

    @Test
    void keysAndPinsBeforeTheStartAreRefusedWithTheSameMessage() {
        LocalNode node = node("a", UnaryOperator.identity());

        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> node.p2p.trustStore().pins())
                .withMessageContaining("this node has not started yet");
    }

    @Test
    void fireAndForgetCallIsLoggedOnceForEachTopicAddressAndService() {
        BarrelP2p node = node("a", UnaryOperator.identity()).p2p;
        for (int i = 0; i < 3; i++) {
            node.gossip().publish("news", nothing());
            node.gossip().publish("prices\n", nothing());
            node.messaging().send(OTHER, "shelf", nothing());
            node.services().cast("shop", nothing());
            node.messaging().request(OTHER, "looked-at", nothing(), TIMEOUT);
        }

        assertThat(logged.messages())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Cannot publish to news: this node has not started yet"),
                        line -> assertThat(line).startsWith("Cannot publish to prices\\n: "),
                        line -> assertThat(line).startsWith("Cannot send to shelf: "),
                        line -> assertThat(line).startsWith("Cannot call shop: "));
    }

    @Test
    void commandThatIsLostBeforeTheStartIsLogged() {
        BarrelP2p node = node("a", UnaryOperator.identity()).p2p;

        node.revocations().revoke(OTHER, "lost");
        node.membership().join("127.0.0.1:9");

        assertThat(logged.warnings())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Cannot revoke other@test: "),
                        line -> assertThat(line).startsWith("Cannot join 127.0.0.1:9: "));
    }

    @Test
    void linesAreBounded() {
        BarrelP2p node = node("a", UnaryOperator.identity()).p2p;
        for (int i = 0; i < 2 * NotRunning.MAX_LOGGED_LINES; i++) {
            node.gossip().publish("topic-" + i, nothing());
        }

        assertThat(logged.messages()).hasSize(NotRunning.MAX_LOGGED_LINES);
    }

    @Test
    void lookupBeforeTheStartFindsNothingAndLogsWhy() {
        LocalNode node = node("a", UnaryOperator.identity());

        assertThat(node.p2p.roster().members()).isEmpty();
        assertThat(node.p2p.roster().count(MemberStatus.ALIVE)).isZero();
        assertThat(node.p2p.services().lookup("shop")).isEmpty();
        assertThat(node.p2p.services().whereis("shop")).isEmpty();

        assertThat(logged.messages())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Cannot list the members: this node has not started"),
                        line -> assertThat(line).startsWith("Cannot look up services: this node has not"));
    }

    @Test
    void lookupAfterTheStopIsNotLogged() {
        LocalNode node = start("a");
        node.close();

        assertThat(node.p2p.roster().members()).isEmpty();
        assertThat(node.p2p.services().services()).isEmpty();
        assertThat(logged.messages()).isEmpty();
    }

    @Test
    @Tag("long")
    void callWhileTheNodeJoinsSaysThatItMayKnowLater() {
        LocalNode node = start("a", builder -> builder.contactNodes(List.of("127.0.0.1:9")));

        for (CompletionStage<?> call : List.of(
                node.p2p.services().call("shop", nothing(), TIMEOUT),
                node.p2p.services().cast("shop", nothing()))) {
            assertThat(call.toCompletableFuture())
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOf(NoSuchServiceException.class)
                    .withMessageContaining("joining the cluster")
                    .withMessageContaining("ServiceRegistered");
        }
        assertThat(logged.messages()).singleElement().asString().startsWith("Cannot call shop: this node is joining");
    }
}
