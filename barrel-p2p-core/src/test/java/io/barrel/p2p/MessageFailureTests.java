package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.client.ErrorPayloadException;
import io.barrel.p2p.messaging.CodedException;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a caller learns when its message fails. */
class MessageFailureTests extends MessagesTest {

    @Test
    void failuresStateCauseAndRemedy() {
        two();
        handling().handle("broken", message -> {
            throw new IllegalStateException("no price");
        });
        handling().handle("late", message -> CompletableFuture.failedFuture(new IllegalStateException("no stock")));
        handling().handle("huge", MessageHandler.replying(message -> ByteBuffer.allocate(Messaging.MAX_PAYLOAD + 1)));
        handling().handle("slow", blocking());
        expect(request("nobody", "x"), MessagingFailure.NO_HANDLER, "register a handler there");
        expect(request("broken", "x"), MessagingFailure.REMOTE_ERROR, "no price");
        expect(request("late", "x"), MessagingFailure.REMOTE_ERROR, "no stock");
        expect(request("huge", "x"), MessagingFailure.REMOTE_ERROR, "replied with 1048577 bytes");
        expect(
                caller().request(there(), "slow", bytes("x"), Duration.ofMillis(200)),
                MessagingFailure.TIMEOUT,
                "no answer within 200 ms");
        expect(
                caller().request(NodeId.of("stranger@test"), "x", bytes("x"), TIMEOUT),
                MessagingFailure.UNKNOWN_NODE,
                "stranger@test");
        expect(
                caller().send(there(), "x", ByteBuffer.allocate(Messaging.MAX_PAYLOAD + 1)),
                MessagingFailure.TOO_LARGE,
                "1048577 bytes");
        await().until(() -> caller().status().pending() == 0);
    }

    @Test
    void callerLearnsWhatTheHandlerFailedWith() {
        two();
        handling().handle("broken", message -> {
            throw new IllegalStateException("no price");
        });
        handling()
                .handle(
                        "late",
                        message -> CompletableFuture.supplyAsync(() -> {
                            throw new Coded(text(message.payload()));
                        }));
        handling().handle("mute", message -> {
            throw new Mute();
        });

        assertThat(error(request("broken", "x"))).isEqualTo(IllegalStateException.class.getName());
        assertThat(error(request("late", "sold-out"))).isEqualTo("sold-out");
        assertThat(error(request("late", "two\nlines"))).isEqualTo("two\\nlines");
        assertThat(error(request("mute", "x"))).isEqualTo(Mute.class.getName());
    }

    @Test
    void callerGetsTheErrorPayloadOfTheHandler() {
        two();
        handling().handle("coded", message -> {
            throw new ErrorPayloadException(new IllegalStateException("no price"), message.payload());
        });

        assertThat(failure(request("coded", "why"))).isInstanceOfSatisfying(RemoteErrorException.class, failure -> {
            assertThat(failure.error()).isEqualTo(IllegalStateException.class.getName());
            assertThat(failure).hasMessageContaining("IllegalStateException: no price");
            assertThat(text(failure.payload())).isEqualTo("why");
        });
        assertThat(failure(request("coded", "x".repeat(ErrorPayloadException.MAX_PAYLOAD + 1))))
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        failure -> assertThat(failure.payload().hasRemaining()).isFalse());
    }

    private static String error(CompletionStage<?> stage) {
        return failure(stage) instanceof RemoteErrorException remote ? remote.error() : "no error of the handler";
    }

    /** Has an error code of its own. */
    private static final class Coded extends RuntimeException implements CodedException {

        private static final long serialVersionUID = 1L;

        private final String code;

        Coded(String code) {
            this.code = code;
        }

        @Override
        public String errorCode() {
            return code;
        }
    }

    /** Cannot even say what it is. */
    private static final class Mute extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no words");
        }
    }

    @Test
    void callerLearnsWhetherAFailedMessageMayHaveBeenHandled() {
        two();
        handling().handle("slow", blocking());
        assertThat(failure(caller().request(there(), "slow", bytes("x"), Duration.ofMillis(200))))
                .matches(MessagingException::mayHaveBeenHandled);
        nodes.get(1).p2p.stop();
        await().until(() -> nodes.get(0).p2p.roster().count(MemberStatus.LEFT) == 1);

        assertThat(failure(request("slow", "x")))
                .matches(failure -> failure.failure() == MessagingFailure.UNREACHABLE)
                .matches(failure -> !failure.mayHaveBeenHandled())
                .hasMessageContaining("it was not handled");
    }

    @Test
    void handlerThatOverflowsTheStackGetsTheNextMessage() {
        two();
        handling().handle("deep", MessageHandler.replying(message -> {
            if (text(message.payload()).equals("deep")) {
                throw new StackOverflowError();
            }
            return message.payload();
        }));
        CompletionStage<ByteBuffer> first = request("deep", "deep");
        CompletionStage<ByteBuffer> second = request("deep", "x");
        assertThat(failure(first).failure()).isEqualTo(MessagingFailure.REMOTE_ERROR);
        assertThat(text(get(second))).isEqualTo("x");
    }

    private void expect(CompletionStage<?> stage, MessagingFailure failure, String text) {
        assertThat(failure(stage))
                .hasMessageContaining(text)
                .satisfies(thrown -> assertThat(thrown.failure()).isEqualTo(failure));
    }

    @Test
    void stoppedNodeIsUnreachableAndItsReturnIsNoticed() {
        two();
        handling().handle("echo", MessageHandler.replying(message -> message.payload()));
        get(request("echo", "x"));
        nodes.get(1).p2p.stop();
        assertThat(failure(request("echo", "x")).failure()).isEqualTo(MessagingFailure.UNREACHABLE);
        assertThat(failure(handling().send(nodes.get(0).name, "echo", bytes("x")))
                        .failure())
                .isEqualTo(MessagingFailure.STOPPED);
        nodes.get(1).start();
        nodes.get(1).p2p.membership().join(nodes.get(0).contact());
        await().atMost(AWAIT_TIMEOUT).until(() -> nodes.get(0).p2p.roster().count(MemberStatus.ALIVE) == 2);
        assertThat(text(get(request("echo", "y")))).isEqualTo("y");
    }

    @Test
    void stopFailsCallsInFlight() {
        two();
        handling().handle("slow", blocking());
        List<CompletionStage<ByteBuffer>> requests =
                IntStream.range(0, 100).mapToObj(i -> request("slow", "x")).toList();
        nodes.get(0).p2p.stop();
        assertThat(requests)
                .allSatisfy(request -> assertThat(failure(request).failure()).isEqualTo(MessagingFailure.STOPPED));
    }
}
