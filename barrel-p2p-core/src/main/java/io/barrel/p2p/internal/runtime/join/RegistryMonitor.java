package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Finding;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Row;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Update;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.RegistryState;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.protocol.handshake.RegistryCheck;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's row in a registry, and compares the other rows with the members and new peers. Its state is
 * confined to the loop. The {@code -announcement} thread makes the calls that block, and hands their results to the
 * loop.
 */
public final class RegistryMonitor implements RegistryCheck {

    private static final long TICK_MILLIS = 1_000;
    private static final long READ_MILLIS = 10_000;

    /** The period of reads and renewals while a listed node is no member, or the registry fails. */
    private static final long DOUBT_MILLIS = 4_000;

    /**
     * How long a handshake waits for a read of the registry: less than a dial may take. If the read takes longer, the
     * next handshake finds its result.
     */
    private static final long ADMISSION_MILLIS = 2_000;

    /**
     * How long after its start a node that is still not synchronized dials the older nodes that the registry lists and
     * its peers do not know.
     */
    private static final long PROBE_MILLIS = 10_000;

    /** The most nodes that are remembered because of a failed handshake. */
    private static final int MAX_NON_MEMBERS = 2_048;

    /** The most older nodes that are dialled in one tick, to learn whether they run. */
    private static final int MAX_PROBES = 128;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.AnnouncementUpkeep");

    private final NodeRegistry registry;
    private final Loop loop;
    private final Executor worker;
    private final Roster roster;
    private final BiConsumer<Contact, Consumer<Boolean>> dial;
    private final Consumer<NodeInput.RegistryRead> machine;
    private final Map<NodeId, RegistryEvidence> nonMembers = new LinkedHashMap<>();

    /** The callbacks that wait for the next read of the registry; each is told whether that read succeeded. */
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();

    private final long startedAt;
    private boolean reading;
    private boolean renewalDue;
    private JoinStatus status = JoinStatus.SEARCHING;
    private boolean accepted;
    private long readAt;
    private long prunedAt;
    private long redialledAt = Long.MIN_VALUE / 2;
    private long promptedAt = Long.MIN_VALUE / 2;

    /**
     * Creates a monitor, which does nothing before {@link #start}.
     *
     * @param worker the thread that announces and withdraws this node
     * @param dial tries to join through a contact, and reports whether the contact has answered
     * @param machine takes what the registry shows, after each review
     */
    public RegistryMonitor(
            NodeRegistry registry,
            Loop loop,
            Executor worker,
            Roster roster,
            BiConsumer<Contact, Consumer<Boolean>> dial,
            Consumer<NodeInput.RegistryRead> machine) {
        this.registry = registry;
        this.loop = loop;
        this.worker = worker;
        this.roster = roster;
        this.dial = dial;
        this.machine = machine;
        this.startedAt = loop.now();
        this.prunedAt = startedAt;
    }

    /**
     * Begins to read the registry regularly. Called once this node has written its row, or has waited too long for that
     * write.
     */
    public void start() {
        review();
        read();
        loop.schedule(this::tick, TICK_MILLIS);
    }

    private void tick() {
        loop.schedule(this::tick, TICK_MILLIS);
        nonMembers.values().forEach(evidence -> evidence.onTick(loop.now()));
        review();
        if (loop.now() - readAt >= (mustRenew() ? DOUBT_MILLIS : READ_MILLIS)) {
            read();
            nonMembers.values().stream()
                    .filter(RegistryEvidence::isWorthDialling)
                    .findFirst()
                    .ifPresent(this::dial);
        }
        if (loop.now() - redialledAt >= DOUBT_MILLIS) {
            redialledAt = loop.now();
            nonMembers.values().stream()
                    .filter(evidence -> evidence.wasUnverified(loop.now()))
                    .toList()
                    .forEach(this::dial);
        }
        if (accepted || loop.now() - startedAt >= PROBE_MILLIS) {
            predecessors()
                    .filter(RegistryEvidence::beginProbe)
                    .limit(MAX_PROBES)
                    .toList()
                    .forEach(this::dial);
        }
    }

