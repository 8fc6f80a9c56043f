package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.protocol.ClusterSize;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Proximity;
import io.barrel.p2p.wire.NodeId;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * What all classes of the machine share: the node itself, its parameters, its randomness and its effects.
 *
 * @param self this node
 * @param config the parameters
 * @param random the only source of randomness
 * @param proximity how far peers are
 * @param banned nodes that it does not link to
 * @param members how many members the cluster has; 0 if that is not known
 * @param effects through which it acts
 */
record MembershipContext(
        NodeId self,
        HyParViewConfig config,
        RandomGenerator random,
        Proximity proximity,
        Predicate<NodeId> banned,
        IntSupplier members,
        Effects<MembershipMessage, MembershipTimer, MembershipOutput> effects) {

    /**
     * Whether a node has links to only a small part of the cluster, so that a search for a free slot takes many dials.
     * A walk then ends by splitting an edge: both its ends become neighbours of the new node. With large views, too
     * many of the few walks would end at a neighbour of the new node.
     */
    boolean isSparse() {
        return config.activeSize() <= ClusterSize.SMALL / 2 && members.getAsInt() > ClusterSize.SMALL;
    }

    boolean isSelf(NodeId node) {
        return self.equals(node);
    }

    boolean isBanned(NodeId node) {
        return banned.test(node);
    }

    void send(NodeId to, MembershipMessage message) {
        effects.send(to, message);
    }

    void emit(P2pEvent event) {
        effects.emit(new MembershipOutput.Emit(event));
    }

    void schedule(MembershipTimer timer, long delayMillis) {
        effects.schedule(timer, delayMillis);
    }

    void cancel(MembershipTimer timer) {
        effects.cancel(timer);
    }

    /** A random number other than 0, for an edge or a shuffle. */
    long randomId() {
        long number = random.nextLong();
        while (number == 0) {
            number = random.nextLong();
        }
        return number;
    }

    /** {@code millis} ± 25 %, at least 1. */
    long jittered(long millis) {
        long quarter = millis / 4;
        return Math.max(1, millis - quarter + random.nextLong(2 * quarter + 1));
    }
}
