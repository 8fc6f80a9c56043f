package io.barrel.p2p.spring.boot.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScatterGatherTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Map<NodeId, CompletableFuture<String>> asked = new LinkedHashMap<>();

    private static List<NodeId> members(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> NodeId.of("n%05d@test".formatted(i)))
                .toList();
    }

    private CompletableFuture<String> ask(NodeId node, Duration timeout) {
        return asked.computeIfAbsent(node, key -> new CompletableFuture<>());
    }

    @Test
    void allAreAskedWithBoundedConcurrency() {
        List<NodeId> members = members(ScatterGather.MAX_IN_FLIGHT + 10);
        CompletableFuture<List<MemberReply<String>>> replies =
                new ScatterGather<>("stock", members, TIMEOUT, this::ask).start();
        assertThat(asked).hasSize(ScatterGather.MAX_IN_FLIGHT);

        for (NodeId node : members) {
            assertThat(replies).isNotDone();
            ask(node, TIMEOUT).complete(node.value());
        }

        assertThat(replies.join())
                .extracting(MemberReply::value)
                .containsExactlyElementsOf(members.stream().map(NodeId::value).toList());
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void thousandsThatFailAtOnceDoNotOverflowTheStack() {
        RuntimeException down = new IllegalStateException("down");

        assertThat(new ScatterGather<String>("stock", members(50_000), TIMEOUT, (node, timeout) -> {
                            throw down;
                        })
                        .start()
                        .join())
                .hasSize(50_000)
                .allMatch(reply -> reply.failure() == down && !reply.succeeded());
    }

    @Test
    void memberIsNotAskedAfterTheDeadline() {
        assertThat(new ScatterGather<>("stock", members(1), Duration.ofNanos(1), this::ask)
                        .start()
                        .join())
                .singleElement()
                .satisfies(reply -> assertThat(reply.failure())
                        .isInstanceOfSatisfying(
                                MessagingException.class,
                                failure -> assertThat(failure.failure()).isEqualTo(MessagingFailure.TIMEOUT)));
        assertThat(asked).isEmpty();
    }

    @Test
    void cancellingEndsTheRequestsAndAsksNobodyElse() {
        CompletableFuture<List<MemberReply<String>>> replies =
                new ScatterGather<>("stock", members(ScatterGather.MAX_IN_FLIGHT + 1), TIMEOUT, this::ask).start();

        replies.cancel(true);

        assertThat(asked).hasSize(ScatterGather.MAX_IN_FLIGHT);
        assertThat(asked.values()).allMatch(CompletableFuture::isCancelled);
    }

    @Test
    void withoutMembersThereAreNoReplies() {
        assertThat(new ScatterGather<>("stock", List.of(), TIMEOUT, this::ask).start())
                .isCompletedWithValue(List.of());
    }
}
