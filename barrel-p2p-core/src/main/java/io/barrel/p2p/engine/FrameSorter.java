package io.barrel.p2p.engine;

import io.barrel.p2p.delivery.ApplicationStreams;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.messaging.MessageFrame;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeFrames;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Protocols;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes the frames of links, and counts them. Closes a link over which invalid frames arrive. On the loop. */
final class FrameSorter {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger(Overlay.class);

    private final LinkTable links;
    private final NodeStatistics statistics;
    private final BiConsumer<Link, ProtocolMessage> machine;
    private final ApplicationStreams streams;
    private boolean malformed;

    FrameSorter(
            LinkTable links,
            NodeStatistics statistics,
            BiConsumer<Link, ProtocolMessage> machine,
            ApplicationStreams streams) {
        this.links = links;
        this.statistics = statistics;
        this.machine = machine;
        this.streams = streams;
    }

    void take(Link link, Frame frame) {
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
        machine.accept(link, message.get());
        return message.get() instanceof MessageFrame of ? of.messages() : 1;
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
