package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.TimerSet;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Finds routes to nodes that this one cannot dial, and helps others to find theirs (docs/contributing/protocol.md,
 * Relays). It asks some neighbours. Each of them tries to reach the target itself, and passes the request to one of its
 * neighbours if it cannot. Nodes that answer keep no state.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects
 * may only answer {@link RouterOutput.LinkNeeded}, which is the last thing that an input does.
 */
final class Router {

    /** How many nodes one after the other may handle a request. */
    static final int TTL = 5;

    /** How many neighbours are asked at the same time. */
    static final int FANOUT = 3;

    /** How long to wait for a reply, in milliseconds. */
    static final long SEARCH_TIMEOUT_MILLIS = 8_000;

    private final NodeId self;
    private final RelayConfig config;
    private final RouterPorts ports;
    private final RandomGenerator random;
    private final Effects<RelayMessage, RouterTimer, RouterOutput> effects;
    private final RouteCache cache;
    private final Map<NodeId, Search> searches = new LinkedHashMap<>();
    private final Map<NodeId, List<PendingRequest>> pendingRequests = new LinkedHashMap<>();
    private final TimerSet<RouterTimer> timers;
    private int inFlight;

    /** A route search of this node. */
    private static final class Search {
        final long id;
        final long deadline;
        int outstanding;

        Search(long id, int outstanding, long deadline) {
            this.id = id;
            this.outstanding = outstanding;
            this.deadline = deadline;
        }
    }

    /** A request of another node, while this one tries to reach the target. */
    private record PendingRequest(NodeId from, RelayMessage.Request request) {}

    /**
     * A router that knows no route.
     *
     * @param effects through which it acts
     */
    public Router(
            NodeId self,
            RelayConfig config,
            RouterPorts ports,
            RandomGenerator random,
            Effects<RelayMessage, RouterTimer, RouterOutput> effects) {
        this.self = self;
        this.config = config;
        this.ports = ports;
        this.random = random;
        this.effects = effects;
        this.timers = new TimerSet<>(RouterTimer.class, effects);
        this.cache = new RouteCache(config.cacheSweepPeriod().toMillis());
    }

    /** A route that was found recently. */
    public Optional<Route> cachedRoute(NodeId target, long at) {
        return cache.get(target, at);
    }

    /** A route does not work, or not any more. */
    public void onBroken(Route route) {
        cache.invalidate(route);
    }

    /** Requests of others that are being handled, and routes that this node searches for. */
    int inFlight() {
        return inFlight + searches.size();
    }

    /** This node needs a route to a node; answered by {@code Found} or {@code NotFound}. */
    public void find(NodeId target, long now) {
        if (searches.containsKey(target)) {
            return;
        }
        List<NodeId> asked = randomNeighbours(FANOUT, List.of(self, target));
        if (asked.isEmpty() || searches.size() >= config.maxInFlight()) {
            effects.emit(new RouterOutput.NotFound(target));
            return;
        }
        Search search = new Search(random.nextLong(), asked.size(), now + SEARCH_TIMEOUT_MILLIS);
        searches.put(target, search);
        timers.schedule(RouterTimer.EXPIRE, SEARCH_TIMEOUT_MILLIS);
        for (NodeId neighbour : asked) {
            effects.send(neighbour, new RelayMessage.Request(search.id, target, TTL, List.of(self)));
        }
    }

    /** Random neighbours, without those in {@code except}. */
    private List<NodeId> randomNeighbours(int count, List<NodeId> except) {
        List<NodeId> candidates = new ArrayList<>(ports.neighbours());
        candidates.removeIf(node -> except.contains(node) || !ports.isLinked(node));
        List<NodeId> chosen = new ArrayList<>(count);
        while (chosen.size() < count && !candidates.isEmpty()) {
            chosen.add(candidates.remove(random.nextInt(candidates.size())));
        }
        return chosen;
    }

