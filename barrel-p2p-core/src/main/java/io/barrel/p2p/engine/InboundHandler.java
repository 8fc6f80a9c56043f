package io.barrel.p2p.engine;

import io.barrel.p2p.access.Refusals;
import io.barrel.p2p.delivery.ApplicationStreams;
import io.barrel.p2p.links.LinkView;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.membership.MembershipMessage;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.MessageFrame;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeFrames;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.replica.ReplicaMessage;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.DialRequest;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkEnd;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.transport.TransportListener;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Protocols;
import io.barrel.p2p.wire.Route;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes and counts what arrives over links, and feeds it to the machines. Closes a link over which invalid frames arrive. On the loop. */
final class InboundHandler implements TransportListener {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger(Overlay.class);

    private final Overlay driver;
    private final LinkTable links;
    private final ApplicationStreams streams;
    private final NodeStatistics statistics;
    private final Loop loop;
    private final MachineFeed feed;
    private final Refusals refusals;
    private boolean malformed;

    InboundHandler(NodeContext context, Overlay driver, MachineFeed feed, Refusals refusals) {
        this.driver = driver;
        this.links = driver.links();
        this.streams = driver.streams();
        this.statistics = context.shared.statistics;
        this.loop = context.transport.loop();
        this.feed = feed;
        this.refusals = refusals;
    }

    @Override
    public void linkUp(Link link, @Nullable DialRequest dial) {
        driver.linkUp(link, dial);
    }

    @Override
    public void dialFailed(DialRequest dial, DialFailure failure) {
        driver.dialFailed(dial, failure);
    }

    @Override
    public void linkDown(Link link, LinkEnd end) {
        driver.linkDown(link, end);
    }

    @Override
    public void drained(Link link, int lane) {
        if (lane < Link.LANES) {
            feed.feed(new ExchangeInput.Drained(link.peer(), lane));
        } else {
            streams.drained(link.peer(), lane - Link.LANES);
        }
    }

    @Override
    public void relay(Route route, ByteBuffer packet) {
        feed.feed(new NodeInput.Relay(route, packet));
    }

    @Override
    public void frame(Link link, Frame frame) {
        NodeStatistics.Outcomes outcomes = statistics.outcomes(frame.protocol());
        if (!links.accepts(link)) {
            outcomes.ignored().increment();
            return;
        }
        malformed = false;
        int messages = 0;
        try {
            messages = handle(link, frame);
        } catch (MalformedInputException e) {
            refuse(link, String.valueOf(e.getMessage()));
        }
        if (malformed) {
            outcomes.malformed().increment();
        } else if (messages == 0) {
            outcomes.ignored().increment();
        } else {
            outcomes.ok().add(messages);
        }
    }

    /** Returns how many messages the frame had; 0 if this version does not know its content. */
    private int handle(Link link, Frame frame) {
        if (frame.protocol() == Protocols.STREAM) {
            return streams.received(link.peer(), frame.payload()) ? 1 : 0;
        }
        Optional<? extends ProtocolMessage> message = decode(link, frame);
        if (message.isEmpty()) {
            return 0;
        }
        statistics.countReceived(message.get());
        dispatch(link, message.get());
        return message.get() instanceof MessageFrame of ? of.messages() : 1;
    }

    private void dispatch(Link link, ProtocolMessage message) {
        if (message instanceof ReplicaFrame frame && frame.message() instanceof ReplicaMessage.Declined declined) {
            refusals.told(link.peer(), declined, driver.clocks().areKnownToDiffer(), loop.now());
            return;
        }
        feed.feed(new NodeInput.Received(LinkView.peer(link), message));
        if (message instanceof MembershipMessage.NeighborReply reply && !reply.accepted()) {
            driver.contacts().refused(link.peer());
        }
    }

    /**
     * If there is no memory for a message, the link ends, and nothing that follows on it is taken. On the next link the peer sends again all that has
     * not arrived.
     */
    private static Optional<? extends ProtocolMessage> decode(Link link, Frame frame) {
        try {
            return NodeFrames.decode(frame);
        } catch (OutOfMemoryError e) {
            close(link, "there is no memory for a message from it");
            return Optional.empty();
        }
    }

    /** A valid frame had a content that violates the protocol: closes the link. */
    void violated(NodeId peer, String detail) {
        links.link(peer).ifPresent(link -> refuse(link, detail));
    }

    private void refuse(Link link, String detail) {
        malformed = true;
        close(link, detail);
    }

    private static void close(Link link, String detail) {
        log.atWarn().addKeyValue("peer", link.peer()).log("Closing the link to {}: {}", link.peer(), detail);
        link.close(CloseReason.PROTOCOL_ERROR);
    }
}