    private void dial(RegistryEvidence evidence) {
        dial.accept(new Contact(evidence.peer().node(), evidence.peer().address()), answered -> evidence.onProbed());
    }

    /** The listed nodes that have started before this one, and that its cluster has never had as members. */
    private Stream<RegistryEvidence> predecessors() {
        return nonMembers.values().stream()
                .filter(evidence -> roster.member(evidence.peer().node()).isEmpty())
                .filter(evidence -> evidence.isOlderThan(registration(evidence).startedAt()));
    }

    private NodeRegistration registration(RegistryEvidence evidence) {
        return registry.registration(evidence.peer().node());
    }

    private boolean mustRenew() {
        return renewalDue || nonMembers.values().stream().anyMatch(RegistryEvidence::mayBeRunning);
    }

    /** Reports what the rows and the handshakes show now. */
    public void review() {
        registry.rows().values().stream()
                .filter(row -> !isMember(row.node()))
                .forEach(row -> evidence(row.node(), row.address()));
        nonMembers.values().removeIf(evidence -> isMember(evidence.peer().node()) || evidence.isEmpty(loop.now()));
        boolean unverified = unverified().findAny().isPresent();
        List<Finding> findings = nonMembers.values().stream()
                .flatMap(evidence -> evidence.finding().stream())
                .filter(finding -> unverified || finding.cause() != NodeRegistry.Cause.UNVERIFIED)
                .filter(finding -> status != JoinStatus.REFUSED || finding.cause() != NodeRegistry.Cause.UNREACHABLE)
                .toList();
        registry.report(findings);
        boolean defersWork = unverified || predecessors().anyMatch(RegistryEvidence::isUnprobed);
        boolean unreachable = nonMembers.values().stream().anyMatch(RegistryEvidence::isUnreachable);
        machine.accept(new NodeInput.RegistryRead(state(), expectsRenewals(), defersWork, unreachable));
    }

    private RegistryState state() {
        NodeRegistration ours = unverified().findAny().map(this::registration).orElse(null);
        boolean listed = nonMembers.values().stream().anyMatch(RegistryEvidence::mayBeRunning);
        if (isExcluded()) {
            return RegistryState.EXCLUDED;
        } else if (ours != null) {
            // A node without a store cannot serve from the tables: the members have the only copy of the data.
            return ours.written() && ours.storeId() != 0
                    ? RegistryState.MEMBER_WITHOUT_DATABASE
                    : RegistryState.DATABASE_UNAVAILABLE;
        }
        return listed ? RegistryState.LISTED_NODE : RegistryState.NONE;
    }

    private RegistryEvidence evidence(NodeId node, PeerAddress address) {
        Row row = registry.rows().get(node);
        return nonMembers.computeIfAbsent(
                node, name -> new RegistryEvidence(new Peer(node, row == null ? address : row.address()), row));
    }

    private boolean isMember(NodeId node) {
        return roster.member(node)
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .isPresent();
    }

    private void read() {
        if (reading) {
            return;
        }
        reading = true;
        readAt = loop.now();
        Update update = nextUpdate();
        List<Consumer<Boolean>> callers = List.copyOf(waiting);
        waiting.clear();
        Tasks.executeOrDrop(worker, () -> refresh(update, callers));
    }

    private Update nextUpdate() {
        boolean renews = mustRenew();
        renewalDue = false;
        if (status == JoinStatus.REFUSED) {
            return Update.SUSPEND;
        }
        if (readAt - prunedAt >= NodeRegistry.RENEWAL.toMillis() - READ_MILLIS) {
            prunedAt = readAt;
            return Update.RENEW_AND_PRUNE;
        }
        return renews ? Update.RENEW : Update.NONE;
    }

