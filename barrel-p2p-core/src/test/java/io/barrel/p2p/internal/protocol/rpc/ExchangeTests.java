package io.barrel.p2p.internal.protocol.rpc;

import static io.barrel.p2p.internal.protocol.rpc.ExchangeNet.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.rpc.ExchangeNet.Node;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of messages: delivered, answered, refused, abandoned. */
class ExchangeTests {

    private final ExchangeNet net = new ExchangeNet(1);
    private final Node a = net.add("a");
    private final Node b = net.add("b");

    private static List<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    @Test
    void messageIsHandledOnceAndAcknowledged() {
        OutboundCall call = a.send(b, "echo", "hello");
        net.run(100);
        assertThat(b.handled).containsExactly("a echo hello");
        assertThat(a.outcome(call)).isEqualTo("ok ");
        assertThat(b.sent(Kind.REPLY)).isEmpty();
    }

    @Test
    void floodOfAddressesIsRefusedByTheSenderAndLocksNoOtherOut() {
        List<OutboundCall> calls = numbered("nobody", 2 * ConversationTable.MAX).stream()
                .map(address -> a.send(b, address, "x"))
                .toList();

        assertThat(a.outcome(calls.get(ConversationTable.MAX))).isEqualTo("REJECTED");
        net.run(1_000);
        OutboundCall later = a.request(b, "echo", "hello");
        net.run(100);
        assertThat(a.outcome(later)).isEqualTo("ok hello");
    }

    @Test
    void requestIsAnswered() {
        OutboundCall call = a.request(b, "echo", "hello");
        net.run(100);
        assertThat(a.outcome(call)).isEqualTo("ok hello");
        assertThat(a.exchange.pending()).isZero();
        assertThat(a.exchange.isIdle(b.id) && b.exchange.isIdle(a.id)).isTrue();
    }

    @Test
    void pacedRequestsFireNoTimer() {
        for (int i = 0; i < 100; i++) {
            a.request(b, "echo", "hello");
            net.run(12);
        }
        assertThat(a.ended).hasSize(100);
        assertThat(a.timersFired + b.timersFired).isZero();
    }

    @Test
    void eachOfSeveralTimeoutsIsKept() {
        b.slow.add("echo");
        List<OutboundCall> calls = Stream.of(60_000, 10_240, 5_000, 100)
                .map(timeout -> a.submit(b, "echo", "x", true, timeout))
                .toList();
        for (int i = calls.size() - 1; i >= 0; i--) {
            net.run(calls.get(i).timeoutMillis() - net.now - 1);
            assertThat(a.outcome(calls.get(i))).isEqualTo("under way");
            net.run(1 + DeadlineWheel.TICK_MILLIS);
            assertThat(a.outcome(calls.get(i))).isEqualTo("TIMEOUT");
        }
    }

    /** Each fills the window, and the caller has no frame that could carry an acknowledgement. */
    @Test
    void largeRepliesDoNotWaitForDelayedAcks() {
        b.slow.add("echo");
        numbered("m", 10).forEach(text -> a.request(b, "echo", text));
        net.run(100);
        b.before.forEach(request -> b.handle(new ExchangeInput.Replied(request, ByteBuffer.allocate(600_000))));
        net.run(100);
        assertThat(a.ended.keySet()).hasSize(10);
    }

