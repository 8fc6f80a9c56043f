package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Acquire;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Grant;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.LockEntry;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Report;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.lock.LockNotAcquiredException.Reason;
import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Locks by key: the requests of this node, and the {@link SeatLocks} of the seats that it owns. The requests are the
 * only record that counts, because a new owner rebuilds its table from them. A lock that may be lost stays on record
 * until it is released, so that the owner does not grant it to another node without need.
 */
public final class KeyedLocks extends KeyedMachine {

    /** How long an owner may take to answer however short the wait, in milliseconds. */
    static final long ANSWER_MILLIS = 5_000;

    /** How long an owner may take to confirm the end of a wait, in milliseconds. */
    private static final long CONFIRM_MILLIS = 1_000;

    /** The requests of a seat must fit into one message. */
    private static final int MAX_SEAT_BYTES = 900 << 10;

    /** A request of this node, for operators. */
    public record Status(String key, long token, boolean lost, long ageMillis) {}

    private final List<Map<Long, LockTicket>> requests = Stream.<Map<Long, LockTicket>>generate(LinkedHashMap::new)
            .limit(SEATS)
            .toList();
    private final int[] bytes = new int[SEATS];
    private final NavigableSet<LockTicket> waiting = new TreeSet<>(
            Comparator.<LockTicket>comparingLong(ticket -> ticket.deadline).thenComparingLong(ticket -> ticket.id));
    private final Map<Integer, SeatLocks> tables = new TreeMap<>();

    /** The tables that have timers. */
    private final Set<SeatLocks> checking = new LinkedHashSet<>();

    private boolean mayServe = true;
    private volatile boolean isAlone = true;
    private volatile int open;
    private volatile int held;

    /** @param run random, and not 0 */
    public KeyedLocks(NodeId self, long run, KeyedPorts ports) {
        super(self, run, ports);
    }

    /** How many locks this node holds. Any thread. */
    public int held() {
        return held;
    }

    /** How many requests of this node wait. Any thread. */
    public int waiting() {
        return Math.max(0, open - held);
    }

    /** Whether no other node uses locks, so that none can take over during a pause. Any thread. */
    public boolean isAlone() {
        return isAlone;
    }

    /** The requests of this node, in any order. */
    public List<Status> status() {
        return all().map(ticket -> new Status(ticket.key, ticket.token(), ticket.isLost(), now - ticket.since))
                .toList();
    }

    private Stream<LockTicket> all() {
        return requests.stream().flatMap(ofSeat -> ofSeat.values().stream());
    }

