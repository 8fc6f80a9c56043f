package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** A few whole nodes in virtual time, whose links never fail by themselves. A message takes one step. */
final class LinkedMachines {

    static final long STEP_MILLIS = 5;

    private static final long EPOCH = 1_700_000_000_000L;
    static final long INCARNATION = EPOCH << 16;

    long now;

    private final List<Node> nodes = new ArrayList<>();

    /** One node, with its timers and the inputs that it has not read. */
    final class Node {

        final Peer peer;
        final NodeMachine machine;
        final List<RecordingEffects.Send> sent = new ArrayList<>();
        final Map<Object, Long> timers = new LinkedHashMap<>();

        /** Messages to this node that match when they are sent wait until they no longer match. */
        Predicate<NodeInput.Received> delays = message -> false;

        private final Queue<NodeInput.Received> inbox = new ArrayDeque<>();
        private final Queue<NodeInput.Received> delayed = new ArrayDeque<>();
        private final Set<NodeId> links = new HashSet<>();
        private long pausedUntil;

        private Node(String name) {
            this.peer = new Peer(NodeId.of(name + "@h"), new PeerAddress("h", 9_100 + nodes.size()));
            TestNodes.TestLinks linked = links::contains;
            this.machine = TestNodes.node(
                    TestNodes.settings(peer, INCARNATION),
                    () -> EPOCH + now,
                    linked,
                    new SplittableRandom(nodes.size()),
                    this::onOutput);
        }

        void handle(NodeInput input) {
            machine.handle(input, now);
        }

        /** Runs a last time now, and not again before that time has passed. */
        void pause(long millis) {
            handle(new NodeInput.CheckClock());
            pausedUntil = now + millis;
        }

        private void onOutput(Object output) {
            if (output instanceof RecordingEffects.Send send) {
                sent.add(send);
                NodeInput.Received received = new NodeInput.Received(peer, send.message(ProtocolMessage.class));
                Node to = node(send.to());
                (to.delays.test(received) ? to.delayed : to.inbox).add(received);
            } else if (output instanceof RecordingEffects.Schedule schedule) {
                timers.put(schedule.timer(), now + schedule.delayMillis());
            } else if (output instanceof RecordingEffects.Cancel cancel) {
                timers.remove(cancel.timer());
            }
        }

        private void step() {
            delayed.removeIf(received -> !delays.test(received) && inbox.add(received));
            for (int left = inbox.size(); left > 0; left--) {
                handle(inbox.remove());
            }
            for (Object timer : List.copyOf(timers.keySet())) {
                if (timers.getOrDefault(timer, Long.MAX_VALUE) <= now) {
                    timers.remove(timer);
                    handle(new NodeInput.TimerFired((ProtocolTimer) timer));
                }
            }
        }
    }

    /** Starts a node that has a link to each other one, and returns when it has joined them. */
    Node add(String name) {
        Node added = new Node(name);
        List<Node> others = List.copyOf(nodes);
        nodes.add(added);
        added.handle(new NodeInput.OfMembership(new MembershipInput.Start()));
        for (Node other : others) {
            added.links.add(other.peer.node());
            other.links.add(added.peer.node());
            other.handle(new NodeInput.Linked(added.peer, INCARNATION, null));
            added.handle(new NodeInput.Linked(other.peer, INCARNATION, null));
            added.handle(new NodeInput.OfMembership(new MembershipInput.ContactReached(other.peer, true)));
        }
        if (others.isEmpty()) {
            added.handle(new NodeInput.OfMembership(new MembershipInput.NoContact()));
            added.handle(new NodeInput.ContactsTried(ContactSearchResult.ALONE, 0, SeedResults.NONE));
        }
        run(2_000);
        return added;
    }

    private Node node(NodeId name) {
        return nodes.stream()
                .filter(node -> node.peer.node().equals(name))
                .findFirst()
                .orElseThrow();
    }

    void run(long millis) {
        for (long end = now + millis; now < end; ) {
            now += STEP_MILLIS;
            nodes.stream().filter(node -> node.pausedUntil <= now).forEach(Node::step);
        }
    }
}