    /** Updates and reads the registry, on the worker. The registry reports its failures itself. */
    private void refresh(Update update, List<Consumer<Boolean>> callers) {
        try {
            boolean current = registry.refresh(update);
            Tasks.executeOrDrop(loop, () -> onRead(true, current, callers));
        } catch (IOException e) {
            log.atDebug().setCause(e).log("Cannot use {}", registry.location());
            Tasks.executeOrDrop(loop, () -> onRead(false, false, callers));
        }
    }

    private void onRead(boolean done, boolean current, List<Consumer<Boolean>> callers) {
        reading = false;
        renewalDue |= !done;
        if (done) {
            nonMembers.forEach(
                    (node, evidence) -> evidence.onRead(registry.rows().get(node), loop.now()));
        } else {
            nonMembers.values().forEach(evidence -> evidence.onReadFailed(loop.now()));
        }
        callers.forEach(caller -> caller.accept(current));
        review();
        if (!waiting.isEmpty()) {
            read();
        }
    }

    /**
     * Renews this node's row and reads the registry. Calls back once, with whether that read showed the renewal in
     * time.
     */
    private void afterRead(Consumer<Boolean> callback) {
        AtomicBoolean called = new AtomicBoolean();
        Consumer<Boolean> once = done -> {
            if (!called.getAndSet(true)) {
                callback.accept(done);
            }
        };
        renewalDue = true;
        waiting.add(once);
        loop.schedule(
                () -> {
                    waiting.remove(once);
                    once.accept(false);
                },
                ADMISSION_MILLIS);
        read();
    }

    @Override
    public void admit(AuthenticatedPeer peer, Consumer<@Nullable AuthFailure> callback) {
        NodeId node = peer.node();
        NodeRegistration ours = peer.localSession().registration();
        NodeRegistration theirs = peer.session().registration();
        boolean wasMember = roster.member(node)
                .filter(member -> member.incarnation() == peer.session().incarnation())
                .isPresent();
        boolean wasCopy = nonMembers.containsKey(node) && nonMembers.get(node).isCopy();
        if (ours == null
                || theirs == null
                || wasMember
                || isListed(node, theirs)
                || !(ours.mustShareTableWith(theirs) || (wasCopy && !ours.moved() && !theirs.moved()))) {
            callback.accept(null);
            return;
        }
        afterRead(done -> {
            if (isListed(node, theirs)) {
                callback.accept(null);
            } else if (!done || !theirs.written()) {
                callback.accept(AuthFailure.DATABASE_UNAVAILABLE);
            } else {
                if (ours.startedAt() > theirs.startedAt()) {
                    onRefusal(node, peer.session().address(), AuthFailure.DATABASE_MISMATCH);
                }
                callback.accept(AuthFailure.DATABASE_MISMATCH);
            }
        });
    }

    /**
     * Whether the registry lists this very process of a node. A copy of a database may list the nodes of the original,
     * but the original never lists a process that runs on the copy.
     */
    private boolean isListed(NodeId node, NodeRegistration registration) {
        Row row = registry.rows().get(node);
        return row != null && row.startedAt() == registration.startedAt();
    }

    @Override
    public void onHandshakeCompleted(HandshakeReport report) {
        NodeId node = report.node();
        AuthFailure failure = report.failure();
        if (node == null || report.isMisdirected()) {
            return;
        }
        if (failure == null) {
            nonMembers.remove(node);
        } else if (failure == AuthFailure.DATABASE_MISMATCH) {
            if (report.byPeer()) {
                // Another process of this node may have replaced or deleted its row.
                renewalDue = true;
                onRefusal(node, report.address(), failure);
            }
        } else if (failure == AuthFailure.DATABASE_UNAVAILABLE && !report.incoming()) {
            // The peer is remembered even without a row, which may have expired by now. This is done only if this node
            // can use the table: one that cannot read it lacks the rows of newcomers too.
            if (report.byPeer() && registry.registration(node).written() && nonMembers.size() < MAX_NON_MEMBERS) {
                evidence(node, report.address()).onUnverified(loop.now());
            }
        } else if (report.incoming()) {
            // Renew at once: the refused peer watches this node's row, to learn whether its own table is a copy.
            renewalDue = true;
            if (loop.now() - promptedAt >= READ_MILLIS) {
                promptedAt = loop.now();
                afterRead(done -> onRefusedIncoming(node, failure));
            } else {
                onRefusedIncoming(node, failure);
            }
        }
    }

