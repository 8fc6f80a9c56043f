package io.barrel.p2p.internal.client.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.MessagingStatus;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which instances a call goes to. */
class ServiceCallTests {

    private final RecordingMessaging messaging = new RecordingMessaging();

    /** The last that was made. */
    @SuppressWarnings("NullAway.Init")
    private ServiceCall call;

    /** Remembers requests, which the test answers. */
    private static final class RecordingMessaging implements Messaging {

        private final List<String> nodes = new ArrayList<>();
        private final List<HandoffFuture<ByteBuffer>> replies = new ArrayList<>();

        @Override
        public CompletionStage<ByteBuffer> request(
                NodeId to, String address, ByteBuffer payload, Map<String, String> context, Duration timeout) {
            nodes.add(to.name());
            HandoffFuture<ByteBuffer> reply = new HandoffFuture<>(0);
            replies.add(reply);
            return reply;
        }

        void fail(int request, MessagingFailure failure) {
            fail(request, new MessagingException(failure, NodeId.of("x@h"), "a", "text"));
        }

        void fail(int request, MessagingException failure) {
            replies.get(request).completeExceptionally(failure);
        }

        @Override
        public CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> send(NodeId to, String address, ByteBuffer payload, Map<String, String> context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Subscription handle(String address, MessageHandler handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public MessagingStatus status() {
            return MessagingStatus.NONE;
        }
    }

    private CompletableFuture<ByteBuffer> call(Duration timeout) {
        return call(timeout, 3, InstanceChoice.roundRobin(), false);
    }

    private CompletableFuture<ByteBuffer> call(
            Duration timeout, int offering, InstanceChoice choice, boolean idempotent) {
        List<ServiceInstance> instances = IntStream.range(0, offering)
                .mapToObj(i -> NodeId.of((char) ('a' + i) + "@h"))
                .map(node -> new ServiceInstance("s", node, Map.of(), Instant.EPOCH))
                .toList();
        call = new ServiceCall(
                messaging, instances, ByteBuffer.allocate(0), Map.of(), timeout, choice, idempotent, System::nanoTime);
        return call.start();
    }

    /** A failure of a message that never went on a link. */
    private static MessagingException unsent(MessagingFailure failure) {
        return new MessagingException(failure, NodeId.of("x@h"), "a", "text", false);
    }

    @Test
    void instanceThatDidNotHandleItIsFollowedByAnother() {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5));
        messaging.fail(0, MessagingFailure.NO_HANDLER);
        messaging.fail(1, MessagingFailure.REJECTED);
        messaging.replies.get(2).complete(ByteBuffer.allocate(3));
        assertThat(call).isCompletedWithValue(ByteBuffer.allocate(3));
        assertThat(messaging.nodes).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void blockedCallerTakesTheReplyItself() {
        CompletableFuture<ByteBuffer> result = call(Duration.ofSeconds(5));
        new Thread(result::join).start();
        HandoffFuture<ByteBuffer> reply = messaging.replies.get(0);
        await().until(() -> reply.tryHandOff(() -> reply.complete(ByteBuffer.allocate(3))));
        await().untilAsserted(() -> assertThat(result).isCompletedWithValue(ByteBuffer.allocate(3)));
    }

