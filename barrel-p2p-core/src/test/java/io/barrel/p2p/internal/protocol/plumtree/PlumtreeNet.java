package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage.Push;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Machines on a random connected graph, whose messages arrive in a random order, but in order on each link. Links fail
 * and come back, and what was on them is lost.
 */
final class PlumtreeNet {

    private final SplittableRandom random;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private double congestion;
    private long now;
    private int pushes;

    /** Two machines that are neighbours, or were and will be. */
    private static final class Edge {

        private final Link there;
        private final Link back;
        private boolean up;
        private int endsUp;

        Edge(Link there, Link back) {
            this.there = there;
            this.back = back;
        }

        private void lose() {
            there.inFlight.clear();
            back.inFlight.clear();
        }
    }

    /** One direction: what is in flight to one machine from another. */
    private record Link(Node from, Node to, Queue<Runnable> inFlight) {}

    /** A machine, what it is called, what it delivered, and its timers. */
    private final class Node {

        private final NodeId id;
        private final Map<String, Integer> delivered = new LinkedHashMap<>();
        private final Map<GossipTimer, Long> timers = new LinkedHashMap<>();
        private final Map<NodeId, Link> out = new HashMap<>();
        private final Plumtree plumtree;

        Node(int number) {
            id = PlumtreeFixture.node("n" + number);
            plumtree = new Plumtree(
                    id,
                    GossipConfig.DEFAULT,
                    random.split(),
                    new NeighbourLinks(peer -> random.nextDouble() < congestion),
                    topic -> false,
                    push -> false,
                    new RecordingEffects<>(this::on));
        }

        private void on(Object output) {
            if (output instanceof RecordingEffects.Send send) {
                send(send);
            } else if (output instanceof RecordingEffects.Schedule schedule) {
                timers.put(schedule.timer(GossipTimer.class), now + schedule.delayMillis());
            } else if (output instanceof RecordingEffects.Cancel cancel) {
                timers.remove(cancel.timer());
            } else if (output instanceof GossipOutput.Deliver deliver) {
                delivered.merge(PlumtreeFixture.text(deliver.broadcast().payload()), 1, Integer::sum);
            }
        }

        private void send(RecordingEffects.Send send) {
            Link link = out.get(send.to());
            if (link != null) {
                pushes += send.message() instanceof Push ? 1 : 0;
                link.inFlight.add(() -> link.to.plumtree.onReceived(id, send.message(GossipMessage.class), now));
            }
        }
    }