    /**
     * Notes a refused incoming handshake. The peer has not proved its name, so this can lead to a reported problem, but
     * never keeps this node out.
     */
    private void onRefusedIncoming(NodeId node, AuthFailure failure) {
        review();
        RegistryEvidence evidence = nonMembers.get(node);
        if (evidence != null && failure == AuthFailure.COOKIE_MISMATCH) {
            if (isYounger(node)) {
                evidence.onRegistered();
            }
            evidence.onRefusal(failure, loop.now());
        }
    }

    private boolean isYounger(NodeId node) {
        NodeRegistration ours = registry.registration(node);
        return ours.peerStartedAt() > ours.startedAt();
    }

    private void onRefusal(NodeId node, PeerAddress address, AuthFailure reason) {
        if (nonMembers.size() < MAX_NON_MEMBERS) {
            evidence(node, address).onRefusal(reason, loop.now());
        }
    }

    /**
     * Notes a failed dial. Returns whether the dial met a node of another environment, for which this node must not
     * wait.
     */
    public boolean onDialFailed(DialRequest request, DialFailure failure) {
        NodeId node = failure.node();
        AuthFailure reason = failure.authentication();
        review();
        Optional.ofNullable(request.expected()).map(nonMembers::get).ifPresent(RegistryEvidence::onProbed);
        RegistryEvidence evidence = node == null ? null : nonMembers.get(node);
        if (evidence != null && reason == AuthFailure.DATABASE_UNAVAILABLE) {
            evidence.onUnverified(loop.now());
        }
        if (node == null || reason == null || evidence == null || !failure.responded() || !failure.isRefusal()) {
            return reason == AuthFailure.DATABASE_MISMATCH;
        }
        evidence.onRefusal(reason, loop.now());
        if (evidence.isCopy() || reason != AuthFailure.COOKIE_MISMATCH) {
            return evidence.isCopy();
        }
        boolean first = registry.hasOwnCookie() || (isYounger(node) && !isExcluded());
        if (!first && !accepted && nonMembers.size() < MAX_NON_MEMBERS) {
            evidence.onPrecedes();
        }
        return first;
    }

    /** Whether the registry is that of a cluster with another cookie, one of whose nodes has lately answered. */
    private boolean isExcluded() {
        return !accepted && nonMembers.values().stream().anyMatch(RegistryEvidence::excludes);
    }

    /** The nodes that would admit this one if both could use their table. An accepted node ignores younger ones. */
    private Stream<RegistryEvidence> unverified() {
        return (accepted ? predecessors() : nonMembers.values().stream()).filter(RegistryEvidence::isUnverified);
    }

    /**
     * Whether expired rows may belong to running nodes that are about to renew them, because an outage of the database
     * has just ended.
     */
    private boolean expectsRenewals() {
        return loop.now() - startedAt < 2 * DOUBT_MILLIS
                && registry.rows().values().stream().anyMatch(Row::isExpired);
    }

    /**
     * Follows the join status. If this node is refused, its row is withdrawn, once the cluster has had a moment to see
     * that row.
     */
    public void onJoinStatus(JoinStatus next) {
        if (status == JoinStatus.REFUSED || next == JoinStatus.REFUSED || next == JoinStatus.ACCEPTED) {
            loop.schedule(this::read, next == JoinStatus.REFUSED ? TICK_MILLIS : 0);
        }
        status = next;
        accepted |= next == JoinStatus.ACCEPTED;
        registry.setStatus(next);
    }
}
