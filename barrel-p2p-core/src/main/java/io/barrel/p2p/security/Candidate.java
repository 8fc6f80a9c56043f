package io.barrel.p2p.security;

import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Map;

/**
 * An authenticated peer that asks to be linked.
 *
 * @param node its name
 * @param publicKey the Ed25519 key it presented; proved only with {@link Assurance#IDENTITY}
 * @param address the address it advertises; not verified
 * @param metadata its {@code metadata} properties, at most 4,096 bytes; not verified
 * @param assurance how it proved who it is
 * @param incoming whether it dialled; otherwise this node did
 */
public record Candidate(
        NodeId node,
        PublicKey publicKey,
        PeerAddress address,
        Map<String, String> metadata,
        Assurance assurance,
        boolean incoming) {

    /** Copies the metadata. */
    public Candidate {
        metadata = Map.copyOf(metadata);
    }
}