    PlumtreeNet(int size, long seed) {
        random = new SplittableRandom(seed);
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(i));
        }
        for (int i = 1; i < size; i++) {
            connect(nodes.get(random.nextInt(i)), nodes.get(i));
        }
        for (int i = 0; i < size; i++) {
            connect(any(nodes), any(nodes));
        }
        edges.forEach(this::raise);
    }

    /** Each machine learns of the others as members, but of some not at all. */
    void introduce(double share) {
        for (Node node : nodes) {
            nodes.stream()
                    .filter(other -> other != node && random.nextDouble() < share)
                    .forEach(other -> node.plumtree.onMemberUp(other.id, now));
        }
    }

    private void connect(Node a, Node b) {
        boolean known = edges.stream()
                .anyMatch(edge ->
                        (edge.there.from == a && edge.there.to == b) || (edge.there.from == b && edge.there.to == a));
        if (a != b && !known) {
            Edge edge = new Edge(new Link(a, b, new ArrayDeque<>()), new Link(b, a, new ArrayDeque<>()));
            edges.add(edge);
            links.add(edge.there);
            links.add(edge.back);
        }
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** Both ends learn of a new edge, each at its time but before what the other sends. */
    private void raise(Edge edge) {
        edge.up = true;
        for (Link link : List.of(edge.there, edge.back)) {
            link.from.out.put(link.to.id, link);
            link.inFlight.add(() -> {
                edge.endsUp++;
                link.to.plumtree.onNeighbourUp(link.from.id, now);
            });
        }
    }

    private void lower(Edge edge) {
        edge.up = false;
        edge.endsUp = 0;
        edge.lose();
        for (Link link : List.of(edge.there, edge.back)) {
            link.from.out.remove(link.to.id);
            link.to.plumtree.onNeighbourDown(link.from.id, now);
        }
    }

    private void replace(Edge edge) {
        if (edge.endsUp == 2) {
            edge.lose();
            for (Link link : List.of(edge.there, edge.back)) {
                link.inFlight.add(() -> link.to.plumtree.onLinkReplaced(link.from.id, now));
            }
        }
    }

    /** Lets chance choose what happens, but for less time than announcements are repeated for. */
    void storm(int steps, int broadcasts) {
        congestion = 0.2;
        long end = now + Plumtree.REANNOUNCE_MILLIS - 1_000;
        for (int i = 0; i < steps; i++) {
            int chance = random.nextInt(100);
            if (chance < 70) {
                deliverOne();
            } else if (chance < 90) {
                fireNext(end);
            } else if (chance < 94) {
                replace(any(edges));
            } else {
                Edge edge = any(edges);
                if (edge.up) {
                    lower(edge);
                } else {
                    raise(edge);
                }
            }
            if (i * broadcasts / steps != (i + 1) * broadcasts / steps) {
                publish(random.nextInt(nodes.size()), "storm " + i);
            }
        }
        edges.stream().filter(edge -> !edge.up).forEach(this::raise);
        congestion = 0;
        settle();
    }

    void publish(int node, String text) {
        nodes.get(node).plumtree.publish("topic", PlumtreeFixture.bytes(text), Map.of(), now);
    }

    /** Everything arrives and, when nothing is in flight, timers fire; for a while. */
    void settle() {
        long end = now + 9_000;
        boolean more = true;
        while (more) {
            more = deliverOne() || fireNext(end);
        }
        now = end;
    }

    /** Part of what is in flight arrives, and no time passes. */
    void deliverSome() {
        for (int i = random.nextInt(2 * nodes.size()); i > 0; i--) {
            deliverOne();
        }
    }

    /** All that is in flight arrives, and so does what that leads to, before any timer fires. */
    void deliverAtOnce() {
        boolean more = true;
        while (more) {
            more = deliverOne();
        }
    }

    /** Time passes, and what timers lead to arrives. */
    void pass(long millis) {
        long end = now + millis;
        while (fireNext(end)) {
            deliverAtOnce();
        }
        now = end;
    }

    private boolean deliverOne() {
        List<Link> busy =
                links.stream().filter(link -> !link.inFlight.isEmpty()).toList();
        if (busy.isEmpty()) {
            return false;
        }
        Link link = any(busy);
        link.inFlight.remove().run();
        return true;
    }

    private boolean fireNext(long until) {
        Optional<Node> first = nodes.stream()
                .filter(node -> !node.timers.isEmpty())
                .min(Comparator.comparingLong(node -> next(node).getValue()));
        if (first.isEmpty() || next(first.get()).getValue() > until) {
            return false;
        }
        Map.Entry<GossipTimer, Long> timer = next(first.get());
        now = Math.max(now, timer.getValue());
        first.get().timers.remove(timer.getKey());
        first.get().plumtree.onTimer(timer.getKey(), now);
        return true;
    }

    private static Map.Entry<GossipTimer, Long> next(Node node) {
        return node.timers.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::copyOf)
                .orElseThrow();
    }

    /** Broadcasts in full that were sent since this was last asked. */
    int pushes() {
        int sent = pushes;
        pushes = 0;
        return sent;
    }

    /** What each machine delivered, and how often. */
    List<Map<String, Integer>> delivered() {
        return nodes.stream().map(node -> node.delivered).toList();
    }

    /** Neighbours that are eager, of all machines. */
    int eagerEnds() {
        return nodes.stream()
                .mapToInt(node -> node.plumtree.status().eager().size())
                .sum();
    }
}
