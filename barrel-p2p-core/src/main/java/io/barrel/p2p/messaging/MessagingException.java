package io.barrel.p2p.messaging;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.wire.NodeId;

/**
 * A message was not delivered, or not answered. The text names node and address and says what to do, on one line. If
 * the handler itself failed, it is a {@link RemoteErrorException}.
 */
public sealed class MessagingException extends RuntimeException permits RemoteErrorException {

    private static final long serialVersionUID = 1L;

    /** Enough for an address and for the text of the other side. */
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    private final MessagingFailure failure;
    private final transient NodeId node;
    private final String address;
    private final boolean maybeHandled;

    /**
     * A failure of a message to that node and address; its kind determines whether the message may have been handled.
     */
    public MessagingException(MessagingFailure failure, NodeId node, String address, String text) {
        this(failure, node, address, text, failure.leavesOpenWhetherHandled());
    }

    /** A failure of a message to that node and address, if it is known whether the message may have been handled. */
    public MessagingException(
            MessagingFailure failure, NodeId node, String address, String text, boolean maybeHandled) {
        // Without a stack trace: thrown often while a node is down, and the place says nothing.
        super(LogSafeText.of(text, MAX_MESSAGE_LENGTH), null, false, false);
        this.failure = failure;
        this.node = node;
        this.address = address;
        this.maybeHandled = maybeHandled;
    }

    /** The kind of failure. */
    public MessagingFailure failure() {
        return failure;
    }

    /** The node it was sent to. */
    public NodeId node() {
        return node;
    }

    /** The address it was sent to. */
    public String address() {
        return address;
    }

    /**
     * Whether the message may have been handled, in part or completely. If not, it can safely be retried, on the same
     * or another node.
     */
    public boolean mayHaveBeenHandled() {
        return maybeHandled;
    }
}
