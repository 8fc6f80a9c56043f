package io.barrel.p2p.test;

import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.node.NodeMachine;
import io.barrel.p2p.revocation.RevocationBook;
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
    private final SplittableRandom second;
    private final Map<NodeId, SimLink> links = new LinkedHashMap<>();
    private final Map<ProtocolTimer, Object> timers = new HashMap<>();
    private final Set<NodeId> dialling = new HashSet<>();
    private final SimInbox inbox = new SimInbox();
    private final Set<NodeId> contactsMet = new HashSet<>();
    private @Nullable HyParView machine;
    private @Nullable NodeMachine whole;
    private @Nullable List<SimNode> contacts;
    private RevocationBook book;
    private boolean stopping;
    private boolean handingOver;
    private int incarnation;
    private long stamp;
    private long clockAhead;

    SimNode(int index, Peer peer, SplittableRandom random) {
        this.index = index;
        this.peer = peer;
        this.random = random;
        this.second = new SplittableRandom(index);
        this.book = new RevocationBook(peer.node(), CLUSTER, Set.of());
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
    SplittableRandom second() {
        return second;
    }

    /** The revocations of the node: on its disk, so that they are kept when its process ends. */
    RevocationBook book() {
        return book;
    }

    /** Sets the keys whose revocations this node accepts. Must be called before it is started. */
    void revokers(Set<String> fingerprints) {
        book = new RevocationBook(id(), CLUSTER, fingerprints);
    }

    boolean isUp() {
        return machine != null;
    }

    boolean isUp(int expectedIncarnation) {
        return machine != null && incarnation == expectedIncarnation;
    }

    /** Whether it is up and not paused, so that peers get answers. */
    boolean answers() {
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
    NodeMachine whole() {
        return whole;
    }

    /** The incarnation that it announces to others. */
    long stamp() {
        return stamp;
    }

    /** By how many milliseconds its clock is ahead; restarts do not change that. */
    long clockAhead() {
        return clockAhead;
    }

    void setClock(long aheadMillis) {
        clockAhead = aheadMillis;
    }

    void boot(HyParView newMachine) {
        incarnation++;
        machine = newMachine;
    }

    void boot(NodeMachine newMachine, long newStamp) {
        boot(newMachine.membership());
        whole = newMachine;
        stamp = newStamp;
    }

    /** It continues with a later incarnation. */
    void adopt(long newStamp) {
        stamp = newStamp;
    }

    /** The process ends, and with it everything in memory. */
    void die() {
        machine = null;
        whole = null;
        stopping = false;
        handingOver = false;
        links.clear();
        timers.clear();
        dialling.clear();
        inbox.clear();
        contactsMet.clear();
    }

    /** It ends as soon as enough others know that it leaves. */
    void stopWhenParted() {
        stopping = true;
    }

    /** Returns true once in each incarnation. */
    boolean beginsHandOver() {
        boolean first = !handingOver;
        handingOver = true;
        return first;
    }

    boolean stopsWhenParted() {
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

    void contacts(List<SimNode> own) {
        contacts = own;
    }

    /** Its own contacts if it has been given any, otherwise those of the cluster. */
    List<SimNode> contactsOr(List<SimNode> common) {
        return contacts == null ? common : contacts;
    }

    void met(NodeId contact) {
        contactsMet.add(contact);
    }

    /** Whether a contact was reached before, or the machine knows it. */
    boolean hasMet(NodeId contact) {
        return contactsMet.contains(contact) || (machine != null && machine.knows(contact));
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
    boolean fires(ProtocolTimer timer, Object token) {
        return timers.remove(timer, token);
    }
}
