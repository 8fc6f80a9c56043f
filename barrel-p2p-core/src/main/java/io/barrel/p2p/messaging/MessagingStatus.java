package io.barrel.p2p.messaging;

/**
 * Messages and handlers of a node at one moment.
 *
 * @param pending messages and requests of this node that are not completed
 * @param handling messages of others whose handlers have not returned or not replied
 * @param handlers addresses that have a handler
 */
public record MessagingStatus(int pending, int handling, int handlers) {

    /** The status of a node that is not running. */
    public static final MessagingStatus NONE = new MessagingStatus(0, 0, 0);
}
