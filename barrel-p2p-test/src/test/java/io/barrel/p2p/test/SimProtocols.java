package io.barrel.p2p.test;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.base.clock.ClockSkewReport;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.HandOverResult;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.LwwMap;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.internal.state.revocation.Revoke;
import io.barrel.p2p.internal.state.revocation.SignedRevocation;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.service.ServiceReplica;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gossip, roster and the other protocols of a simulated cluster whose nodes run all of them. Nodes are identified by
 * their index.
 */
public final class SimProtocols {

    private final SimNetwork network;

    SimProtocols(SimNetwork network) {
        this.network = network;
    }

    /** Receives what nodes publish to their applications. */
    public interface Listener {

        /**
         * A broadcast was delivered.
         *
         * @param hops how many links it came over; meaningless on the node that published it
         */
        default void delivered(int node, Broadcast broadcast, int hops) {}

        /** An event was published. */
        default void event(int node, NodeEvent event) {}

        /** Something that another node sent was refused. */
        default void refused(int node, RefusedUpdate refused) {}

        /** A replicated state has notified its clients. */
        default void notified(int node, StateNotice notice) {}

        /** A replicated state has answered a command of the application. */
        default void answered(int node, StateCommand command, CommandResult answer) {}

        /** A durable state has set entries aside. */
        default void setAside(int node, List<ReplicaEntry> entries) {}

        /** A durable state has something to report. */
        default void sync(int node, SyncNotice notice) {}

        /** The hand-over of a node that stops has ended. */
        default void handedOver(int node, HandOverResult result) {}

        /** A node noticed something about clocks. */
        default void clocks(int node, ClockSkewReport report) {}
    }

    /** Messages of one kind, since the last {@link #measure}. */
    public enum Kind {
        /** HyParView. */
        MEMBERSHIP,
        /** Broadcasts in full. */
        PUSH,
        /** Announcements. */
        IHAVE,
        /** Edges made eager. */
        GRAFT,
        /** Edges made lazy. */
        PRUNE,
        /** Anti-entropy. */
        REPLICA,
        /** Messages between applications. */
        MESSAGE,
        /** Routes, and packets in flight over other nodes. */
        RELAY
    }

    /** Replaces the listener for the outputs of nodes. */
    public void listen(Listener listener) {
        network.listen(listener);
    }

    /** A node publishes a broadcast. */
    public void publish(int node, String topic, byte[] payload) {
        SimNode publisher = network.node(node);
        network.dispatch(
                publisher,
                () -> network.input(publisher, new NodeInput.Publish(topic, ByteBuffer.wrap(payload), Map.of())));
    }

    /** Replaces the listener for the results of messages. */
    void listen(SimMessages.Listener listener) {
        network.listen(listener);
    }

    /** The application of a node sends a message. */
    void send(int node, OutboundCall call) {
        new SimMessages(network, network.node(node)).send(call);
    }

    /** How often a node was started. */
    int incarnation(int node) {
        return network.node(node).incarnation();
    }

    /**
     * Sets the clock of a node that far ahead, or behind if negative. The difference remains when the node is
     * restarted.
     */
    public void clock(int node, Duration ahead) {
        network.node(node).setClock(ahead.toMillis());
    }

    /** Sets the wall clocks of all nodes forward, without simulating the time in between. */
    void skip(Duration time) {
        network.skip(time.toMillis());
    }

    /** The monotonic clock of a node. */
    long now(int node) {
        return network.now(network.node(node));
    }

    /** The true time of day, in milliseconds since 1970. */
    long trueMillis() {
        return network.wall();
    }

    /** Makes the present pause of a node longer on its monotonic clock, or shorter if negative. */
    void shiftMonotonicClock(int node, long millis) {
        network.node(node).shiftMonotonicClock(millis);
    }

    /** Pauses a node and loses its links, as a suspended machine does. */
    void suspend(int node) {
        network.suspend(network.node(node));
    }

    /** Limits the heap for maps and reminders of the nodes that start from now on. */
    void dataBytes(long bytes) {
        network.dataBytes(bytes);
    }

    /** The nodes that start from now on wait for those that may have newer data. By default they are exempt. */
    void applyStartRule() {
        network.applyStartRule();
    }

    /** Gives a node contacts of its own, in place of those of the cluster. */
    void contacts(int node, List<Integer> contacts) {
        network.node(node).contacts(contacts.stream().map(network::node).toList());
    }

