package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A simulated node: the machine of its current incarnation, its links as it knows them, its timers, and inputs that
 * wait.
 */
final class SimNode {

    /** The name of the cluster. */
    static final String CLUSTER = "sim";

    private final int index;
    private final Peer peer;
    private final SplittableRandom random;
    private final SplittableRandom protocolRandom;
    private final Map<NodeId, SimLink> links = new LinkedHashMap<>();
    private final Map<ProtocolTimer, Object> timers = new HashMap<>();
    private final Set<NodeId> dialling = new HashSet<>();
    private final Set<NodeId> redialled = new HashSet<>();
    private final SimInbox inbox = new SimInbox();
    private final Set<NodeId> reachedContacts = new HashSet<>();
    private @Nullable HyParView machine;
    private @Nullable NodeMachine nodeMachine;
    private @Nullable List<SimNode> contacts;
    private RevocationRegistry revocations;
    private boolean stopping;
    private boolean handingOver;
    private int incarnation;
    private long announcedIncarnation;
    private long clockAhead;
    private long monotonicAhead;

    SimNode(int index, Peer peer, SplittableRandom random) {
        this.index = index;
        this.peer = peer;
        this.random = random;
        this.protocolRandom = new SplittableRandom(index);
        this.revocations = new RevocationRegistry(peer.node(), CLUSTER, Set.of());
    }

    int index() {
        return index;
    }

    Peer peer() {
        return peer;
    }

    NodeId id() {
        return peer.node();
    }

    SplittableRandom random() {
        return random;
    }

    /**
     * Randomness of all protocols except HyParView, so that the runs of HyParView are the same with and without them.
     */
    SplittableRandom protocolRandom() {
        return protocolRandom;
    }

    /** The revocations of the node: on its disk, so that they are kept when its process ends. */
    RevocationRegistry revocations() {
        return revocations;
    }

    /** Sets the keys whose revocations this node accepts. Must be called before it is started. */
    void revokers(Set<String> fingerprints) {
        revocations = new RevocationRegistry(id(), CLUSTER, fingerprints);
    }

    boolean isUp() {
        return machine != null;
    }

    boolean isUp(int expectedIncarnation) {
        return machine != null && incarnation == expectedIncarnation;
    }

    /** Whether it is up and not paused, so that peers get answers. */
    boolean isResponsive() {
        return machine != null && !inbox.isPaused();
    }

    SimInbox inbox() {
        return inbox;
    }

    int incarnation() {
        return incarnation;
    }

    @Nullable
    HyParView machine() {
        return machine;
    }

    /** The machine of all its protocols; null if it is down or runs only HyParView. */
    @Nullable
    NodeMachine nodeMachine() {
        return nodeMachine;
    }

    /** The incarnation that it announces to others. */
    long announcedIncarnation() {
        return announcedIncarnation;
    }

    /** By how many milliseconds its clock is ahead; restarts do not change that. */
    long clockAhead() {
        return clockAhead;
    }

    void setClock(long aheadMillis) {
        clockAhead = aheadMillis;
    }

    /** By how many milliseconds its monotonic clock is ahead of virtual time. */
    long monotonicAhead() {
        return monotonicAhead;
    }

    void shiftMonotonicClock(long millis) {
        monotonicAhead += millis;
    }

    void boot(HyParView newMachine) {
        incarnation++;
        machine = newMachine;
    }

    void boot(NodeMachine newMachine, long newIncarnation) {
        boot(newMachine.membership());
        nodeMachine = newMachine;
        announcedIncarnation = newIncarnation;
    }

    /** It continues with a later incarnation. */
    void adopt(long newIncarnation) {
        announcedIncarnation = newIncarnation;
    }

    /** The process ends, and with it everything in memory. */
    void terminate() {
        machine = null;
        nodeMachine = null;
        stopping = false;
        handingOver = false;
        links.clear();
        timers.clear();
        dialling.clear();
        inbox.clear();
        reachedContacts.clear();
    }

    /** It ends as soon as enough others know that it leaves. */
    void stopAfterLeave() {
        stopping = true;
    }

    /** Returns true once in each incarnation. */
    boolean tryBeginHandOver() {
        boolean first = !handingOver;
        handingOver = true;
        return first;
    }

    boolean isStopping() {
        return stopping;
    }

    boolean hasActive(NodeId node) {
        return machine != null && machine.isActive(node);
    }

    @Nullable
    SimLink link(NodeId to) {
        return links.get(to);
    }

    List<SimLink> links() {
        return List.copyOf(links.values());
    }

    /** Makes this the current link to its other end. Returns the link that it replaces; null if there was none. */
    @Nullable
    SimLink attach(SimLink link) {
        return links.put(link.other(this).id(), link);
    }

    /** Removes a link; false if it was no longer the current link to its other end. */
    boolean detach(SimLink link) {
        return links.remove(link.other(this).id(), link);
    }

    void contacts(List<SimNode> nodeContacts) {
        contacts = nodeContacts;
    }

    /** Its own contacts if it has been given any, otherwise those of the cluster. */
    List<SimNode> contactsOr(List<SimNode> common) {
        return contacts == null ? common : contacts;
    }

    void markReached(NodeId contact) {
        reachedContacts.add(contact);
    }

    /** Whether a contact was reached before, or the machine knows it. */
    boolean knowsContact(NodeId contact) {
        return reachedContacts.contains(contact) || (machine != null && machine.knows(contact));
    }

    /** Peers without a current link, although frames still arrive over a superseded one. Tests change the set. */
    Set<NodeId> redialled() {
        return redialled;
    }

    boolean beginDial(NodeId to) {
        return dialling.add(to);
    }

    void endDial(NodeId to) {
        dialling.remove(to);
    }

    void arm(ProtocolTimer timer, Object token) {
        timers.put(timer, token);
    }

    void disarm(ProtocolTimer timer) {
        timers.remove(timer);
    }

    /** Whether the timer is set with this token. Afterwards it is no longer set. */
    boolean tryFire(ProtocolTimer timer, Object token) {
        return timers.remove(timer, token);
    }
}
