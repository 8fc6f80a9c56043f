package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request is meant for this node. Requests for other nodes are never forwarded. Any thread may call
 * it; the last name is volatile.
 */
final class TargetNode {

    /** Misdirected Request, which a client may repeat whatever its method (RFC 9110, 15.5.20). */
    static final int MISDIRECTED = 421;

    private static final String ANY = "*";

    private final BarrelP2p node;

    /** A node has no name before its first start. */
    private final String placeholder = "stopped-" + UUID.randomUUID();

    private volatile String lastName = placeholder;

    TargetNode(BarrelP2p node) {
        this.node = node;
    }

    /** The name by which requests address this node, also while it is stopped. */
    String name() {
        node.node().ifPresent(running -> lastName = running.self().node().value());
        return lastName;
    }

    /** Whether a request that names this target, or none, is meant for another node. */
    boolean isOther(@Nullable Object target) {
        return target != null && !target.equals(ANY) && !target.equals(placeholder) && !target.equals(name());
    }

    /** Throws {@link P2pOperationException} if the target is another node. */
    void check(@Nullable Object target) {
        if (isOther(target)) {
            throw new P2pOperationException(
                    MISDIRECTED,
                    "wrong_node",
                    "The request is for '" + P2pOperationException.sanitize(String.valueOf(target)) + "', but reached "
                            + name() + ", which did nothing. Repeat it, or send it to that node's own address.");
        }
    }
}
