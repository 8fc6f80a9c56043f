package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Links to any member (docs/contributing/protocol.md, Relays): directly, or over other nodes until a direct dial
 * succeeds. Also passes on packets of other nodes.
 *
 * <p>It has no thread, no clock and no socket. Not thread-safe and not re-entrant: its effects must not call it.
 */
public final class RelayManager {

    private final RelayConfig config;
    private final RelayPorts ports;
    private final RelayEffects effects;
    private final BiConsumer<NodeId, String> unreachable;
    private final Router router;
    private final PacketRelay packets;
    private final Map<NodeId, Attempt> attempts = new HashMap<>();
    /** The nodes that are linked over others, and how. */
    private final Map<NodeId, Route> relayed = new LinkedHashMap<>();

    private boolean renewing;

    /** The state of an attempt to link to a node. */
    private static final class Attempt {
        final Peer peer;
        /** Why it could not be dialled; null as long as that is not known. */
        @Nullable
        String failure;

        @Nullable
        Route over;

        Attempt(Peer peer) {
            this.peer = peer;
        }
    }

    /**
     * Creates a manager without links over other nodes.
     *
     * @param effects through which it acts
     * @param unreachable takes a node that can be linked neither directly nor over others, with the reason
     */
    public RelayManager(
            NodeId self,
            RelayConfig config,
            RelayPorts ports,
            RandomGenerator random,
            RelayEffects effects,
            BiConsumer<NodeId, String> unreachable) {
        this.config = config;
        this.ports = ports;
        this.effects = effects;
        this.unreachable = unreachable;
        this.router = new Router(self, config, ports, random, effects.nested(this::apply));
        this.packets = new PacketRelay(self, ports, effects, this::onRouteBroken);
    }

    /** Whether a node is linked over others. */
    public boolean isRelayed(NodeId node) {
        return relayed.containsKey(node);
    }

    /** Whether packets of others used the link to a node recently. */
    public boolean isInUse(NodeId node, long now) {
        return packets.isInUse(node, now);
    }

    /** Links to a node, directly or over others. If neither works, it is reported as unreachable. */
    public void connect(Peer peer, long now) {
        if (attempts.containsKey(peer.node())) {
            return;
        }
        Attempt attempt = new Attempt(peer);
        attempts.put(peer.node(), attempt);
        Optional<Route> known = router.cachedRoute(peer.node(), now);
        if (known.isPresent()) {
            connectOver(attempt, known.get(), null);
        } else {
            effects.connect(peer);
        }
    }

    private void connectOver(Attempt attempt, Route route, @Nullable String failure) {
        attempt.over = route;
        effects.connectOver(attempt.peer, route, failure);
    }

    /**
     * A node is linked now, for the first time or in another way than before.
     *
     * @param over the nodes in between; null if there are none
     */
    public void onLinked(NodeId node, @Nullable Route over) {
        attempts.remove(node);
        if (over == null) {
            relayed.remove(node);
        } else {
            relayed.put(node, over);
            renewLater();
        }
        router.onConnected(node, over == null);
    }

    /**
     * A node could not be linked.
     *
     * @param refused whether one of the two nodes refused the other
     * @param detail the reason, as human-readable text
     */
    public void onConnectFailed(NodeId node, boolean refused, String detail, long now) {
        router.onConnected(node, false);
        Attempt attempt = attempts.get(node);
        if (attempt == null) {
            return;
        }
        if (refused) {
            fail(node, detail);
        } else if (attempt.over != null) {
            router.onBroken(attempt.over);
            attempt.over = null;
            if (attempt.failure == null) {
                effects.connect(attempt.peer);
            } else {
                fail(node, attempt.failure);
            }
        } else if (attempt.failure == null) {
            attempt.failure = detail;
            router.find(node, now);
        }
    }

    /** Ends the attempt to link to a node, if there is one, and reports it as unreachable. */
    public void abandon(NodeId node, String detail) {
        if (attempts.containsKey(node)) {
            fail(node, detail);
        }
    }

    private void fail(NodeId node, String detail) {
        attempts.remove(node);
        unreachable.accept(node, detail);
    }

    /** A node is not linked any more. Links that went over it search for another route. */
    public void onUnlinked(NodeId node) {
        relayed.remove(node);
        router.onConnected(node, false);
        List.copyOf(relayed.values()).stream()
                .filter(route -> route.first().equals(node))
                .forEach(this::onRouteBroken);
    }

    /** A route of this node does not work any more. */
    private void onRouteBroken(Route route) {
        router.onBroken(route);
        if (route.equals(relayed.get(route.target()))) {
            effects.abandon(route);
        }
    }

    /** Sends a packet of this node along a route. The buffer is used during this call only. */
    public void send(Route route, ByteBuffer packet, long now) {
        packets.send(route, packet, now);
    }

    /**
     * Handles a message of another node.
     *
     * @throws MalformedInputException if it is invalid
     */
    public void onReceived(NodeId from, RelayMessage message, long now) {
        if (message instanceof RelayMessage.Packet packet) {
            packets.onReceived(from, packet, now);
        } else if (message instanceof RelayMessage.Lost lost) {
            packets.onReceived(from, lost);
        } else if (message instanceof RelayMessage.Request request) {
            router.onRequest(from, request);
        } else if (message instanceof RelayMessage.Reply reply) {
            router.onReply(from, reply, now);
        } else {
            throw new UnhandledCaseException(message);
        }
    }

    /** A timer fired. */
    public void onTimer(RelayTimer timer, long now) {
        if (timer instanceof RouterTimer routerTimer) {
            router.onTimer(routerTimer, now);
        } else {
            renewing = false;
            relayed.keySet().forEach(effects::renew);
            renewLater();
        }
    }

    private void renewLater() {
        if (!renewing && !relayed.isEmpty()) {
            renewing = true;
            effects.schedule(new RelayTimer.Renew(), config.cacheSweepPeriod().toMillis());
        }
    }

    private void apply(RouterOutput output) {
        if (output instanceof RouterOutput.LinkNeeded connect) {
            connectFor(connect.node());
        } else if (output instanceof RouterOutput.Found found) {
            onRouteFound(found.route());
        } else if (output instanceof RouterOutput.NotFound notFound) {
            onRouteNotFound(notFound.target());
        } else if (output instanceof RouterOutput.Dropped) {
            effects.onDropped(RelayEffects.Dropped.ROUTE_REQUEST);
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    private void onRouteFound(Route route) {
        Attempt attempt = attempts.get(route.target());
        if (attempt != null && attempt.failure != null && attempt.over == null) {
            connectOver(attempt, route, attempt.failure);
        }
    }

    private void onRouteNotFound(NodeId target) {
        Attempt attempt = attempts.get(target);
        if (attempt != null && attempt.failure != null && attempt.over == null) {
            fail(target, attempt.failure);
        }
    }

    /** Another node asks whether this one can reach a third. */
    private void connectFor(NodeId node) {
        Optional<Peer> member = ports.member(node);
        if (member.isPresent()) {
            effects.connect(member.get());
        } else {
            router.onConnected(node, false);
        }
    }
}