    @Test
    void callThatMayHaveBeenHandledIsNotRepeated() {
        for (MessagingFailure failure :
                List.of(MessagingFailure.UNREACHABLE, MessagingFailure.TIMEOUT, MessagingFailure.REMOTE_ERROR)) {
            messaging.nodes.clear();
            messaging.replies.clear();
            CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5));
            messaging.fail(0, failure);
            assertThat(call).isCompletedExceptionally();
            assertThat(messaging.nodes).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNREACHABLE", "OVERLOADED", "UNKNOWN_NODE"})
    void callThatWasNotSentGoesToAnother(MessagingFailure failure) {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5));
        messaging.fail(0, unsent(failure));
        messaging.replies.get(1).complete(ByteBuffer.allocate(3));
        assertThat(call).isCompletedWithValue(ByteBuffer.allocate(3));
    }

    @Test
    void idempotentCallGoesToAnotherAlsoIfItMayHaveBeenHandled() {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5), 3, InstanceChoice.roundRobin(), true);
        messaging.fail(0, MessagingFailure.UNREACHABLE);
        messaging.replies.get(1).complete(ByteBuffer.allocate(3));
        assertThat(call).isCompletedWithValue(ByteBuffer.allocate(3));
    }

    @Test
    void failoverAfterTheDeadlineIsATimeout() {
        CompletableFuture<ByteBuffer> result = call(Duration.ZERO, 3, InstanceChoice.roundRobin(), true);

        call.onSuspected(NodeId.of(messaging.nodes.get(0) + "@h"), Runnable::run);

        assertThat(result.handle((reply, failure) -> failure).join())
                .isInstanceOfSatisfying(
                        MessagingException.class,
                        failure -> assertThat(failure.failure()).isEqualTo(MessagingFailure.TIMEOUT));
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOTE_ERROR", "TOO_LARGE", "STOPPED"})
    void deterministicFailureIsNotRetried(MessagingFailure failure) {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5), 3, InstanceChoice.roundRobin(), true);
        messaging.fail(0, failure);
        assertThat(call).isCompletedExceptionally();
        assertThat(messaging.nodes).hasSize(1);
    }

    @Test
    void idempotentCallDoesNotWaitForASuspect() {
        CompletableFuture<ByteBuffer> reply = call(Duration.ofSeconds(5), 2, InstanceChoice.roundRobin(), true);
        call.onSuspected(NodeId.of("b@h"), Runnable::run);
        assertThat(messaging.nodes).containsExactly("a");

        call.onSuspected(NodeId.of("a@h"), Runnable::run);
        assertThat(messaging.replies.get(0)).isCancelled();
        assertThat(messaging.nodes).containsExactly("a", "b");

        call.onSuspected(NodeId.of("b@h"), Runnable::run);
        assertThat(reply).isNotDone();
        messaging.replies.get(1).complete(ByteBuffer.allocate(3));
        assertThat(reply).isCompletedWithValue(ByteBuffer.allocate(3));
    }

    @Test
    void callThatMustNotBeHandledTwiceWaitsForASuspect() {
        CompletableFuture<ByteBuffer> reply = call(Duration.ofSeconds(5), 2, InstanceChoice.roundRobin(), false);

        call.onSuspected(NodeId.of("a@h"), Runnable::run);

        assertThat(messaging.nodes).containsExactly("a");
        assertThat(reply).isNotDone();
    }

    @Test
    void attemptsAreBounded() {
        CompletableFuture<ByteBuffer> call =
                call(Duration.ofSeconds(5), ServiceCall.MAX_TRIES + 5, InstanceChoice.roundRobin(), true);
        for (int i = 0; i < ServiceCall.MAX_TRIES; i++) {
            assertThat(call).isNotDone();
            messaging.fail(i, MessagingFailure.REJECTED);
        }
        assertThat(call).isCompletedExceptionally();
        assertThat(messaging.nodes).hasSize(ServiceCall.MAX_TRIES);
    }

    private static RemoteErrorException refusal(String text) {
        return new RemoteErrorException(NodeId.of("x@h"), "a", text, RemoteErrorException.PAYLOAD_REFUSED);
    }

    @Test
    void callThatInstancesCannotReadGoesToEachOfThemOnce() {
        int instances = ServiceCall.MAX_TRIES + 5;
        CompletableFuture<ByteBuffer> call = call(Duration.ofMinutes(1), instances, InstanceChoice.roundRobin(), false);
        for (int i = 0; i < instances; i++) {
            assertThat(call).isNotDone();
            messaging.fail(i, refusal("argument 1 of total is not a Cart"));
        }
        assertThat(call).isCompletedExceptionally();
        assertThat(messaging.nodes).hasSize(instances).doesNotHaveDuplicates();
    }

    @Test
    void methodOfTheLastReleaseThatCouldNotReadAReplyIsNotRepeated() {
        CompletableFuture<ByteBuffer> call = call(Duration.ofMinutes(1));
        messaging.fail(0, refusal("PayloadException: the reply cannot be deserialized as Cart"));
        assertThat(call).isCompletedExceptionally();
        assertThat(messaging.nodes).hasSize(1);
    }

    @Test
    void callFailsIfItsChoiceThrowsOnARetry() {
        InstanceChoice once = instances -> {
            if (instances.size() < 3) {
                throw new IllegalStateException("no idea");
            }
            return instances.get(0);
        };
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5), 3, once, false);
        messaging.fail(0, MessagingFailure.REJECTED);
        assertThat(call)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("no idea");
    }

    @Test
    void allRefuse() {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5));
        for (int i = 0; i < 3; i++) {
            messaging.fail(i, MessagingFailure.NO_HANDLER);
        }
        assertThat(call).isCompletedExceptionally();
        assertThat(messaging.nodes).hasSize(3);
    }

    @Test
    void cancelledCallCancelsItsRequestAndTriesNobodyElse() {
        CompletableFuture<ByteBuffer> call = call(Duration.ofSeconds(5));
        call.cancel(true);
        assertThat(messaging.replies.get(0)).isCancelled();
        assertThat(messaging.nodes).hasSize(1);
    }
}