    @Test
    void oneLinkIsOpenedForAllWaiters() {
        List<OutboundCall> calls = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            calls.add(a.request(b, i % 2 == 0 ? "echo" : "other", "" + i));
        }
        b.handlers.add("other");
        net.run(200);
        assertThat(a.outputs(ExchangeOutput.LinkNeeded.class)).hasSize(1);
        assertThat(calls).allSatisfy(call -> assertThat(a.outcome(call)).startsWith("ok "));
    }

    @Test
    void messagesOfOneSenderToOneAddressKeepTheirOrder() {
        numbered("m", 1_000).forEach(text -> a.send(b, "echo", text));
        net.run(1_000);
        assertThat(b.handled).isEqualTo(numbered("a echo m", 1_000));
    }

    @Test
    void nodeMayCallItself() {
        net.link(a, a);
        OutboundCall call = a.request(a, "echo", "myself");
        net.run(100);
        assertThat(a.outcome(call)).isEqualTo("ok myself");
    }

    @Test
    void messageToAnAddressWithoutAHandlerFails() {
        OutboundCall request = a.request(b, "nobody", "x");
        OutboundCall message = a.send(b, "nobody", "x");
        net.run(100);
        assertThat(a.outcome(request)).isEqualTo("NO_HANDLER");
        assertThat(a.outcome(message)).isEqualTo("NO_HANDLER");
    }

    @Test
    void handlerFailureReachesTheCallerWithItsMessage() {
        b.slow.add("echo");
        a.request(b, "echo", "x");
        net.run(100);
        Delivery delivery = b.before.remove();
        b.handle(new ExchangeInput.Failed(delivery, MessagingFailure.REMOTE_ERROR, "no such price"));
        b.handle(new ExchangeInput.HandlerReturned(delivery, null));
        net.run(100);
        assertThat(a.outputs(ExchangeOutput.CallFailed.class)).singleElement().satisfies(failed -> {
            assertThat(failed.failure()).isEqualTo(MessagingFailure.REMOTE_ERROR);
            assertThat(failed.detail()).isEqualTo("no such price");
        });
    }

    @Test
    void requestThatTakesTooLongFailsAtItsDeadlineAndIsNotHandledAfter() {
        b.slow.add("echo");
        OutboundCall call = a.submit(b, "echo", "x", true, 1_000);
        net.run(999);
        assertThat(a.outcome(call)).isEqualTo("under way");
        net.run(1 + 2 * DeadlineWheel.TICK_MILLIS);
        assertThat(a.outcome(call)).isEqualTo("TIMEOUT");
        net.run(100);
        assertThat(b.before.peek().isCancelled()).isTrue();
        b.work();
        net.run(100);
        assertThat(b.handled).isEmpty();
        assertThat(a.request(b, "echo", "y").isDone()).isFalse();
        net.run(100);
        b.work();
        assertThat(b.handled).containsExactly("a echo y");
    }

    /** Otherwise the link would count as used for as long as both nodes run. */
    @Test
    void conversationEndsAfterARequestThatWasNotHandledInTime() {
        b.slow.add("echo");
        OutboundCall call = a.submit(b, "echo", "x", true, 1_000);
        net.run(2_000);
        assertThat(a.outcome(call)).isEqualTo("TIMEOUT");
        assertThat(b.exchange.isIdle(a.id)).isFalse();
        b.work();
        net.run(100);
        assertThat(b.handled).isEmpty();
        assertThat(a.exchange.isIdle(b.id)).isTrue();
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    /** As where the handler over there waits on a thread that nobody knows of. */
    @Test
    void timeoutOfACallBackToTheCallerHintsAtDeadlock() {
        a.slow.add("echo");
        b.slow.add("echo");
        a.request(b, "echo", "x");
        net.run(100);
        for (Delivery within : Arrays.asList(b.before.element(), null)) {
            OutboundCall call = new OutboundCall(a.id, "echo", bytes("y"), Map.of(), true, 1_000, within);
            b.handle(new ExchangeInput.Submit(call));
        }
        net.run(2_000);
        assertThat(b.outputs(ExchangeOutput.CallFailed.class))
                .extracting(ExchangeOutput.CallFailed::detail)
                .satisfiesExactlyInAnyOrder(
                        nested -> assertThat(nested).endsWith("the two are deadlocked"),
                        plain -> assertThat(plain).isEqualTo("no answer within 1000 ms"));
    }

    @Test
    void cancellationReachesThePeerAndEndsTheCallSilently() {
        b.slow.add("echo");
        OutboundCall call = a.request(b, "echo", "x");
        net.run(100);
        a.handle(new ExchangeInput.Cancel(call));
        net.run(100);
        assertThat(b.before.peek().isCancelled()).isTrue();
        assertThat(a.ended).isEmpty();
        assertThat(a.exchange.pending()).isZero();
    }

    @Test
    void requestThatIsCancelledBeforeItLeavesIsNotSent() {
        b.reachable = false;
        OutboundCall call = a.request(b, "echo", "x");
        a.handle(new ExchangeInput.Cancel(call));
        net.link(a, b);
        net.run(100);
        assertThat(a.sent(Kind.REQUEST)).isEmpty();
    }

    @Test
    void allCallsToAnUnreachableNodeFail() {
        b.reachable = false;
        OutboundCall message = a.send(b, "echo", "x");
        OutboundCall request = a.request(b, "echo", "y");
        net.run(100);
        assertThat(a.outcome(message)).isEqualTo("UNREACHABLE");
        assertThat(a.outcome(request)).isEqualTo("UNREACHABLE");
        b.reachable = true;
        OutboundCall later = a.request(b, "echo", "z");
        net.run(100);
        assertThat(a.outcome(later)).isEqualTo("ok z");
        assertThat(b.handled).containsExactly("a echo z");
    }

    @Test
    void queueIsBoundedByCount() {
        Node small = net.add("small", new MessagingConfig(Duration.ofSeconds(10), 1 << 20, 3, 1));
        List<OutboundCall> calls = numbered("m", 4).stream()
                .map(text -> small.request(b, "echo", text))
                .toList();
        assertThat(small.outcome(calls.get(3))).isEqualTo("OVERLOADED");
        assertThat(small.exchange.maxQueueUtilization()).isEqualTo(1);
        net.run(100);
        assertThat(small.exchange.maxQueueUtilization()).isZero();
        assertThat(calls.subList(0, 3))
                .allSatisfy(call -> assertThat(small.outcome(call)).startsWith("ok "));
        OutboundCall next = small.request(b, "echo", "again");
        net.run(100);
        assertThat(small.outcome(next)).isEqualTo("ok again");
    }

    @Test
    void queueIsBoundedByBytes() {
        Node small = net.add("small", new MessagingConfig(Duration.ofSeconds(10), 1 << 20, 1_000, 1));
        b.slow.add("echo");
        String large = "x".repeat(500_000);
        List<OutboundCall> calls = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            calls.add(small.send(b, "echo", large));
            net.run(50);
        }
        // Two are in flight, two wait.
        assertThat(calls.stream().map(small::outcome))
                .containsExactly("ok ", "ok ", "under way", "under way", "OVERLOADED", "OVERLOADED");
        assertThat(small.exchange.maxQueueUtilization()).isBetween(0.9, 1.0);
    }

    @Test
    void slowHandlerMakesItsCallersWaitAndNobodyElse() {
        b.slow.add("echo");
        b.handlers.add("quick");
        String kilobyte = "x".repeat(1_000);
        for (int i = 0; i < 3_000; i++) {
            a.send(b, "echo", kilobyte);
        }
        net.run(1_000);
        long sent = a.casts();
        assertThat(sent * (1_000L + SendWindow.OVERHEAD_BYTES))
                .isBetween(SendWindow.WINDOW_BYTES - 2_000L, (long) SendWindow.WINDOW_BYTES);
        assertThat(b.before).hasSize(ServerSide.MAX_IN_PROGRESS);
        OutboundCall other = a.request(b, "quick", "me");
        net.run(50);
        assertThat(a.outcome(other)).isEqualTo("ok me");
        for (int i = 0; i < 3_000; i++) {
            if (b.before.isEmpty()) {
                net.run(100);
            }
            b.work();
        }
        assertThat(b.handled.stream().filter(line -> line.startsWith("a echo")).count())
                .isEqualTo(3_000);
    }

    @Test
    void largestMessageGoesThoughItFillsTheWindow() {
        String largest = "x".repeat(Messaging.MAX_PAYLOAD);
        OutboundCall first = a.request(b, "echo", largest);
        OutboundCall second = a.request(b, "echo", largest);
        net.run(500);
        assertThat(List.of(a.outcome(first), a.outcome(second))).containsOnly("ok " + largest);
    }

    @Test
    void handlerGetsNoMoreWorkWhileItsRepliesWait() {
        net.link(a, b);
        b.slow.add("echo");
        String large = "x".repeat(100_000);
        for (int i = 0; i < 100; i++) {
            a.request(b, "echo", i + large);
        }
        net.run(200);
        net.unlink(a, b);
        a.reachable = false;
        int handled = b.before.size();
        assertThat(handled).isBetween(9, 11);
        while (!b.before.isEmpty()) {
            b.work();
        }
        assertThat(b.handled).hasSize(handled);
    }

    @Test
    void burstOfMessagesIsAcknowledgedInFewFrames() {
        net.link(a, b);
        numbered("m", 1_000).forEach(text -> a.send(b, "echo", text));
        net.run(1_000);
        assertThat(b.sent(Kind.ACK)).hasSizeLessThan(40);
        assertThat(a.ended.values()).hasSize(1_000).containsOnly("ok ");
    }

    @Test
    void requestsAndRepliesHardlyNeedAcknowledgementsOfTheirOwn() {
        net.link(a, b);
        for (int i = 0; i < 100; i++) {
            a.request(b, "echo", "m");
            net.run(9);
        }
        assertThat(b.sent(Kind.ACK)).hasSizeLessThan(10);
        assertThat(a.sent(Kind.ACK)).hasSizeLessThan(10);
    }

    @Test
    void lostLinkIsOpenedAgainAndNothingIsLostOrHandledTwice() {
        net.link(a, b);
        b.slow.add("echo");
        List<OutboundCall> calls = numbered("m", 50).stream()
                .map(text -> a.request(b, "echo", text))
                .toList();
        net.run(3);
        net.unlink(a, b);
        net.run(100);
        while (!b.before.isEmpty()) {
            b.work();
        }
        net.run(2);
        net.unlink(a, b);
        net.run(100);
        assertThat(b.handled).isEqualTo(numbered("a echo m", 50));
        assertThat(calls).allSatisfy(call -> assertThat(a.outcome(call)).startsWith("ok m"));
    }

    @Test
    void nothingIsRetransmittedWhenAnExistingLinkIsRequested() {
        net.link(a, b);
        a.send(b, "echo", "x");
        net.link(a, b);
        net.run(100);
        assertThat(a.sent(Kind.CAST)).hasSize(1);
        assertThat(b.handled).containsExactly("a echo x");
    }

    @Test
    void replyTravelsOverAnotherLinkThanTheRequest() {
        net.link(a, b);
        b.slow.add("echo");
        OutboundCall call = a.request(b, "echo", "x");
        net.run(100);
        net.replace(a, b);
        b.work();
        net.replace(a, b);
        net.run(100);
        assertThat(a.outcome(call)).isEqualTo("ok x");
    }

    @Test
    void windowUpdateIsNotLostWithALink() {
        net.link(a, b);
        b.slow.add("echo");
        String large = "x".repeat(600_000);
        a.send(b, "echo", large);
        OutboundCall second = a.send(b, "echo", large);
        net.run(100);
        b.work();
        net.run(2 * AckingSender.ACK_DELAY_MILLIS + 1);
        net.replace(a, b);
        net.run(100);
        assertThat(a.outcome(second)).isEqualTo("ok ");
    }

    @Test
    void restartedNodeGetsQueuedButNotInFlightMessages() {
        net.link(a, b);
        b.slow.add("echo");
        String large = "x".repeat(900_000);
        OutboundCall inFlight = a.request(b, "echo", large);
        OutboundCall waiting = a.request(b, "echo", "y".repeat(900_000));
        net.run(100);
        net.unlink(a, b);
        b.slow.clear();
        b.incarnation = 2;
        net.link(a, b);
        net.run(100);
        assertThat(a.outcome(inFlight)).isEqualTo("UNREACHABLE");
        assertThat(a.outcome(waiting)).startsWith("ok y");
    }

    @Test
    void lateHandlerDoesNotAcknowledgeALostMessageOfARestartedNode() {
        Node restarted = restartWhileHandling(1);
        OutboundCall call = restarted.send(b, "echo", "new");
        net.lose(restarted, b);
        b.work();
        net.run(100);
        assertThat(restarted.outcome(call)).isEqualTo("under way");

        net.replace(restarted, b);
        net.run(100);
        assertThat(restarted.outcome(call)).isEqualTo("ok ");
        assertThat(b.handled).endsWith("a echo new");
    }

    @Test
    void lateHandlerDoesNotFailTheCallsOfARestartedNode() {
        Node restarted = restartWhileHandling(3);
        OutboundCall call = restarted.request(b, "echo", "new");
        b.work();
        net.run(100);
        OutboundCall next = restarted.request(b, "echo", "next");
        net.run(100);
        assertThat(List.of(restarted.outcome(call), restarted.outcome(next))).containsExactly("ok new", "ok next");
        assertThat(restarted.outputs(ExchangeOutput.Violated.class)).isEmpty();
    }

    /** Node a restarts, and so uses its epochs again, while a handler of b still has its former messages. */
    private Node restartWhileHandling(int messages) {
        b.slow.add("echo");
        numbered("old", messages).forEach(text -> a.send(b, "echo", text));
        net.run(100);
        b.slow.clear();
        net.unlink(a, b);
        Node restarted = net.add("a");
        restarted.incarnation = 2;
        net.link(restarted, b);
        return restarted;
    }

    @Test
    void stopFailsPendingCalls() {
        b.slow.add("echo");
        OutboundCall call = a.request(b, "echo", "x");
        net.run(100);
        OutboundCall waiting = a.request(b, "echo", "y".repeat(Messaging.MAX_PAYLOAD));
        a.handle(new ExchangeInput.Stop());
        assertThat(List.of(a.outcome(call), a.outcome(waiting))).containsOnly("STOPPED");
        assertThat(a.exchange.pending()).isZero();
    }

    @Test
    void longIdleConversationsAreRemoved() {
        a.request(b, "echo", "x");
        net.run(100);
        net.unlink(a, b);
        net.run(Duration.ofMinutes(20).toMillis());
        a.outputs.clear();
        b.outputs.clear();
        net.run(Duration.ofMinutes(5).toMillis());
        assertThat(a.outputs).isEmpty();
        assertThat(b.outputs).isEmpty();
        OutboundCall call = a.request(b, "echo", "again");
        net.run(100);
        assertThat(a.outcome(call)).isEqualTo("ok again");
    }

    @Test
    void contextReachesTheHandler() {
        net.link(a, b);
        b.slow.add("echo");
        OutboundCall call =
                new OutboundCall(b.id, "echo", bytes("x"), Map.of("traceparent", "00-1"), true, 1_000, null);
        a.handle(new ExchangeInput.Submit(call));
        net.run(100);
        assertThat(b.before.remove().message().context()).containsEntry("traceparent", "00-1");
    }
}