    /** Gives a node an input that no other node has caused, such as a message of a hostile node. */
    public void inject(int node, NodeInput input) {
        SimNode target = network.node(node);
        network.dispatch(target, () -> network.input(target, input));
    }

    /** Does the same as {@link #inject}, after some time. */
    void injectLater(int node, NodeInput input, Duration delay) {
        network.after(delay.toMillis(), () -> inject(node, input));
    }

    /**
     * Runs a task of a node's application after some time. Does nothing if the node has ended or restarted by then. If
     * it is paused, the task runs when it continues.
     */
    void later(int node, int incarnation, Duration delay, Runnable task) {
        SimNode target = network.node(node);
        network.after(
                delay.toMillis(),
                () -> network.dispatch(target, () -> {
                    if (target.isUp(incarnation)) {
                        task.run();
                    }
                }));
    }

    /** The disk of a node. */
    SimDisk disk(int node) {
        return network.disk(network.node(node));
    }

    /** Runs a task when the changes submitted to a node so far are on its disk; never if the node ends before. */
    void stored(int node, Runnable task) {
        SimNode target = network.node(node);
        int incarnation = target.incarnation();
        network.dispatch(target, () -> {
            if (target.isUp(incarnation)) {
                disk(node).stored(task);
            }
        });
    }

    /** The time of a node's clock, in milliseconds since 1970. */
    long wallMillis(int node) {
        return network.wall(network.node(node));
    }

    /** Sets the keys whose revocations every node accepts. Must be called before the first node starts. */
    public void revokers(Set<String> fingerprints) {
        network.nodes().forEach(node -> node.revokers(fingerprints));
    }

    /** The revocations of a node, which it keeps over restarts. */
    public RevocationRegistry revocations(int node) {
        return network.node(node).revocations();
    }

    /** A node revokes another. */
    public void revoke(int node, NodeIdentity identity, NodeId revoked, String reason) {
        SimNode issuer = network.node(node);
        SignedRevocation revocation =
                issuer.revocations().issue(identity, revoked, List.of(), reason, network.wall(issuer));
        network.dispatch(issuer, () -> network.input(issuer, new NodeInput.Execute(new Revoke(revocation))));
    }

    /** The members as a node knows them. */
    public List<Member> members(int node) {
        return machine(node).roster().view().members();
    }

    /** The services as a node knows them. */
    public ServiceReplica services(int node) {
        return machine(node).state(ServiceReplica.NAME, ServiceReplica.class);
    }

    /** Who holds which seats, according to a node. */
    public ClaimView claims(int node) {
        return machine(node).state(ClaimReplica.NAME, ClaimReplica.class).view();
    }

    /** The synchronization of the maps and reminders of a node that is up. */
    public DurableStates sync(int node) {
        NodeMachine machine = machine(node);
        return new DurableStates(
                machine.state(MapsReplica.NAME, DurableState.class).sync(),
                machine.state(ScheduleReplica.NAME, DurableState.class).sync());
    }

    /** A replicated map, as a node knows it. */
    public LwwMap map(int node, String name) {
        return machine(node).state(SimLwwMap.nameOf(name), SimLwwMap.class).map();
    }

    /** The machines of a node that is up. */
    public NodeMachine machine(int node) {
        NodeMachine machine = network.node(node).nodeMachine();
        if (machine == null) {
            throw new IllegalStateException("node " + node + " is down, or runs only HyParView");
        }
        return machine;
    }

    /** The broadcast tree as a node knows it. */
    public GossipStatus gossip(int node) {
        return machine(node).gossip().status();
    }

    /**
     * Starts to count messages from 0. Their encoded bytes are counted only on request, because encoding takes time.
     */
    public void measure(boolean withBytes) {
        network.traffic().reset(withBytes);
    }

    /** Messages sent since {@link #measure}. */
    public long messages(Kind kind) {
        return network.traffic().messages(kind);
    }

    /** Their payload in bytes, if {@link #measure} requested it. */
    public long bytes(Kind kind) {
        return network.traffic().bytes(kind);
    }

    /** While something happens, a node redials a peer and has only a superseded link to it. */
    void whileRedialling(int node, int peer, Runnable meanwhile) {
        SimNode from = network.node(node);
        SimNode to = network.node(peer);
        from.redialled().add(to.id());
        meanwhile.run();
        from.redialled().remove(to.id());
        if (from.link(to.id()) != null) {
            network.relinked(from, to);
        }
    }
}
