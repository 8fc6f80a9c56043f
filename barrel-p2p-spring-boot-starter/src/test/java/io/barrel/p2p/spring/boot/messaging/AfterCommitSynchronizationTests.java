package io.barrel.p2p.spring.boot.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
class AfterCommitSynchronizationTests {

    private final MockNode mock = new MockNode();
    private final P2pTemplate template = new P2pTemplate(
            mock.gossip,
            mock.messaging,
            mock.roster,
            (value, type) -> UTF_8.encode(String.valueOf(value)),
            (payload, type) -> payload,
            Duration.ofSeconds(1));
    private final Ledger ledger = new Ledger();
    private final TransactionTemplate transaction = new TransactionTemplate(ledger);

    /** What was sent, and what another would have read from the ledger then. */
    private final List<String> sent = new ArrayList<>();

    @BeforeEach
    void receive() {
        given(mock.gossip.publish(any(), any(ByteBuffer.class))).willAnswer(call -> send(call.getArgument(1)));
        given(mock.messaging.send(any(), any(), any())).willAnswer(call -> send(call.getArgument(2)));
    }

    private CompletionStage<Void> send(ByteBuffer payload) {
        sent.add(UTF_8.decode(payload.duplicate()) + "=" + ledger.read("tea"));
        return CompletableFuture.completedStage(null);
    }

    private TransactionTemplate with(int propagation) {
        TransactionTemplate other = new TransactionTemplate(ledger);
        other.setPropagationBehavior(propagation);
        return other;
    }

    private static Arguments way(String name, BiFunction<P2pTemplate, Object, CompletionStage<Void>> way) {
        return Arguments.of(name, way);
    }

