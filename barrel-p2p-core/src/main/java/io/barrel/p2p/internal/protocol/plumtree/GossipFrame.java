package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.protocol.ProtocolMessage;

/**
 * A message between neighbours and the edge it is sent over.
 *
 * @param edge the number both ends agreed on; 0 if the sender has no edge to the receiver
 * @param message the message
 */
public record GossipFrame(long edge, GossipMessage message) implements ProtocolMessage {}