    /** Another node asks for a route. Throws {@link MalformedInputException} if the request is invalid. */
    public void onRequest(NodeId from, RelayMessage.Request request) {
        List<NodeId> visited = request.visited();
        if (!visited.get(visited.size() - 1).equals(from)) {
            throw new MalformedInputException(from + " passes on a request under the name of another node");
        }
        if (visited.size() >= Route.MAX_NODES) {
            throw new MalformedInputException(from + " passes on a request that is too long to be answered");
        }
        if (visited.contains(self)
                || visited.contains(request.target())
                || request.target().equals(self)) {
            sendReply(from, request, false);
        } else if (ports.isLinked(request.target())) {
            sendReply(from, request, true);
        } else if (inFlight >= config.maxInFlight()) {
            effects.emit(new RouterOutput.Dropped(from));
            sendReply(from, request, false);
        } else {
            inFlight++;
            List<PendingRequest> others = pendingRequests.get(request.target());
            if (others == null) {
                pendingRequests.put(request.target(), new ArrayList<>(List.of(new PendingRequest(from, request))));
                effects.emit(new RouterOutput.LinkNeeded(request.target()));
            } else {
                others.add(new PendingRequest(from, request));
            }
        }
    }

    /** An attempt to link to a node directly has ended. */
    public void onConnected(NodeId node, boolean linked) {
        List<PendingRequest> waiting = pendingRequests.remove(node);
        if (waiting == null) {
            return;
        }
        inFlight -= waiting.size();
        for (PendingRequest pending : waiting) {
            if (linked) {
                sendReply(pending.from, pending.request, true);
            } else {
                forward(pending.from, pending.request);
            }
        }
    }

    private void forward(NodeId from, RelayMessage.Request request) {
        List<NodeId> except = new ArrayList<>(request.visited());
        except.add(request.target());
        // The next node must be able to answer with a path of the visited nodes, this node and itself.
        boolean ends = request.ttl() <= 1 || request.visited().size() + 2 > Route.MAX_NODES;
        List<NodeId> next = ends ? List.of() : randomNeighbours(1, except);
        if (next.isEmpty()) {
            sendReply(from, request, false);
            return;
        }
        List<NodeId> visited = new ArrayList<>(request.visited());
        visited.add(self);
        effects.send(next.get(0), new RelayMessage.Request(request.id(), request.target(), request.ttl() - 1, visited));
    }

    private void sendReply(NodeId from, RelayMessage.Request request, boolean found) {
        List<NodeId> path = new ArrayList<>(request.visited());
        path.add(self);
        boolean fits = found && path.size() < Route.MAX_NODES;
        if (fits) {
            path.add(request.target());
        }
        effects.send(from, new RelayMessage.Reply(request.id(), fits, path));
    }

    /** Another node answers a request for a route. Throws {@link MalformedInputException} if that is invalid. */
    public void onReply(NodeId from, RelayMessage.Reply reply, long now) {
        int position = reply.path().indexOf(self);
        if (position < 0
                || position + 1 >= reply.path().size()
                || !reply.path().get(position + 1).equals(from)) {
            throw new MalformedInputException(from + " answers a request that this node did not pass on");
        }
        if (position > 0) {
            effects.send(reply.path().get(position - 1), reply);
            return;
        }
        if (reply.found()) {
            Route route = new Route(reply.path());
            Search search = searches.get(route.target());
            if (search != null && search.id == reply.id()) {
                searches.remove(route.target());
                cache.put(route, now);
                timers.schedule(RouterTimer.SWEEP, config.cacheSweepPeriod().toMillis());
                effects.emit(new RouterOutput.Found(route));
            }
        } else {
            List<NodeId> failed = new ArrayList<>();
            searches.forEach((target, search) -> {
                if (search.id == reply.id() && --search.outstanding == 0) {
                    failed.add(target);
                }
            });
            failed.forEach(this::fail);
        }
    }

    private void fail(NodeId target) {
        searches.remove(target);
        effects.emit(new RouterOutput.NotFound(target));
    }

    /** A timer fired. */
    public void onTimer(RouterTimer timer, long now) {
        timers.onFired(timer);
        switch (timer) {
            case EXPIRE -> expire(now);
            case SWEEP -> {
                cache.sweep(now);
                if (!cache.isEmpty()) {
                    timers.schedule(RouterTimer.SWEEP, config.cacheSweepPeriod().toMillis());
                }
            }
        }
    }

    private void expire(long now) {
        List<NodeId> expired = new ArrayList<>();
        long next = Long.MAX_VALUE;
        for (Map.Entry<NodeId, Search> search : searches.entrySet()) {
            if (search.getValue().deadline <= now) {
                expired.add(search.getKey());
            } else {
                next = Math.min(next, search.getValue().deadline);
            }
        }
        expired.forEach(this::fail);
        if (next < Long.MAX_VALUE) {
            timers.schedule(RouterTimer.EXPIRE, next - now);
        }
    }
}
