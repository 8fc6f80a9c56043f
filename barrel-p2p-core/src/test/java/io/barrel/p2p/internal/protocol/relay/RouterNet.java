package io.barrel.p2p.internal.protocol.relay;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Routers whose messages arrive in order, at once; who can reach whom, and who is linked with whom, is up to tests. */
final class RouterNet {

    final Map<NodeId, Router> routers = new LinkedHashMap<>();
    final List<Route> found = new ArrayList<>();
    final List<NodeId> notFound = new ArrayList<>();
    final List<NodeId> dropped = new ArrayList<>();
    final List<RelayMessage> sent = new ArrayList<>();
    final Map<NodeId, RouterTimer> timers = new LinkedHashMap<>();
    long now;

    /** Whether dials that are asked for end at once. */
    boolean dialsEnd = true;

    private final Set<Set<NodeId>> links = new HashSet<>();
    private final Set<Set<NodeId>> paths = new HashSet<>();
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private boolean running;

    RouterNet(long seed, RelayConfig config, String... names) {
        for (String name : names) {
            NodeId node = node(name);
            routers.put(
                    node,
                    new Router(
                            node,
                            config,
                            new View(node),
                            new Random(seed),
                            new RecordingEffects<>(output -> apply(node, output))));
        }
    }

    static NodeId node(String name) {
        return NodeId.of(name + "@test");
    }

    /** Two nodes are neighbours. */
    void link(String one, String other) {
        links.add(Set.of(node(one), node(other)));
    }

    void unlink(String one, String other) {
        links.remove(Set.of(node(one), node(other)));
    }

    /** Two nodes are not neighbours, and can be. */
    void path(String one, String other) {
        paths.add(Set.of(node(one), node(other)));
    }

    boolean isLinked(NodeId one, NodeId other) {
        return !one.equals(other) && links.contains(Set.of(one, other));
    }

    boolean canReach(NodeId one, NodeId other) {
        return isLinked(one, other) || paths.contains(Set.of(one, other));
    }

    Router router(String name) {
        return router(node(name));
    }

    private Router router(NodeId node) {
        return Objects.requireNonNull(routers.get(node), node::value);
    }

    void find(String from, String target) {
        feed(node(from), router -> router.find(node(target), now));
    }

    void feed(NodeId node, Consumer<Router> input) {
        steps.add(() -> input.accept(router(node)));
        if (running) {
            return;
        }
        running = true;
        try {
            for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                step.run();
            }
        } finally {
            running = false;
            steps.clear();
        }
    }

    private void apply(NodeId at, Object output) {
        if (output instanceof RecordingEffects.Send send) {
            sent.add(send.message(RelayMessage.class));
            deliver(at, send);
        } else if (output instanceof RouterOutput.LinkNeeded connect) {
            if (dialsEnd) {
                boolean reached = canReach(at, connect.node());
                if (reached) {
                    links.add(Set.of(at, connect.node()));
                }
                feed(at, router -> router.onConnected(connect.node(), reached));
            }
        } else if (output instanceof RouterOutput.Found hit) {
            found.add(hit.route());
        } else if (output instanceof RouterOutput.NotFound miss) {
            notFound.add(miss.target());
        } else if (output instanceof RouterOutput.Dropped drop) {
            dropped.add(drop.from());
        } else if (output instanceof RecordingEffects.Schedule schedule) {
            timers.put(at, schedule.timer(RouterTimer.class));
        }
    }

    private void deliver(NodeId from, RecordingEffects.Send send) {
        if (!isLinked(from, send.to())) {
            return;
        }
        if (send.message() instanceof RelayMessage.Request request) {
            feed(send.to(), router -> router.onRequest(from, request));
        } else if (send.message() instanceof RelayMessage.Reply reply) {
            feed(send.to(), router -> router.onReply(from, reply, now));
        }
    }

    private final class View implements RouterPorts {

        private final NodeId self;

        View(NodeId self) {
            this.self = self;
        }

        @Override
        public boolean isLinked(NodeId node) {
            return RouterNet.this.isLinked(self, node);
        }

        @Override
        public Collection<NodeId> neighbours() {
            return routers.keySet().stream().filter(this::isLinked).toList();
        }
    }
}
