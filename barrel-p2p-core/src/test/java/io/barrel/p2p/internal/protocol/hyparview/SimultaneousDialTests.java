package io.barrel.p2p.internal.protocol.hyparview;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Two nodes dial each other. Each of the two links keeps its order, but the superseded one may be late or lossy. */
class SimultaneousDialTests {

    @Test
    void bothAgreeOnOneEdgeWithoutAPeerDown() {
        for (long seed = 0; seed < 5_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Node a = new Node("a", seed, random.split());
            Node b = new Node("b", seed, random.split());
            a.propose(b, random.nextBoolean());
            b.propose(a, random.nextBoolean());
            for (int step = random.nextInt(40); step > 0; step--) {
                boolean first = random.nextBoolean();
                (first ? a : b).step(first ? b : a, random);
            }
            a.replaceLink(b);
            b.replaceLink(a);
            while (!a.remainingLink.isEmpty() || !b.remainingLink.isEmpty()) {
                a.receive(b, b.remainingLink);
                b.receive(a, a.remainingLink);
            }

            assertThat(a.machine.view.edge(b.self.node()))
                    .as("seed %d", seed)
                    .isPresent()
                    .isEqualTo(b.machine.view.edge(a.self.node()));
        }
    }

    private static final class Node {

        final Peer self;
        final long seed;
        final HyParViewFixture machine;
        final Queue<MembershipInput> supersededLink = new ArrayDeque<>();
        final Queue<MembershipInput> remainingLink = new ArrayDeque<>();
        boolean replaced;

        Node(String name, long seed, SplittableRandom random) {
            this.self = HyParViewFixture.peer(name);
            this.seed = seed;
            this.machine = new HyParViewFixture(self, HyParViewConfig.DEFAULT, random);
            machine.handle(new MembershipInput.Start());
        }

        void propose(Node other, boolean join) {
            if (join) {
                handle(other, new MembershipInput.ContactReached(other.self));
            } else {
                handle(other, new MembershipInput.MemberReached(other.self));
                handle(other, new MembershipInput.LinkUp(other.self));
            }
        }

        void step(Node other, SplittableRandom random) {
            switch (random.nextInt(4)) {
                case 0 -> receive(other, other.supersededLink);
                case 1 -> gossip(other);
                default -> {
                    replaceLink(other);
                    receive(other, other.remainingLink);
                }
            }
        }

        /** A gossip frame names the sender's edge, which the receiver verifies. */
        void gossip(Node other) {
            machine.view
                    .edge(other.self.node())
                    .ifPresent(edge -> send(new MembershipInput.UnknownEdge(self.node(), edge)));
        }

        void replaceLink(Node other) {
            if (!replaced) {
                replaced = true;
                handle(other, new MembershipInput.Relinked(other.self.node()));
            }
        }

        void receive(Node other, Queue<MembershipInput> link) {
            if (!link.isEmpty()) {
                handle(other, link.remove());
            }
        }

        void handle(Node other, MembershipInput input) {
            machine.handle(input);
            assertThat(machine.events()).as("seed %d", seed).noneMatch(PeerDown.class::isInstance);
            machine.sent(other.self.node().name(), MembershipMessage.class)
                    .forEach(message -> send(new MembershipInput.Received(self, message)));
        }

        void send(MembershipInput input) {
            (replaced ? remainingLink : supersededLink).add(input);
        }
    }
}
