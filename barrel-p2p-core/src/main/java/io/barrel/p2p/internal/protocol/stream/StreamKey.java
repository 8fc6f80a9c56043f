package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.wire.NodeId;

/**
 * Names a stream on one of its two nodes.
 *
 * @param peer the node at the other end, which may be this one
 * @param id chosen by the node that opened the stream
 * @param opener whether this end opened it
 */
public record StreamKey(NodeId peer, long id, boolean opener) {}
