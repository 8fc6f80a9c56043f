package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.internal.runtime.access.RefusalReporter;
import io.barrel.p2p.internal.runtime.delivery.ApplicationStreams;
import io.barrel.p2p.internal.runtime.link.LinkView;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes and counts inbound frames and feeds them to machines. Closes a link on an invalid frame. On the loop. */
final class InboundHandler implements TransportListener {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Overlay");

    private final NodeDriver driver;
    private final LinkTable links;
    private final ApplicationStreams streams;
    private final NodeStatistics statistics;
    private final InputQueue feed;
    private final RefusalReporter refusals;
    private boolean malformed;

    InboundHandler(NodeContext context, NodeDriver driver, InputQueue feed, RefusalReporter refusals) {
        this.driver = driver;
        this.links = driver.links();
        this.streams = driver.streams();
        this.statistics = context.shared.statistics;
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
    public long minIdleMillis() {
        return driver.minIdleMillis();
    }

    @Override
    public void drained(Link link, int lane) {
        if (lane < Link.LANES) {
            feed.feed(new ExchangeInput.Drained(link.peer(), lane));
        } else {
            streams.onDrained(link.peer(), lane - Link.LANES);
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
            return streams.onFrame(link.peer(), frame.payload()) ? 1 : 0;
        }
        Optional<? extends ProtocolMessage> message = decode(link, frame);
        if (message.isEmpty()) {
            return 0;
        }
        statistics.countReceived(message.get());
        dispatch(link, message.get());
        return message.get() instanceof MessageFrame messageFrame ? messageFrame.messages() : 1;
    }

    private void reportIfDeclined(Link link, ProtocolMessage message) {
        if (message instanceof ReplicaFrame frame && frame.message() instanceof ReplicaMessage.Declined declined) {
            refusals.onDeclined(link.peer(), declined, driver.clocks().isSkewKnown());
        }
    }

    private void dispatch(Link link, ProtocolMessage message) {
        reportIfDeclined(link, message);
        feed.feed(new NodeInput.Received(LinkView.peer(link), message));
        if (message instanceof MembershipMessage.NeighborReply reply && !reply.accepted()) {
            driver.contacts().onRefused(link.peer());
        }
    }

    /**
     * If there is no memory for a message, the link ends, and nothing that follows on it is taken. On the next link the
     * peer sends again all that has not arrived.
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
