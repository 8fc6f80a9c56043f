package io.barrel.p2p.internal.base.framing;

import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node sends a peer about itself once both are authenticated.
 *
 * @param protocolMin lowest protocol version it supports, at least 1
 * @param protocolMax highest protocol version it supports
 * @param capabilities optional abilities by name, at most {@link Limits#MAX_CAPABILITIES}
 * @param address where it can be reached
 * @param incarnation grows with every start of the node
 * @param replaces the id of the link this one replaces, 0 for none
 * @param ringSize partitions of the shard ring
 * @param clusterName the cluster it belongs to, at most {@link Limits#MAX_CLUSTER_NAME} characters
 * @param metadata free pairs, at most {@link Limits#MAX_METADATA} bytes in all
 * @param seen the observed address of its peer; null if it cannot know
 * @param dialBack whether it asks the peer that it dialled to dial it at {@code address}
 * @param registration its row in a database; null without discovery through one
 */
public record Session(
        int protocolMin,
        int protocolMax,
        List<String> capabilities,
        PeerAddress address,
        long incarnation,
        long replaces,
        int ringSize,
        String clusterName,
        Map<String, String> metadata,
        @Nullable PeerAddress seen,
        boolean dialBack,
        @Nullable NodeRegistration registration) {

    /**
     * The capability that every supported peer of protocol version 1 lists. Release 9 needs it to link to a node, and
     * to broadcast to it in one hop.
     */
    public static final String MESH = "mesh";

    /** Takes copies of the collections. */
    public Session {
        capabilities = List.copyOf(capabilities);
        metadata = Map.copyOf(metadata);
    }

    /**
     * The same session as it is sent over one connection.
     *
     * @param link the id of the link that is replaced, 0 for none
     * @param peer where the peer is seen, if that means anything
     * @param registration what that peer is told of the database
     */
    public Session over(long link, @Nullable PeerAddress peer, @Nullable NodeRegistration registration) {
        return new Session(
                protocolMin,
                protocolMax,
                capabilities,
                address,
                incarnation,
                link,
                ringSize,
                clusterName,
                metadata,
                peer,
                dialBack,
                registration);
    }
}
