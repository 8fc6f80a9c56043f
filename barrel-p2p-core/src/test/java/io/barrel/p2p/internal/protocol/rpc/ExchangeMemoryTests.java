package io.barrel.p2p.internal.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.rpc.ExchangeNet.Node;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What messages of others take is bounded, and comes back whatever becomes of them. */
class ExchangeMemoryTests {

    private final ExchangeNet net = new ExchangeNet(1);
    private final Node a = net.add("a");
    private final Node b = net.add("b", MessagingConfig.DEFAULT, new NodeMemory(0, Long.MAX_VALUE));

    @Property(tries = 50)
    @Tag("long")
    @Tag("extended")
    void allMemoryIsReleasedAfterPeersDisconnectMidway(Inputs inputs) {
        long seed = inputs.nextLong();
        ExchangeNet storm = new ExchangeNet(seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Node> nodes = List.of(
                storm.add("a", MessagingConfig.DEFAULT, new NodeMemory(0, Long.MAX_VALUE)),
                storm.add("b", MessagingConfig.DEFAULT, new NodeMemory(0, Long.MAX_VALUE)),
                storm.add("c", MessagingConfig.DEFAULT, new NodeMemory(0, Long.MAX_VALUE)));
        List<OutboundCall> calls = new ArrayList<>();
        for (int step = 0; step < 150; step++) {
            Node from = nodes.get(random.nextInt(3));
            Node to = nodes.get((nodes.indexOf(from) + 1 + random.nextInt(2)) % 3);
            switch (random.nextInt(12)) {
                case 0 -> storm.unlink(from, to);
                case 1 -> storm.replace(from, to);
                case 2 -> from.reachable = random.nextBoolean();
                case 3 -> {
                    storm.unlink(from, to);
                    from.incarnation++;
                }
                case 4 -> from.full = random.nextBoolean();
                case 5 -> from.handlers.remove("echo");
                case 6 -> from.handlers.add("echo");
                default -> {
                    String text = "x".repeat(random.nextInt(6) == 0 ? 700_000 : 10);
                    String address = random.nextBoolean() ? "echo" : "nobody" + random.nextInt(20);
                    calls.add(from.submit(to, address, text, random.nextBoolean(), 1 + random.nextInt(200)));
                }
            }
            storm.run(random.nextInt(8));
        }
        nodes.forEach(node -> node.full = false);
        nodes.forEach(node -> nodes.forEach(peer -> {
            for (int lane = 0; lane < ExchangeNet.LANES; lane++) {
                node.handle(new ExchangeInput.Drained(peer.id, lane));
            }
        }));
        storm.run(17 * 60_000);

        assertThat(calls)
                .allSatisfy(call -> assertThat(nodes)
                        .anySatisfy(node -> assertThat(node.ended).containsKey(call)));
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.memory.received().used())
                        .as(node.id.toString())
                        .isZero());
    }

    /** The callers come back after the other side has forgotten replies, and send again what it may not have. */
    @Property(tries = 100)
    void nothingIsHandledTwiceThoughRepliesAreForgotten(Inputs inputs) {
        long seed = inputs.nextLong();
        ExchangeNet broken = new ExchangeNet(seed);
        SplittableRandom random = new SplittableRandom(seed);
        Node from = broken.add("from");
        Node to = broken.add("to");
        List<OutboundCall> calls = new ArrayList<>();
        for (int step = 0; step < 100; step++) {
            switch (random.nextInt(8)) {
                case 0 -> broken.unlink(from, to);
                case 1 -> to.reachable = random.nextBoolean();
                case 2 -> broken.link(from, to);
                case 3 -> broken.run(random.nextInt(8_000));
                default -> calls.add(from.submit(to, "echo", "text" + step, random.nextBoolean(), 60_000));
            }
            broken.run(random.nextInt(8));
        }
        broken.run(17 * 60_000);

        assertThat(calls).allSatisfy(call -> assertThat(from.ended).containsKey(call));
        assertThat(to.handled).doesNotHaveDuplicates();
        assertThat(to.memory.received().used()).isZero();
    }

    /** Six senders, each to two addresses, bring twice as much as there is memory for. */
    @Property(tries = 10)
    @Tag("long")
    @Tag("extended")
    void messagesWithoutMemoryWaitInOrder(Inputs inputs) {
        long seed = inputs.nextLong();
        ExchangeNet crowd = new ExchangeNet(seed);
        SplittableRandom random = new SplittableRandom(seed);
        Node to = crowd.add("to", MessagingConfig.DEFAULT, new NodeMemory(0, Long.MAX_VALUE));
        List<String> addresses = List.of("first", "second");
        to.handlers.addAll(addresses);
        to.slow.addAll(addresses);
        Map<OutboundCall, Node> calls = new HashMap<>();
        List<String> sent = new ArrayList<>();
        List<Node> senders = new ArrayList<>();
        for (int sender = 0; sender < 6; sender++) {
            Node from = crowd.add("from" + sender);
            senders.add(from);
            crowd.link(from, to);
            for (int i = 0; i < 60; i++) {
                String address = addresses.get(random.nextInt(2));
                String text = i + "x".repeat(random.nextInt(3) == 0 ? 100_000 : 10);
                calls.put(from.submit(to, address, text, random.nextBoolean(), 600_000), from);
                sent.add(from.id.name() + " " + address + " " + text);
            }
        }
        boolean dropped = false;
        while (to.handled.size() < sent.size()) {
            crowd.run(1 + random.nextInt(100));
            for (int i = random.nextInt(20); i > 0 && !to.before.isEmpty(); i--) {
                to.work();
            }
            if (random.nextInt(10) == 0) {
                Node from = senders.get(random.nextInt(senders.size()));
                crowd.unlink(from, to);
                crowd.link(from, to);
            }
            dropped |= !to.sent(Kind.AGAIN).isEmpty();
        }
        crowd.run(1_000);

        assertThat(dropped).isTrue();
        calls.forEach((call, from) -> assertThat(from.outcome(call)).startsWith("ok "));
        assertThat(byConversation(to.handled)).isEqualTo(byConversation(sent));
        assertThat(to.memory.received().used()).isZero();
    }

    private static Map<String, List<String>> byConversation(List<String> messages) {
        return messages.stream().collect(Collectors.groupingBy(line -> line.substring(0, line.lastIndexOf(' '))));
    }

    @Test
    void retransmitRequestIsRetriedIfNothingArrives() {
        net.link(a, b);
        b.memory.received().forceReserve(b.memory.received().max());
        OutboundCall call = a.request(b, "echo", "patient");
        net.run(100);
        b.memory.received().release(b.memory.received().max());
        while (b.sent(Kind.AGAIN).isEmpty()) {
            net.run(1);
        }
        net.lose(a, b);
        net.run(1_000);
        assertThat(a.outcome(call)).isEqualTo("under way");

        net.run(2_000);
        assertThat(a.outcome(call)).isEqualTo("ok patient");
    }

    @Test
    void retransmitIsRequestedAtMostTwiceIfTheCallsHaveFailed() {
        long all = b.memory.received().max();
        net.link(a, b);
        b.memory.received().forceReserve(all);
        OutboundCall call = a.request(b, "echo", "failed");
        net.run(100);
        net.breakFor(a, b);
        net.run(100);
        assertThat(a.outcome(call)).isEqualTo("UNREACHABLE");

        net.restoreFor(a, b);
        b.memory.received().release(all);
        net.run(60_000);
        assertThat(b.sent(Kind.AGAIN)).hasSize(2);
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    @Test
    void messagesThatWaitForMemoryAreForgottenWithTheirConversation() {
        net.link(a, b);
        b.memory.received().forceReserve(b.memory.received().max());
        a.request(b, "echo", "lost");
        net.run(100);
        a.reachable = false;
        net.unlink(a, b);
        net.run(17 * 60_000);

        a.reachable = true;
        net.link(a, b);
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    /** One that brings more than there is capacity for does not keep its place before the others. */
    @Test
    void conversationsThatWaitForMemoryAreServedRoundRobin() {
        MemoryBudget memory = b.memory.received();
        b.handlers.addAll(List.of("large", "small"));
        b.slow.add("large");
        net.link(a, b);
        memory.forceReserve(memory.max());
        a.request(b, "large", "x".repeat(500_000));
        a.request(b, "large", "x".repeat(530_000));
        net.run(10);
        OutboundCall small = a.request(b, "small", "x");
        net.run(10);

        // Capacity for one conversation at a time, and for the first of its two messages.
        memory.release(memory.max() * 5 / 12 + 4_096);
        net.run(500);
        assertThat(b.before).hasSize(1);
        assertThat(a.outcome(small)).isEqualTo("under way");

        b.work();
        net.run(500);
        assertThat(a.outcome(small)).isEqualTo("ok x");
    }

    /** Over another link the messages come again, and are dropped again. */
    @Test
    void conversationThatWaitsForMemoryKeepsItsPlaceWhenItsLinkIsReplaced() {
        long all = b.memory.received().max();
        Node c = net.add("c");
        net.link(a, b);
        net.link(c, b);
        b.memory.received().forceReserve(all);
        a.request(b, "echo", "first");
        net.run(10);
        c.request(b, "echo", "second");
        net.run(10);
        net.replace(a, b);
        net.run(10);

        b.memory.received().release(all);
        net.run(500);
        assertThat(b.outputs(RecordingEffects.Send.class))
                .filteredOn(send -> send.message(MessageFrame.class).kind() == Kind.AGAIN)
                .extracting(RecordingEffects.Send::to)
                .containsExactly(a.id, c.id);
    }

    @Test
    void requestCancelledUnderBackpressureIsNotHandled() {
        net.link(a, b);
        b.memory.received().forceReserve(b.memory.received().max());
        OutboundCall late = a.submit(b, "echo", "late", true, 200);
        net.run(1_000);
        assertThat(a.outcome(late)).isEqualTo("TIMEOUT");
        b.slow.add("echo");
        b.memory.received().release(b.memory.received().max());
        OutboundCall next = a.request(b, "echo", "next");
        net.run(1_000);
        while (!b.before.isEmpty()) {
            b.work();
        }
        net.run(100);
        assertThat(a.outcome(next)).isEqualTo("ok next");
        assertThat(b.handled).hasSize(1);
    }

    /** A link is closed if the peer is silent for 5 s while it owes a receipt, or if either node does not use it. */
    @Test
    void linkIsInUseWhileMessagesWaitForMemory() {
        long all = b.memory.received().max();
        net.link(a, b);
        b.memory.received().forceReserve(all);
        OutboundCall call = a.submit(b, "echo", "patient", false, 60_000);
        for (int i = 0; i < 5; i++) {
            int before = b.sent(Kind.ACK).size();
            net.run(2_000);
            assertThat(b.sent(Kind.ACK)).hasSizeGreaterThan(before);
            assertThat(b.exchange.isIdle(a.id)).isFalse();
        }
        assertThat(a.outcome(call)).isEqualTo("under way");

        b.memory.received().release(all);
        net.run(1_000);
        assertThat(a.outcome(call)).isEqualTo("ok ");
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    /** The other node may have no memory because its handlers wait for this one. */
    @Test
    void requestOfAHandlerDoesNotWaitForMemoryBehindOthers() {
        net.link(a, b);
        a.handlers.add("slow");
        a.slow.add("slow");
        b.request(a, "slow", "outer");
        net.run(100);
        b.memory.received().forceReserve(b.memory.received().max());
        OutboundCall before = a.submit(b, "echo", "before", true, 60_000);
        net.run(100);
        assertThat(a.outcome(before)).isEqualTo("under way");

        OutboundCall nested =
                new OutboundCall(b.id, "echo", ExchangeNet.bytes("nested"), Map.of(), true, 60_000, a.before.element());
        a.handle(new ExchangeInput.Submit(nested));
        net.run(100);
        assertThat(a.outcome(nested)).isEqualTo("REJECTED");
        assertThat(a.outcome(before)).isEqualTo("REJECTED");
        assertThat(b.outputs(ExchangeOutput.Violated.class)).isEmpty();

        OutboundCall after = a.submit(b, "echo", "after", true, 60_000);
        net.run(100);
        assertThat(a.outcome(after)).isEqualTo("under way");
    }

    /** What comes over a superseded link and over the one that replaces it has no common order. */
    @Test
    void messageBehindADroppedOneMayComeLateOverTheFormerLink() {
        long all = b.memory.received().max();
        net.link(a, b);
        b.memory.received().forceReserve(all);
        receiveCast(1);
        b.memory.received().release(all);
        receiveCast(1);
        receiveCast(3);
        receiveCast(2);
        receiveCast(3);
        net.run(100);
        assertThat(b.outputs(ExchangeOutput.Violated.class)).isEmpty();
        assertThat(b.handled).containsExactly("a echo m1", "a echo m2", "a echo m3");
    }

    private void receiveCast(long number) {
        b.handle(new ExchangeInput.Received(
                a.id,
                new MessageFrame(
                        Kind.CAST,
                        true,
                        "echo",
                        1,
                        number,
                        0,
                        0,
                        0,
                        0,
                        null,
                        "",
                        Map.of(),
                        ExchangeNet.bytes("m" + number))));
    }

    /** As the messages that a node sends to itself, which cannot be retransmitted. */
    @Test
    void messagesOfOthersBeyondTheMemoryAreRefusedAndSmallOnesToOthersAreNot() {
        a.capable = false;
        net.link(a, b);
        List<String> addresses =
                IntStream.range(0, 10).mapToObj(i -> "slow" + i).toList();
        b.handlers.addAll(addresses);
        b.slow.addAll(addresses);
        String large = "x".repeat(700_000);
        List<OutboundCall> calls =
                addresses.stream().map(address -> a.request(b, address, large)).toList();
        net.run(100);
        OutboundCall cast = a.send(b, "nobody", large);
        net.run(100);

        assertThat(b.memory.received().used())
                .isLessThanOrEqualTo(b.memory.received().max());
        assertThat(b.before).hasSizeBetween(2, 5);
        assertThat(calls.stream().filter(call -> a.outcome(call).equals("REJECTED")))
                .hasSize(10 - b.before.size());
        assertThat(a.outcome(cast))
                .as("a message that is lost does not count as delivered")
                .isEqualTo("REJECTED");
        assertThat(a.outputs(ExchangeOutput.CallFailed.class))
                .allSatisfy(failed -> assertThat(failed.detail()).contains("memory.heap-percent"));
        OutboundCall small = a.request(b, "echo", "small");
        net.run(100);
        assertThat(a.outcome(small)).isEqualTo("ok small");

        while (!b.before.isEmpty()) {
            b.work();
        }
        net.run(100);
        assertThat(b.memory.received().used()).isZero();
        OutboundCall again = a.request(b, "echo", large);
        net.run(100);
        assertThat(a.outcome(again)).isEqualTo("ok " + large);
    }

    @Test
    void refusedMessageDoesNotCountAsDeliveredWhileItsFailureWaits() {
        a.capable = false;
        net.link(a, b);
        b.memory.received().forceReserve(b.memory.received().max());
        b.full = true;
        List<OutboundCall> casts = List.of(a.send(b, "echo", "first"), a.send(b, "echo", "second"));
        net.run(100);
        assertThat(a.ended).isEmpty();

        b.full = false;
        for (int lane = 0; lane < ExchangeNet.LANES; lane++) {
            b.handle(new ExchangeInput.Drained(a.id, lane));
        }
        net.run(100);
        assertThat(casts).allSatisfy(cast -> assertThat(a.outcome(cast)).isEqualTo("REJECTED"));
        assertThat(a.exchange.isIdle(b.id)).isTrue();
    }

    @Test
    void refusedMessageDoesNotCountAsDeliveredIfItsFailureIsLost() {
        a.capable = false;
        net.link(a, b);
        b.memory.received().forceReserve(b.memory.received().max());
        OutboundCall cast = a.send(b, "echo", "refused");
        while (b.sent(Kind.FAILURE).isEmpty()) {
            net.run(1);
        }
        net.replace(a, b);
        net.run(200);
        assertThat(a.outcome(cast)).isEqualTo("REJECTED");
        assertThat(a.exchange.isIdle(b.id)).isTrue();
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    @Test
    void replyIsKeptWhileItsCallerMayWaitAndTheNodeCannotBeReached() {
        String large = "x".repeat(700_000);
        OutboundCall longTimeoutCall = replyBehindBrokenLink(large, 60_000);
        net.run(50_000);
        net.restoreFor(b, a);
        net.run(100);
        assertThat(a.outcome(longTimeoutCall)).isEqualTo("ok " + large);
        assertThat(b.memory.received().used()).isZero();
    }

    @Test
    void replyIsForgottenWhenNobodyWaitsAndTheConversationContinues() {
        OutboundCall late = replyBehindBrokenLink("x".repeat(700_000), 20_000);
        net.run(20_000 + PeerSession.UNREACHABLE_GRACE_MILLIS);
        assertThat(a.outcome(late)).isEqualTo("TIMEOUT");
        assertThat(b.memory.received().used())
                .as("only its number is kept")
                .isLessThanOrEqualTo(NodeMemory.MESSAGE_OVERHEAD_BYTES);

        net.restoreFor(b, a);
        b.slow.clear();
        OutboundCall next = a.request(b, "echo", "next");
        net.run(100);
        assertThat(a.outcome(next)).isEqualTo("ok next");
        assertThat(b.memory.received().used()).isZero();
    }

    @Test
    void replyToNodeThatCannotBeReachedIsForgottenEarlyIfMemoryIsShort() {
        OutboundCall longTimeoutCall = replyBehindBrokenLink("x".repeat(700_000), 60_000);
        b.memory.received().forceReserve(b.memory.received().max() / 2);
        net.run(2 * PeerSession.UNREACHABLE_GRACE_MILLIS);
        assertThat(b.memory.received().used() - b.memory.received().max() / 2)
                .isLessThanOrEqualTo(NodeMemory.MESSAGE_OVERHEAD_BYTES);

        net.restoreFor(b, a);
        net.run(100);
        assertThat(a.outcome(longTimeoutCall))
                .as("it is notified, and stops waiting")
                .isEqualTo("UNREACHABLE");
    }

    @Test
    void largeReplyToAMemberThatIsDeadIsForgottenBeforeItsDeadline() {
        replyBehindBrokenLink("x".repeat(700_000), 60_000);
        net.run(100);
        b.dead.add(a.id);

        net.run(1_000);

        assertThat(b.memory.received().used()).isLessThanOrEqualTo(NodeMemory.MESSAGE_OVERHEAD_BYTES);
    }

    @Test
    void memberThatWasMarkedDeadAndContinuesGetsItsSmallReply() {
        b.dead.add(a.id);
        OutboundCall longTimeoutCall = replyBehindBrokenLink("small", 60_000);
        net.run(30_000);

        net.restoreFor(b, a);
        net.run(100);

        assertThat(a.outcome(longTimeoutCall)).isEqualTo("ok small");
    }

    @Test
    void nothingIsKeptForNodesThatDoNotReturn() {
        replyBehindBrokenLink("small", 60_000);
        net.run(17 * 60_000);
        assertThat(b.memory.received().used()).isZero();
        assertThat(b.exchange.isIdle(a.id)).isTrue();
    }

    /** The memory is the same after a restart, when nobody knows of these messages any more. */
    @Test
    void nodeThatStopsTakesNoMemoryForWhatStillArrives() {
        net.link(a, b);
        b.handle(new ExchangeInput.Stop());
        OutboundCall late = a.request(b, "echo", "x");
        net.run(100);
        assertThat(a.outcome(late)).isEqualTo("UNREACHABLE");
        assertThat(b.handled).isEmpty();
        assertThat(b.memory.received().used()).isZero();
    }

    @Test
    void stopReleasesMemoryOfAHandlerRunningForALostNode() {
        net.link(a, b);
        b.slow.add("echo");
        a.request(b, "echo", "x");
        net.run(100);
        b.handle(new ExchangeInput.Linked(a.id, a.incarnation + 1));
        a.reachable = false;
        net.unlink(a, b);
        net.run(20 * 60_000);
        assertThat(b.memory.received().used()).as("the handler has not ended").isPositive();
        b.handle(new ExchangeInput.Stop());
        assertThat(b.memory.received().used()).isZero();
    }

    /** The link loses the reply, and the caller does not notice. */
    private OutboundCall replyBehindBrokenLink(String text, long timeout) {
        net.link(a, b);
        b.slow.add("echo");
        OutboundCall call = a.submit(b, "echo", text, true, timeout);
        net.run(100);
        b.work();
        net.breakFor(b, a);
        return call;
    }

    @Test
    void contentOfATimedOutMessageIsNotKept() {
        MessagingConfig config = MessagingConfig.builder().queueBytes(1 << 20).build();
        Node c = net.add("c", config);
        net.link(c, b);
        c.full = true;
        String large = "x".repeat(700_000);
        OutboundCall late = c.submit(b, "echo", large, true, 100);
        OutboundCall refused = c.submit(b, "echo", large, false, 100);
        net.run(1_000);
        assertThat(c.outcome(late)).isEqualTo("TIMEOUT");
        assertThat(c.outcome(refused)).isEqualTo("OVERLOADED");

        OutboundCall next = c.submit(b, "echo", large, false, 1_000);
        c.full = false;
        for (int lane = 0; lane < ExchangeNet.LANES; lane++) {
            c.handle(new ExchangeInput.Drained(b.id, lane));
        }
        net.run(100);
        assertThat(c.outcome(next)).isEqualTo("ok ");
        assertThat(b.handled).hasSize(1);
    }

    /** So that a caller who waits for each answer before it sends again is served, however many there are. */
    @Test
    @Tag("long")
    void messagesThatWaitArriveWhole() {
        net.link(a, b);
        List<OutboundCall> calls = IntStream.range(0, 20)
                .mapToObj(i -> a.request(b, "echo", i + "x".repeat(600_000 + i)))
                .toList();
        net.run(5_000);
        for (int i = 0; i < calls.size(); i++) {
            assertThat(a.outcome(calls.get(i))).isEqualTo("ok " + i + "x".repeat(600_000 + i));
        }
    }
}
