package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;

import io.barrel.p2p.internal.node.HandOverResult;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.test.Violation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Simulated nodes with default settings, and what an operator, a platform and a network do to them. Each method that
 * takes time returns when it is done. {@link #finish} heals all faults and verifies the {@link AcknowledgedHistory}.
 */
final class Deployment implements SimProtocols.Listener {

    /** How many names there are for nodes. The name of a node whose disk was destroyed is used again. */
    static final int NAMES = 12;

    /** A sweep, and two comparisons with a random neighbour. */
    static final long SWEEP_MILLIS = 62_000;

    /** A node waits 30 s for others to confirm a step of its clock. */
    private static final long CORRECTION_MILLIS = 35_000;

    private static final long TIMEOUT_MILLIS = 300_000;
    private static final long POLL_MILLIS = 20;

    private final SimCluster cluster;
    private final SimProtocols protocols;
    private final AcknowledgedHistory record = new AcknowledgedHistory();
    private final List<DeployedNode> nodes = new ArrayList<>();
    private final DeploymentChecker checker;
    private final DeploymentCosts costs;
    private final List<String> trace = new ArrayList<>();
    private final boolean handlers;
    private final boolean staticContacts;
    private int sides;

    /**
     * Creates a deployment without nodes.
     *
     * @param handlers whether the nodes handle reminders
     * @param staticContacts whether contacts include nodes that are down, as a static list does and DNS does not
     */
    Deployment(long seed, boolean handlers, boolean staticContacts) {
        this(seed, handlers, staticContacts, NAMES, SimSettings.DEFAULT);
    }

    /** The same with that many names, and other settings. */
    Deployment(long seed, boolean handlers, boolean staticContacts, int names, SimSettings settings) {
        this.cluster = SimCluster.of(names).seed(seed).icmp(seed % 3 != 0).fullStack(settings);
        this.protocols = cluster.protocols();
        this.checker = new DeploymentChecker(cluster, record, nodes);
        this.costs = new DeploymentCosts(cluster, record);
        this.handlers = handlers;
        this.staticContacts = staticContacts;
        protocols.listen(this);
    }

    AcknowledgedHistory record() {
        return record;
    }

    DeploymentChecker checker() {
        return checker;
    }

    DeploymentCosts costs() {
        return costs;
    }

    /** Gives the nodes that start from now on so many bytes for maps and reminders. */
    void limitHeap(long bytes) {
        protocols.dataBytes(bytes);
    }

    void applyStartRule() {
        protocols.applyStartRule();
    }

    List<DeployedNode> nodes(Predicate<DeployedNode> which) {
        return nodes.stream().filter(which).toList();
    }

    /** What has been found so far. */
    List<Violation> violations() {
        return checker.violations();
    }

    /** What was done, with virtual times. */
    List<String> trace() {
        return trace;
    }

    void addToTrace(String what) {
        trace.add(cluster.now() + " " + what);
    }

    /** A node with an empty disk that is not started yet, with the first free name from this one on. */
    DeployedNode create(int ofCluster, int name) {
        int index = name % cluster.size();
        if (nodes.stream().anyMatch(node -> node.index == index)) {
            return create(ofCluster, name + 1);
        }
        DeployedNode node = new DeployedNode(record.newDisk(index), ofCluster);
        protocols.disk(index).observe(change -> node.disk.written(change, wall()));
        cluster.slow(node(index), Duration.ZERO);
        nodes.add(node);
        partition();
        return node;
    }

    /** Starts nodes at the same moment. */
    void start(List<DeployedNode> starting) {
        addToTrace("start " + starting);
        discover(starting);
        for (DeployedNode node : starting) {
            cluster.start(node(node.index));
            node.application = new DeployedApplication(cluster, record, node);
            node.ready = false;
            node.woken = false;
            node.handedOver = false;
            if (handlers) {
                node.application().handle((change, at) -> checker.fired(node, change, at));
            }
        }
        starting.forEach(checker::started);
    }

    private void discover(List<DeployedNode> starting) {
        for (DeployedNode node : nodes) {
            protocols.contacts(
                    node.index,
                    nodes.stream()
                            .filter(other -> other.cluster == node.cluster)
                            .filter(other -> staticContacts || other.isUp() || starting.contains(other))
                            .map(other -> other.index)
                            .toList());
        }
    }

    /** Waits until these nodes are ready, as a rolling update does. */
    void awaitReady(List<DeployedNode> starting) {
        if (!await(() -> starting.stream().allMatch(node -> node.ready))) {
            violations().add(new Violation(Kind.NEVER_SYNCHRONIZED, "one of " + starting + " after its start"));
        }
    }

    /** A node leaves the cluster, and still takes requests while its web server drains. */
    void leave(DeployedNode node) {
        resume(node);
        addToTrace("leave " + node);
        checker.disturbed();
        beginLeaving(node);
        cluster.leave(node(node.index));
    }

    private void beginLeaving(DeployedNode node) {
        if (!node.leaving) {
            node.leaving = true;
            checker.leaves(node);
        }
    }

    /** Stops nodes in order, at the same moment. */
    void stop(List<DeployedNode> stopping) {
        stopping.forEach(this::resume);
        addToTrace("stop " + stopping);
        checker.disturbed();
        stopping.forEach(this::beginLeaving);
        List<DeployedNode> besidePeer =
                stopping.stream().filter(checker::isBesidePeer).toList();
        stopping.forEach(node -> cluster.stop(node(node.index)));
        if (!await(() -> stopping.stream().noneMatch(node -> cluster.isUp(node.index)))) {
            violations().add(new Violation(Kind.NEVER_STOPPED, "one of " + stopping));
        }
        stopping.forEach(this::ended);
        record.handedOver(stopping.stream()
                .filter(node -> node.handedOver || besidePeer.contains(node))
                .map(node -> node.disk)
                .toList());
    }

    void kill(DeployedNode node) {
        addToTrace("kill " + node);
        checker.disturbed();
        cluster.crash(node(node.index));
        ended(node);
    }

    private void ended(DeployedNode node) {
        node.application = null;
        checker.away(node);
        node.suspended = false;
        node.leaving = false;
        node.pausedAt = -1;
        discover(List.of());
    }

    /** Destroys the disk of a node that is down. */
    void destroy(DeployedNode node) {
        addToTrace("destroy " + node);
        nodes.remove(node);
        record.destroy(node.disk);
        protocols.disk(node.index).wipe();
        discover(List.of());
    }

    void pause(DeployedNode node) {
        addToTrace("pause " + node);
        checker.disturbed();
        checker.away(node);
        node.pausedAt = cluster.now();
        checker.pauses(node);
        cluster.pause(node(node.index));
    }

    /** Suspends the machine of a node, until it is {@linkplain #resume resumed}. */
    void suspend(DeployedNode node) {
        pause(node);
        addToTrace("suspend " + node);
        node.suspended = true;
        protocols.suspend(node.index);
    }

    void resume(DeployedNode node) {
        if (!node.isPaused()) {
            return;
        }
        addToTrace("resume " + node);
        checker.disturbed();
        checker.resumes(node);
        if (node.suspended) {
            protocols.shiftMonotonicClock(node.index, node.pausedAt - cluster.now());
        }
        node.suspended = false;
        node.pausedAt = -1;
        checker.returned(node);
        cluster.resume(node(node.index));
    }

    /** Puts nodes on a new side of a network partition. */
    void isolate(List<DeployedNode> group) {
        addToTrace("isolate " + group);
        checker.disturbed();
        sides++;
        group.forEach(node -> node.side = sides);
        checker.regrouped();
        partition();
    }

    private void partition() {
        NodeSelector[] groups = new NodeSelector[sides + 1];
        for (int i = 0; i <= sides; i++) {
            int side = i;
            groups[i] = any -> nodes.stream()
                    .filter(node -> node.side == side)
                    .map(node -> node.index)
                    .toList();
        }
        cluster.islands(groups);
    }

    void heal() {
        addToTrace("heal");
        checker.disturbed();
        if (sides > 0) {
            checker.healed();
        }
        sides = 0;
        nodes.forEach(node -> node.side = 0);
        cluster.heal();
        checker.regrouped();
    }

    /** From now on a node needs this long for each input. */
    void slow(DeployedNode node, int millis) {
        addToTrace("slow " + node + " " + millis);
        cluster.slow(node(node.index), Duration.ofMillis(millis));
    }

    /** All nodes become each other's contacts, and those of foreign clusters that run are made to join. */
    void merge() {
        List<DeployedNode> foreign = nodes(node -> node.cluster != 0);
        if (foreign.isEmpty()) {
            return;
        }
        addToTrace("merge " + foreign);
        checker.disturbed();
        List<DeployedNode> contacts = nodes(node -> node.cluster == 0 && node.serves());
        checker.healed();
        foreign.forEach(node -> node.cluster = 0);
        foreign.forEach(node -> node.wasReady = false);
        checker.regrouped();
        discover(List.of());
        for (DeployedNode node : foreign) {
            if (node.serves() && !contacts.isEmpty()) {
                cluster.join(node.index, contacts.get(0).index);
            }
        }
    }

    /** Sets all wall clocks forward, as if all machines had been suspended. */
    void jump(Duration time) {
        addToTrace("jump " + time);
        checker.jumps(time.toMillis());
        nodes.forEach(node -> checker.clockSteps(node, time.toMillis()));
        protocols.skip(time);
    }

    /** Lets a long time pass without simulating it. For the nodes that run it is no pause. */
    void elapse(Duration time) {
        addToTrace("elapse " + time);
        checker.jumps(time.toMillis());
        protocols.skip(time);
        for (DeployedNode node : nodes) {
            if (node.serves()) {
                protocols.machine(node.index).clock().skip(time.toMillis());
            } else if (node.isPaused() && !node.suspended) {
                protocols.shiftMonotonicClock(node.index, time.toMillis());
            }
        }
    }

    /** Sets the clock of a node ahead, or behind if negative. It may believe it unless a neighbour contradicts it. */
    void setClock(DeployedNode node, Duration ahead) {
        boolean contradicted =
                node.serves() && Math.abs(ahead.toMillis()) > SimSettings.MAX_CLOCK_DIFFERENCE && hasNeighbour(node);
        addToTrace("clock of " + node + " " + ahead + (contradicted ? "" : ", believed"));
        checker.disturbed();
        node.clockAhead = ahead.toMillis();
        if (!contradicted) {
            node.believedAhead = node.clockAhead;
            checker.clockSteps(node, node.clockAhead);
            checker.believed(node.believedAhead);
        }
        protocols.clock(node.index, ahead);
    }

    private boolean hasNeighbour(DeployedNode node) {
        return nodes.stream()
                .anyMatch(peer -> node.reaches(peer)
                        && cluster.hasActive(node.index, peer.index)
                        && cluster.hasActive(peer.index, node.index));
    }

    void correctClock(DeployedNode node) {
        addToTrace("correct clock of " + node);
        checker.disturbed();
        checker.believed(node.believedAhead);
        node.clockAhead = 0;
        protocols.clock(node.index, Duration.ZERO);
        checker.healed();
        checker.regrouped();
    }

    /** Gives a node the time to notice the correction of its clock.  */
    void awaitCorrection(DeployedNode node) {
        advance(CORRECTION_MILLIS);
        checker.believed(node.believedAhead);
        node.stampsAhead = node.believedAhead > SimSettings.MAX_CLOCK_DIFFERENCE;
        node.believedAhead = 0;
        if (!node.stampsAhead || !node.isUp()) {
            restoreOrder(node);
        }
        advance(1);
    }

    /** Later changes must win over all that a node has made by a wrong clock. */
    private void restoreOrder(DeployedNode node) {
        node.stampsAhead = false;
        record.changes().forEach(change -> change.madeUntil = Math.min(change.madeUntil, wall()));
    }

    /** The true time of day. */
    long wall() {
        return protocols.trueMillis();
    }

    /** Lets virtual time pass, and judges each node at the moment at which it is first synchronized. */
    void advance(long millis) {
        long end = cluster.now() + millis;
        while (cluster.now() < end) {
            boolean starting = false;
            for (DeployedNode node : nodes) {
                if (node.stampsAhead
                        && node.serves()
                        && hasNeighbour(node)
                        && node.application().isSynchronized()) {
                    restoreOrder(node);
                }
                starting |= !node.ready && node.serves() && cluster.isUp(node.index) && !becomesReady(node);
            }
            cluster.settle(Duration.ofMillis(Math.min(end - cluster.now(), starting ? POLL_MILLIS : millis)));
        }
    }

    private boolean becomesReady(DeployedNode node) {
        node.ready = node.application().isSynchronized();
        if (node.ready) {
            addToTrace("ready " + node);
            checker.ready(node);
        }
        return node.ready;
    }

    /** Lets time pass until a condition holds; false if it does not within five minutes. */
    boolean await(BooleanSupplier condition) {
        long end = cluster.now() + TIMEOUT_MILLIS;
        while (!condition.getAsBoolean() && cluster.now() < end) {
            advance(POLL_MILLIS);
        }
        return condition.getAsBoolean();
    }

    /** Mends the network, starts every node that has a disk, waits until all is quiet, and returns what is wrong. */
    List<Violation> finish() {
        mend();
        verify();
        return violations();
    }

    /** Ends all faults. */
    void mend() {
        heal();
        nodes.forEach(this::resume);
        nodes.forEach(node -> cluster.slow(node(node.index), Duration.ZERO));
        merge();
        start(nodes(node -> !node.isUp()));
    }

    /** Waits until all nodes, which must run and reach each other, are right and quiet; records it if not. */
    void verify() {
        long begun = wall();
        List<Violation> last = new ArrayList<>();
        do {
            last.clear();
            advance(SWEEP_MILLIS / 2);
            last.addAll(costs.checkRest(() -> advance(SWEEP_MILLIS / 2)));
            last.addAll(checker.verdict(begun));
            nodes.forEach(node -> last.addAll(costs.checkHeap(node, begun)));
        } while (!last.isEmpty() && wall() - begun < TIMEOUT_MILLIS);
        violations().addAll(last);
    }

    /** How much has happened, and how often an exemption was needed. */
    DeploymentCounts counts() {
        return checker.counts();
    }

    @Override
    public void setAside(int index, List<ReplicaEntry> entries) {
        DeployedNode node = nodes(any -> any.index == index).get(0);
        addToTrace(node + " sets " + entries.size() + " aside");
        checker.setAside(node, entries);
    }

    @Override
    public void sync(int index, SyncNotice notice) {
        if (notice instanceof SyncNotice.DroppedEarly) {
            addToTrace("n" + index + " " + notice);
            checker.earlyDropReported();
        }
    }

    @Override
    public void handedOver(int index, HandOverResult result) {
        addToTrace("n" + index + " " + result);
        nodes(node -> node.index == index)
                .forEach(node -> node.handedOver = result.outcome() == HandOverResult.Outcome.TAKEN);
    }

    @Override
    public void notified(int index, StateNotice notice) {
        for (DeployedNode node : nodes) {
            if (node.index == index && node.isUp()) {
                node.application().notified(notice);
            }
        }
    }

    @Override
    public void answered(int index, StateCommand command, CommandResult answer) {
        for (DeployedNode node : nodes) {
            if (node.index == index && node.isUp()) {
                node.application().answered(command, answer);
            }
        }
    }
}
