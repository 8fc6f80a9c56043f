package io.barrel.p2p.internal.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.state.eviction.Eviction;
import io.barrel.p2p.internal.state.eviction.EvictionCommand;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Evictions on a node that is overloaded, or has left. */
class EvictionsClientTests {

    private final List<Eviction> taken = new ArrayList<>();
    private final List<CompletableFuture<CommandResult>> results = new ArrayList<>();
    private final Problems problems = new Problems(() -> 0);
    private final List<Object> asked = new ArrayList<>();

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private CompletableFuture<CommandResult> submit(EvictionCommand.Evict command) {
        if (!command.isMandatory()) {
            return CompletableFuture.failedFuture(new IllegalStateException("cannot accept a change"));
        }
        taken.addAll(command.evictions());
        results.add(new CompletableFuture<>());
        return results.get(results.size() - 1);
    }

    private EvictionsClient client(ServicePort node, InvocationHandler messaging, InvocationHandler roster) {
        FailureReporter failures = new FailureReporter(problems);
        failures.setRunning(true);
        return new EvictionsClient(
                () -> Optional.of(node),
                stub(Messaging.class, messaging),
                stub(Roster.class, roster),
                new NotRunning(LoggerFactory.getLogger(getClass()), Optional::empty),
                () -> 0,
                failures);
    }

    private static NodeId name(int number) {
        return NodeId.of("n" + number + "@test");
    }

    private void evictAfterLeave(MessagingFailure failure) {
        PeerAddress address = new PeerAddress("127.0.0.1", 1);
        List<Member> members = IntStream.range(0, 5)
                .mapToObj(n ->
                        new Member(name(n), n, MemberStatus.ALIVE, address, Map.of(), Instant.EPOCH, null, null, null))
                .toList();
        ServicePort node = stub(ServicePort.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "name" -> name(4);
            case "isSelf" -> name(4).equals(arguments[0]);
            default -> CompletableFuture.completedFuture(CommandResult.refused("this node has left the cluster"));
        });
        InvocationHandler messaging = (proxy, method, arguments) -> {
            asked.add(arguments[0]);
            return CompletableFuture.failedFuture(
                    new MessagingException(failure, (NodeId) arguments[0], EvictionsClient.ADDRESS, "no answer", true));
        };
        InvocationHandler roster =
                (proxy, method, arguments) -> method.getName().equals("members") ? members : Optional.empty();

        assertThat(client(node, messaging, roster).evictAll("a")).isCompleted();
    }

    @Test
    void newestMembersAreAskedToForwardAnEviction() {
        evictAfterLeave(MessagingFailure.TIMEOUT);

        assertThat(asked).containsExactly(name(3), name(2), name(1));
    }

    @Test
    void evictionThatNoMemberTakesIsReported() {
        evictAfterLeave(MessagingFailure.TIMEOUT);

        assertThat(problems.current()).map(Problem::subject).containsExactly("eviction:a");
    }

    @Test
    void evictionThatOnlyLacksItsAcknowledgementAtTheStopIsNotReported() {
        evictAfterLeave(MessagingFailure.STOPPED);

        assertThat(problems.current()).isEmpty();
    }

    @Test
    void evictionsThatAreRefusedClearTheirCachesWithOneCommandAtATime() {
        ServicePort node =
                stub(ServicePort.class, (proxy, method, arguments) -> submit((EvictionCommand.Evict) arguments[0]));
        InvocationHandler unused = (proxy, method, arguments) -> {
            throw new AssertionError(method);
        };
        EvictionsClient client = client(node, unused, unused);

        assertThat(client.evict("a", KeyHash.of("1"))).isCompletedExceptionally();
        client.publish(List.of(new Eviction("b", KeyHash.of("1"))));
        client.publish(List.of(new Eviction("b", KeyHash.of("2"))));
        assertThat(taken).containsExactly(Eviction.ofAll("a"));

        results.get(0).complete(CommandResult.DONE);
        results.get(1).complete(CommandResult.DONE);
        assertThat(taken).containsExactly(Eviction.ofAll("a"), Eviction.ofAll("b"));
        assertThat(problems.current())
                .map(problem -> problem.subject() + " " + problem.cause())
                .containsExactly(
                        "eviction:a 1 failed call so far. cannot accept a change.",
                        "eviction:b 2 failed calls so far. cannot accept a change.");
    }
}
