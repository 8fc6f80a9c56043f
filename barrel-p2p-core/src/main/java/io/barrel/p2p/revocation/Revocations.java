package io.barrel.p2p.revocation;

import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Bars nodes from the cluster. A revocation bars a name and the keys known for it. It is signed with this node's
 * identity, sent to every node, and kept indefinitely. It applies on this node and on each node that lists this node's
 * key in {@code auth.revokers}. To undo it on a node, an operator must pin a key for the name there. Thread-safe; no
 * method blocks.
 */
public interface Revocations {

    /** The longest reason, in characters of ASCII. */
    int MAX_REASON = 200;

    /** The maximum number of revocations that a node holds. */
    int MAX_REVOCATIONS = 4_096;

    /**
     * Revokes a node: its links to this node end at once, and no new one is accepted. May be repeated, for example
     * after its key has changed: the later revocation bars the keys of the former as well.
     *
     * @param node the node to revoke; it need not be a member, or known at all
     * @param reason the reason, for operators; in any language, up to {@link #MAX_REASON} characters of ASCII or a
     *     quarter of that of any others
     * @return completes with the revocation once it is on disk here. Fails with {@link java.io.UncheckedIOException} if
     *     it could not be written; it is then sent to others and in force here, but only until this node stops. Fails
     *     with {@link IllegalStateException} if this node is not running or holds {@link #MAX_REVOCATIONS}
     * @throws IllegalArgumentException if the node is this one, or the reason exceeds its bounds
     */
    CompletionStage<Revocation> revoke(NodeId node, String reason);

    /** The revocations this node holds, newest first; none while it is stopped. */
    List<Revocation> all();

    /** Whether that name is revoked on this node; false while it is stopped. */
    boolean isRevoked(NodeId node);
}