    static Stream<Arguments> ways() {
        return Stream.of(
                way("publishAfterCommit", (template, payload) -> template.publishAfterCommit("prices", payload)),
                way(
                        "sendAfterCommit",
                        (template, payload) -> template.sendAfterCommit(MockNode.ACTIVE, "prices", payload)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void receiverOfACommittedValueReadsIt(String name, BiFunction<P2pTemplate, Object, CompletionStage<Void>> way) {
        CompletionStage<Void> stage = transaction.execute(status -> {
            ledger.write("tea", 7);
            template.publish("prices", "too early");
            CompletionStage<Void> later = way.apply(template, "tea");
            assertThat(later).isNotCompleted();
            return later;
        });

        assertThat(stage).isCompleted();
        assertThat(sent).containsExactly("too early=0", "tea=7");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void nothingIsSentAfterARollback(String name, BiFunction<P2pTemplate, Object, CompletionStage<Void>> way) {
        CompletionStage<Void> stage = transaction.execute(status -> {
            status.setRollbackOnly();
            return way.apply(template, "tea");
        });

        assertCalledOff(stage, "the transaction was rolled back");
    }

    private void assertCalledOff(CompletionStage<Void> stage, String reason) {
        assertThat(stage.handle((done, failure) -> failure)
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(CancellationException.class)
                .hasMessageContainingAll("to prices", reason);
        assertThat(sent).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void withoutATransactionItIsSentAtOnce(String name, BiFunction<P2pTemplate, Object, CompletionStage<Void>> way) {
        assertThat(way.apply(template, "tea")).isCompleted();
        with(TransactionDefinition.PROPAGATION_SUPPORTS).executeWithoutResult(status -> {
            assertThat(way.apply(template, "milk")).isCompleted();
        });

        assertThat(sent).containsExactly("tea=0", "milk=0");
    }

    @Test
    void commitWithAnUnknownResultSendsNothingAndWarns(CapturedOutput output) {
        ledger.fail();
        List<CompletionStage<Void>> stages = new ArrayList<>();

        assertThatExceptionOfType(TransactionSystemException.class)
                .isThrownBy(() -> transaction.executeWithoutResult(
                        status -> stages.add(template.publishAfterCommit("prices", "tea"))));

        assertCalledOff(stages.get(0), "not known");
        assertThat(output).contains("WARN", "Did not publish to prices");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ways")
    void methodThatJoinsAFinishedTransactionSendsAtOnceAndInOrder(
            String name, BiFunction<P2pTemplate, Object, CompletionStage<Void>> way) {
        ThreadTransaction.postProcessor().postProcessBeforeInitialization(ledger, "ledger");

        transaction.executeWithoutResult(outer -> {
            afterCompletion(() -> transaction.executeWithoutResult(inner -> {
                assertThat(way.apply(template, "joined")).isCompleted();
                sent.add("returned");
            }));
            assertThat(way.apply(template, "first")).isNotCompleted();
        });

        assertThat(sent).containsExactly("first=0", "joined=0", "returned");
    }

    /** This is when Spring calls a {@code @TransactionalEventListener}. */
    private static void afterCompletion(Runnable listener) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                listener.run();
            }
        });
    }

    @Test
    void payloadIsSerializedAtTheCall() {
        byte[] payload = "tea".getBytes(UTF_8);
        StringBuilder text = new StringBuilder("milk");
        transaction.executeWithoutResult(status -> {
            template.publishAfterCommit("prices", payload);
            template.publishAfterCommit("prices", text);
            payload[0] = 'x';
            text.append(" and more");
        });

        assertThat(sent).containsExactly("tea=0", "milk=0");
    }

    @Test
    void invalidMessageIsRefusedAtTheCall() {
        transaction.executeWithoutResult(status -> {
            assertThatIllegalArgumentException().isThrownBy(() -> template.publishAfterCommit("", "tea"));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> template.sendAfterCommit(MockNode.ACTIVE, "a".repeat(300), "tea"));
        });
        assertThat(sent).isEmpty();
    }

    @Test
    void failureAfterTheCommitIsLoggedAndHarmsNeitherTheCallerNorWhatFollows(CapturedOutput output) {
        given(mock.gossip.publish(any(), any(ByteBuffer.class)))
                .willThrow(new IllegalArgumentException("too large"))
                .willReturn(CompletableFuture.failedStage(new GossipException("too many")))
                .willAnswer(call -> send(call.getArgument(1)));
        List<CompletionStage<Void>> stages = new ArrayList<>();
        transaction.executeWithoutResult(status -> {
            for (String payload : List.of("one", "two", "three")) {
                stages.add(template.publishAfterCommit("prices", payload));
            }
        });

        assertThat(stages.get(0)).isCompletedExceptionally();
        assertThat(stages.get(1)).isCompletedExceptionally();
        assertThat(sent).containsExactly("three=0");
        assertThat(output)
                .contains("The transaction was committed, but this node could not publish to prices")
                .contains("too large")
                .as("the node reports a stage that fails")
                .doesNotContain("too many");
    }

    @Test
    void repeatedFailuresAfterTheCommitWarnOnce(CapturedOutput output) {
        given(mock.gossip.publish(any(), any(ByteBuffer.class))).willThrow(new IllegalArgumentException("too large"));

        for (int i = 0; i < 3; i++) {
            transaction.executeWithoutResult(status -> template.publishAfterCommit("prices", "tea"));
        }

        assertThat(output.getAll().lines())
                .filteredOn(line -> line.contains("WARN"))
                .hasSize(1);
    }

    @Test
    void innerTransactionDecidesForItself() {
        transaction.executeWithoutResult(outer -> {
            with(TransactionDefinition.PROPAGATION_REQUIRES_NEW)
                    .executeWithoutResult(inner -> template.publishAfterCommit("prices", "own"));
            assertThat(sent).containsExactly("own=0");
            with(TransactionDefinition.PROPAGATION_REQUIRED)
                    .executeWithoutResult(inner -> template.publishAfterCommit("prices", "same"));
            assertThat(sent).containsExactly("own=0");
            outer.setRollbackOnly();
        });

        assertThat(sent).containsExactly("own=0");
    }

    @Test
    void messageRolledBackToASavepointIsNotSent() {
        Consumer<String> publish = payload -> template.publishAfterCommit("prices", payload);
        TransactionTemplate nested = with(TransactionDefinition.PROPAGATION_NESTED);
        transaction.executeWithoutResult(outer -> {
            publish.accept("before");
            nested.executeWithoutResult(inner -> {
                publish.accept("rolled back");
                inner.setRollbackOnly();
            });
            nested.executeWithoutResult(inner -> publish.accept("kept"));
            publish.accept("after");
        });

        assertThat(sent).containsExactly("before=0", "kept=0", "after=0");
    }

    @Test
    void afterCommitCallbackMaySendToo() {
        transaction.executeWithoutResult(status -> {
            ledger.write("tea", 7);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    template.publishAfterCommit("prices", "followed");
                }
            });
        });

        assertThat(sent).containsExactly("followed=7");
    }

    @Test
    void cancellingBeforeTheCommitKeepsItFromBeingSent() {
        transaction.executeWithoutResult(status -> template.publishAfterCommit("prices", "tea")
                .toCompletableFuture()
                .cancel(true));

        assertThat(sent).isEmpty();
    }
}
