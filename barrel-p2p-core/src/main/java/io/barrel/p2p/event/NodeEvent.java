package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * An event that a node publishes to its application. Events are published in order by one dispatcher thread, after the
 * state they describe has changed: a listener that reads the state sees at least this change.
 *
 * <p>Each part of a node has its own types of events, and later releases may add more. Code that handles events of all
 * types can show them by the methods below. Events are immutable.
 */
public interface NodeEvent {

    /** The event's type in logs and JSON, such as {@code peer_down}: lower-case letters and underscores. */
    String word();

    /** The node that the event is about; null if it is about this node or none, or if the node is not known. */
    default @Nullable NodeId subject() {
        return null;
    }

    /**
     * The reason: one of the fixed words of the type, such as {@code nodedown}, or the text of an operator; null if
     * there is none.
     */
    default @Nullable String cause() {
        return null;
    }

    /** What happened, without the {@link #cause}, as one human-readable line. */
    String text();
}