    /** Asks for a lock. The request is granted or refused in the end, unless it is released before. */
    public void acquire(LockTicket ticket) {
        if (open >= DistributedLocks.MAX_LOCKS || bytes[ticket.seat] + ticket.size > MAX_SEAT_BYTES) {
            ticket.onRefused(
                    Reason.UNAVAILABLE,
                    "this node holds or awaits " + open
                            + " locks already. Close each lock, and take fewer in one transaction");
            return;
        }
        ticket.since = now;
        ticket.tries = ticket.waitMillis == 0;
        ticket.deadline = now + (ticket.tries ? ANSWER_MILLIS : ticket.waitMillis);
        add(ticket);
        ask(ticket);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
    private void add(LockTicket ticket) {
        ticket.id = nextId();
        requests.get(ticket.seat).put(ticket.id, ticket);
        bytes[ticket.seat] += ticket.size;
        waiting.add(ticket);
        open++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes them
    private boolean remove(LockTicket ticket) {
        boolean wasOpen = requests.get(ticket.seat).remove(ticket.id, ticket);
        if (wasOpen) {
            bytes[ticket.seat] -= ticket.size;
            held -= waiting.remove(ticket) ? 0 : 1;
            open--;
        }
        return wasOpen;
    }

    private void ask(LockTicket ticket) {
        Session session = session(ticket.seat);
        if (session != null && mayServe) {
            send(session.fence.holder(), new Acquire(ticket.seat, session.fence.term(), entry(ticket)));
        }
    }

    private LockEntry entry(LockTicket ticket) {
        return new LockEntry(ticket.id, ticket.key, ticket.token(), now - ticket.since, ticket.tries);
    }

    /** Gives a lock back, or ends the wait for it. Does nothing if the request has ended. */
    public void release(LockTicket ticket) {
        Session session = session(ticket.seat);
        if (remove(ticket) && session != null) {
            send(session.fence.holder(), new Signal(Kind.RELEASE, ticket.seat, session.fence.term(), ticket.id));
        }
    }

    /** A node that has left gets no confirmations of the scope's lease, so the pings of its peers stand for them. */
    @Override
    public void onHealth(boolean isBlocked, boolean isResponsive) {
        boolean isCutOff = peers.hasLeft() ? peers.isCutOff(now) : isBlocked;
        boolean may = !isCutOff && (isResponsive || peers.names().isEmpty());
        if (may == mayServe) {
            return;
        }
        mayServe = may;
        peers.setWorking(may);
        if (may) {
            all().filter(ticket -> ticket.token() == 0).forEach(this::ask);
            return;
        }
        resignAll();
        onDroppedByPeer();
        // Under a new ID, so that a grant that is on its way does not count.
        for (LockTicket ticket : List.copyOf(waiting)) {
            release(ticket);
            add(ticket);
        }
    }

    @Override
    boolean mayServe() {
        return mayServe;
    }

    @Override
    public void onLost(int seat, Fence fence, LossReason reason) {
        if (reason != LossReason.MOVED && !(reason == LossReason.STOPPED && peers.hasLeft())) {
            resign(seat, fence);
        }
    }

    @Override
    Report report(int seat, Fence owner, long floor) {
        List<LockEntry> locks = requests.get(seat).values().stream()
                .filter(ticket -> mayServe || ticket.token() != 0)
                .map(this::entry)
                .toList();
        return new Report(seat, owner.term(), floor, locks, List.of(), false);
    }

    /** The table to which a message of a client belongs; null if this node does not own its seat under its term. */
    private @Nullable SeatLocks table(KeyedMessage message) {
        Fence fence = ownFence(message.seat());
        return fence == null || fence.term() != message.term()
                ? null
                : tables.computeIfAbsent(
                        message.seat(), seat -> new SeatLocks(seat, fence.term(), ports::wallMillis, this::send));
    }

    @Override
    void onReport(NodeId from, Report report) {
        SeatLocks table = Objects.requireNonNull(table(report));
        table.onReport(from, report.locks(), now);
        checking.add(table);
    }

    @Override
    void onRecovered(int seat, long firstToken) {
        Objects.requireNonNull(tables.get(seat)).open(firstToken);
    }

    @Override
    void onResigned(int seat) {
        SeatLocks table = tables.remove(seat);
        if (table != null) {
            checking.remove(table);
            raiseFloor(seat, table.lastToken());
        }
    }

    @Override
    void onDropped(NodeId node, KeyedPeers.End end) {
        tables.values().forEach(table -> table.drop(node));
    }

    @Override
    void onDroppedByPeer() {
        all().filter(ticket -> ticket.token() != 0).forEach(LockTicket::lose);
    }

    @Override
    void handle(NodeId from, KeyedMessage message) {
        if (message instanceof Acquire || (message instanceof Signal signal && isForOwner(signal.kind()))) {
            SeatLocks table = table(message);
            if (table != null) {
                handleAsOwner(table, from, message);
            }
        } else if (isFromOwner(from, message)) {
            handleAsClient(from, message);
        }
    }

    private static boolean isForOwner(Kind kind) {
        return kind == Kind.RELEASE || kind == Kind.CHECKED;
    }

    private void handleAsOwner(SeatLocks table, NodeId from, KeyedMessage message) {
        if (message instanceof Acquire acquire) {
            table.acquire(from, acquire.lock(), now);
            checking.add(table);
        } else if (message instanceof Signal signal && signal.kind() == Kind.RELEASE) {
            table.release(from, signal.value());
        } else if (message instanceof Signal signal) {
            table.onChecked(signal.value());
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
    private void handleAsClient(NodeId from, KeyedMessage message) {
        if (message instanceof Grant grant) {
            raiseFloor(grant.seat(), grant.token());
            LockTicket ticket = requests.get(grant.seat()).get(grant.id());
            if (ticket != null && grant.token() != 0 && waiting.remove(ticket)) {
                held++;
                ticket.grant(grant.token());
            }
        } else if (message instanceof Signal signal && signal.kind() == Kind.CHECK) {
            send(from, new Signal(Kind.CHECKED, signal.seat(), signal.term(), signal.value()));
        } else if (message instanceof Signal signal) {
            LockTicket ticket = requests.get(signal.seat()).get(signal.value());
            if (ticket != null && signal.kind() == Kind.REVOKED && ticket.token() != 0) {
                ticket.lose();
                remove(ticket);
            } else if (ticket != null && signal.kind() == Kind.DENIED && ticket.token() == 0) {
                // A report that crossed this denial may have put the request on the owner's table again.
                release(ticket);
                ticket.onRefused(Reason.BUSY, "it is still held");
            }
        }
    }

    @Override
    long advance() {
        isAlone = peers.names().isEmpty();
        while (!waiting.isEmpty() && waiting.first().deadline <= now) {
            onDeadline(waiting.first());
        }
        long next = waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().deadline;
        for (Iterator<SeatLocks> all = checking.iterator(); all.hasNext(); ) {
            long due = all.next().advance(now);
            next = Math.min(next, due);
            if (due == Long.MAX_VALUE) {
                all.remove();
            }
        }
        return next;
    }

    /** The owner decides whether a wait has ended, so that a short one does not miss a free lock. */
    private void onDeadline(LockTicket ticket) {
        if (ticket.tries && (session(ticket.seat) != null || now - ticket.since >= FIRST_OWNER_MILLIS)) {
            release(ticket);
            ticket.onRefused(
                    Reason.UNAVAILABLE,
                    (mayServe
                                    ? describeOwner(ticket.seat)
                                    : "this node is cut off, has paused, or waits for its cluster or the lease of its scope")
                            + ". Try again later");
            return;
        }
        waiting.remove(ticket);
        ticket.deadline = Math.max(now + CONFIRM_MILLIS, ticket.since + ANSWER_MILLIS);
        waiting.add(ticket);
        ticket.tries = true;
        ask(ticket);
    }
}
