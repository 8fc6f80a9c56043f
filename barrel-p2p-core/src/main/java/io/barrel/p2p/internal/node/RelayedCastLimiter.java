package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits the one-way messages in flight to one node over relays. No reply slows their callers down, and relays have
 * work of their own.
 */
final class RelayedCastLimiter {

    private final int max;
    private final Map<NodeId, Set<OutboundCall>> inFlight = new HashMap<>();

    RelayedCastLimiter(int max) {
        this.max = max;
    }

    /** Whether another message is within the limit. If so, it counts until it has ended. */
    boolean tryAcquire(OutboundCall call) {
        Set<OutboundCall> toTarget = inFlight.computeIfAbsent(call.to(), target -> new HashSet<>());
        return toTarget.size() < max && toTarget.add(call);
    }

    void release(OutboundCall call) {
        Set<OutboundCall> toTarget = inFlight.get(call.to());
        if (toTarget != null && toTarget.remove(call) && toTarget.isEmpty()) {
            inFlight.remove(call.to());
        }
    }
}
