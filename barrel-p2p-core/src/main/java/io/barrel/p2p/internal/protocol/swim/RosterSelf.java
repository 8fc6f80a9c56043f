package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node publishes about itself.
 *
 * @param node its name
 * @param incarnation increased by each start
 * @param address the address at which it is dialled
 * @param metadata at most {@link io.barrel.p2p.internal.base.framing.Limits#MAX_METADATA} bytes
 * @param version of its software; null if it is not published
 * @param scopeHash stands for the name of its scope; 0 if it has none
 */
public record RosterSelf(
        NodeId node,
        long incarnation,
        PeerAddress address,
        Map<String, String> metadata,
        @Nullable String version,
        int scopeHash) {

    /** Copies the metadata. */
    public RosterSelf {
        metadata = Map.copyOf(metadata);
    }
}
