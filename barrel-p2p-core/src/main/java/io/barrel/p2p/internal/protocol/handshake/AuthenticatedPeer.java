package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.NodeId;

/**
 * A peer whose handshake succeeded.
 *
 * @param node its name
 * @param publicKey the Ed25519 key it presented (proved only with {@link Assurance#IDENTITY})
 * @param session how it described itself
 * @param localSession how this node described itself to it
 * @param assurance how it proved who it is
 * @param linkId first 8 bytes (big-endian) of SHA-256(client nonce ‖ server nonce) of the COOKIE messages, 1 for 0
 */
public record AuthenticatedPeer(
        NodeId node, PublicKey publicKey, Session session, Session localSession, Assurance assurance, long linkId) {}
