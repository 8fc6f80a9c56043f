package io.barrel.p2p.engine;

import io.barrel.p2p.contacts.ContactFinder;
import io.barrel.p2p.delivery.MessagingParts;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.MessageId;
import io.barrel.p2p.links.LinkView;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.node.NodePorts;
import io.barrel.p2p.node.NodeSettings;
import io.barrel.p2p.replica.ContactsResult;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.revocation.RevocationBook;
import io.barrel.p2p.security.TrustStore;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.Transport;
import io.barrel.p2p.wire.Peer;
import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The parts of an {@link Overlay}.
 *
 * @param node the identity of the node, and the parameters of its machines
 * @param transport dials and links
 * @param link parameters of the link table
 * @param gc when unused links are closed
 * @param random randomness of membership and routes
 * @param secretRandom randomness of what must not be predictable
 * @param clock the wall clock
 * @param self the node and its current advertised address
 * @param contacts where contacts come from
 * @param adviceWhenAlone what to log if there is no contact at all
 * @param worker runs look-ups, which may block
 * @param statistics the counts of the node
 * @param events takes events, in order, without blocking
 * @param notices takes what replicated parts tell their clients, in order, without blocking
 * @param kept takes what is to be on disk of replicated parts; must not block
 * @param sync takes what concerns the synchronization and the hand-over of durable parts; must not block
 * @param conclusive whether the last look-up of contacts came from sources that can tell that there is nobody
 * @param sharedDirectory whether other nodes announce themselves in a discovery directory of this one
 * @param broadcasts takes broadcasts for the application, in order, without blocking
 * @param messaging the parts of messaging
 * @param revocations the barred names and keys, to which new ones are added
 * @param trust the pinned keys
 * @param revoked called when the book of revocations has changed, to write it to disk; must not block
 * @param adoption called with a new incarnation of the node, to write it to disk; must not block
 * @param stamped called regularly with the latest stamp; must not block
 * @param setBack called when the clock was ahead and is right now, to renew the stamps of what is on disk; must not block
 */
record OverlayParts(
        NodeSettings node,
        Transport transport,
        LinkConfig link,
        ChannelGcConfig gc,
        RandomGenerator random,
        RandomGenerator secretRandom,
        Clock clock,
        Supplier<Peer> self,
        ContactFinder.Source contacts,
        String adviceWhenAlone,
        ExecutorService worker,
        NodeStatistics statistics,
        Consumer<NodeEvent> events,
        Consumer<PartNotice> notices,
        Consumer<NodeOutput.Keep> kept,
        Consumer<NodeOutput> sync,
        BooleanSupplier conclusive,
        boolean sharedDirectory,
        BiConsumer<MessageId, Broadcast> broadcasts,
        MessagingParts messaging,
        RevocationBook revocations,
        TrustStore trust,
        Runnable revoked,
        LongConsumer adoption,
        LongConsumer stamped,
        Consumer<NodeOutput.SetBack> setBack) {

    /** What the machines need to know of their surroundings. */
    NodePorts ports(LinkView links) {
        return new NodePorts(
                links::rttNanos,
                links,
                revocations,
                address -> messaging.handlers().find(address) != null,
                clock::millis,
                random,
                secretRandom,
                messaging.memory());
    }

    /** What follows if no contact has answered; {@code none} if there was none to try. */
    ContactsResult unanswered(boolean none) {
        if (!none || !conclusive.getAsBoolean()) {
            return ContactsResult.UNANSWERED;
        }
        return sharedDirectory || trust.pins().isEmpty() ? ContactsResult.ALONE : ContactsResult.NO_CONTACT;
    }
}
