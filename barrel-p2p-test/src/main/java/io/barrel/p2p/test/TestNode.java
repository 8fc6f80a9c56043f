package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A node of a {@link TestCluster}: a real {@link BarrelP2p}, and its state in the test. */
public final class TestNode {

    private final NodeId name;
    private final BarrelP2p p2p;
    private final TestHost host;
    private final TestEventLog log;
    private State state = State.STOPPED;

    /** The state of a node. */
    public enum State {
        /** It runs. */
        RUNNING,
        /** It runs, but its threads are paused. */
        PAUSED,
        /** It was stopped gracefully, or has not started yet. */
        STOPPED,
        /** It was killed without notifying the others. */
        CRASHED
    }

    TestNode(NodeId name, BarrelP2p p2p, TestHost host, TestEventLog log) {
        this.name = name;
        this.p2p = p2p;
        this.host = host;
        this.log = log;
        p2p.subscribe(NodeEvent.class, event -> log.add(name, event));
    }

    /** Its name. */
    public NodeId name() {
        return name;
    }

    /** The node itself. The object stays the same when the node is restarted. */
    public BarrelP2p p2p() {
        return p2p;
    }

    /** The current state. */
    public State state() {
        // An application starts and stops its node itself.
        return switch (state) {
            case PAUSED, CRASHED -> state;
            case RUNNING, STOPPED -> p2p.node().isPresent() ? State.RUNNING : State.STOPPED;
        };
    }

    /** Its address in the form of {@code contact-nodes}. */
    public String contact() {
        return host.address().toString();
    }

    /** The names of its current neighbours. */
    public Set<NodeId> activePeers() {
        Set<NodeId> peers = new TreeSet<>();
        p2p.membership()
                .views()
                .active()
                .forEach(active -> peers.add(active.peer().node()));
        return peers;
    }

    /** Its events of membership, services, keys and trust so far, including those before restarts. */
    public List<P2pEvent> events() {
        return events(P2pEvent.class);
    }

    /** Its events of a type so far, including those before restarts. */
    public <E extends NodeEvent> List<E> events(Class<E> type) {
        return log.of(name, type);
    }

    TestHost host() {
        return host;
    }

    void state(State next) {
        state = next;
    }

    boolean isUp() {
        State now = state();
        return now == State.RUNNING || now == State.PAUSED;
    }

    @Override
    public String toString() {
        return name + " (" + state() + ", active " + activePeers() + ")";
    }
}
