package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.client.lock.LockReply.TimedRecord;
import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.internal.client.lock.LockTable.CachedRecord;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The client side of locks: those that this node requests and holds. Retries until a leader decides. On the loop. */
final class LockRequests {

    /** How long a holder waits for the leader before it writes the release itself. */
    private static final long RELEASE_MILLIS = 2_000;

    /** How long this node tries to cancel a request that may have been granted. */
    private static final long CANCEL_MILLIS = 600_000;

    /** How long a withdrawn request waits for its reply: longer than a failover, and shorter than a stop may take. */
    private static final long WITHDRAWN_MILLIS = 10_000;

    /** So shortly before the end, the holder does not write: the leader may have granted the lock again. */
    private static final long MARGIN_MILLIS = 1_000;

    private final LockContext context;
    private final LockElections elections;
    private final LockTable table;
    private final TickHistory ticks;
    private final Map<Lease, PendingLockRequest> calls = new LinkedHashMap<>();
    private final Set<Lease> held = new LinkedHashSet<>();

    /** The leases that have a call or are held, by name. */
    private final Map<String, Set<Lease>> inUse = new HashMap<>();

    LockRequests(LockContext context, LockElections elections, LockTable table) {
        this.context = context;
        this.elections = elections;
        this.table = table;
        this.ticks = new TickHistory(context.wallMillis());
    }

    /** @param task null unless a scheduler asks */
    void acquire(Lease lease, long atMostMillis, long atLeastMillis, @Nullable String task) {
        String name = lease.name();
        if (context.hasLeft() || lease.withdrawn) {
            lease.refuse();
        } else if (calls.size() >= Locks.MAX_CALLS) {
            fail(lease, Locks.MAX_CALLS + " other requests for locks wait on this node");
        } else if (!elections.use(name, this::isInUse)) {
            fail(lease, LockElections.MAX_NAMES + " other locks are held on this node");
        } else {
            SchedulerTick tick = task == null ? null : ticks.onRequest(name, task, context.wallMillis());
            begin(new PendingLockRequest(
                    Kind.ACQUIRE, lease, atMostMillis, atLeastMillis, tick, requestDeadline(), result -> {
                        if (tick != null) {
                            ticks.onResponse(name, tick, result == Result.DONE, context.wallMillis());
                        }
                        lease.decision().complete(result);
                    }));
        }
    }

    private long requestDeadline() {
        return context.now() + Locks.DECISION_TIMEOUT.toMillis();
    }

    private static void fail(Lease lease, String why) {
        lease.decision().completeExceptionally(new IllegalStateException(why));
        lease.end().complete(null);
    }

    void extend(Lease lease, long atMostMillis, long atLeastMillis, Consumer<Result> result) {
        if (remaining(lease) == 0) {
            result.accept(Result.REFUSED);
        } else {
            begin(new PendingLockRequest(
                    Kind.EXTEND, lease, atMostMillis, atLeastMillis, null, requestDeadline(), result));
        }
    }

    void release(Lease lease, Consumer<Result> result) {
        begin(new PendingLockRequest(Kind.RELEASE, lease, 0, 0, null, context.now() + RELEASE_MILLIS, result));
    }

    /**
     * Ends the grant that holds a lock now, whichever node has it.
     *
     * @param leases makes the lease of a grant with a token
     */
    void free(String name, LongFunction<Lease> leases, Consumer<Result> result) {
        table.shared(name, context.scope()).stream()
                .filter(CachedRecord::isHeld)
                .findFirst()
                .map(known -> leases.apply(known.record().token()))
                .ifPresentOrElse(
                        lease -> {
                            elections.use(name, this::isInUse);
                            begin(new PendingLockRequest(Kind.FREE, lease, 0, 0, null, requestDeadline(), result));
                        },
                        () -> result.accept(Result.REFUSED));
    }

    void cancel(Lease lease) {
        Lease.LeaseDeadlines deadlines = lease.deadlines;
        PendingLockRequest call = calls.get(lease);
        if (deadlines != null) {
            lease.deadlines = new Lease.LeaseDeadlines(deadlines.atMostUntil(), context.now());
            release(lease, done -> {});
        } else if (call != null && call.kind == Kind.ACQUIRE) {
            finish(call, Result.REFUSED);
        }
    }

    void withdraw(Lease lease) {
        lease.withdrawn = true;
        PendingLockRequest call = calls.get(lease);
        if (call != null && call.kind == Kind.ACQUIRE) {
            call.deadline = Math.min(call.deadline, context.now() + WITHDRAWN_MILLIS);
        }
    }

    private long remaining(Lease lease) {
        Lease.LeaseDeadlines deadlines = lease.deadlines;
        return deadlines == null ? 0 : Math.max(0, deadlines.atMostUntil() - context.now());
    }

    private long minRemaining(Lease lease) {
        Lease.LeaseDeadlines deadlines = lease.deadlines;
        return deadlines == null
                ? 0
                : Math.max(0, Math.min(deadlines.atLeastUntil(), deadlines.atMostUntil()) - context.now());
    }

    private void begin(PendingLockRequest call) {
        calls.put(call.lease, call);
        index(call.lease);
        advance(call);
    }

    /** Retries the requests that have no response. */
    void advance() {
        List.copyOf(calls.values()).forEach(this::advance);
    }

    private void advance(PendingLockRequest call) {
        NodeId leader = elections.leader(call.lease.name());
        if (call.target != null && !call.target.equals(leader)) {
            call.markInDoubt();
        }
        if (context.now() >= call.deadline) {
            finish(call, Result.UNDECIDED);
        } else if (call.target != null) {
            return;
        } else if (call.kind == Kind.ACQUIRE && isGivenUp(call)) {
            finish(call, Result.REFUSED);
        } else if (leader != null) {
            send(call, leader);
        } else if (context.hasLeft()) {
            finish(call, Result.UNDECIDED);
        }
    }

    private boolean isGivenUp(PendingLockRequest acquire) {
        return (acquire.lease.withdrawn && !acquire.inDoubt)
                || context.hasLeft()
                || elections.yields(acquire.lease.name());
    }

    private void send(PendingLockRequest call, NodeId leader) {
        Lease lease = call.lease;
        long millis = call.kind == Kind.RELEASE ? minRemaining(lease) : call.atMostMillis;
        int attempt = ++call.attempt;
        call.target = leader;
        LockRequest request =
                new LockRequest(call.kind, lease.name(), context.scope(), lease.token(), millis, call.tick);
        context.send(leader, request, reply -> {
            if (call.attempt == attempt) {
                call.target = null;
                table.merge(leader, reply.records());
                onReply(call, reply);
            }
        });
    }

    private void onReply(PendingLockRequest call, LockReply reply) {
        Outcome outcome = reply.outcome();
        if (outcome == Outcome.DONE) {
            call.inDoubt = false;
            if (call.kind == Kind.ACQUIRE || call.kind == Kind.EXTEND) {
                hold(call, granted(reply));
            }
            finish(call, Result.DONE);
        } else if (outcome == Outcome.REFUSED && call.lease.isExclusive() && remaining(call.lease) > 0) {
            // The record may be of a grant that got no lease, as across a partition. Only the lease says who holds it.
            if (call.kind == Kind.EXTEND) {
                hold(call, call.atMostMillis);
            }
            finish(call, Result.DONE);
        } else if (outcome == Outcome.REFUSED && call.kind == Kind.RELEASE) {
            // It is no loss if the lock had ended, or if an earlier attempt has released it.
            boolean lost = !call.inDoubt && remaining(call.lease) > MARGIN_MILLIS;
            finish(call, lost ? Result.REFUSED : Result.DONE);
        } else if (outcome == Outcome.REFUSED) {
            finish(call, Result.REFUSED);
        } else if (outcome == Outcome.FOREIGN) {
            boolean hadEnded = call.kind == Kind.RELEASE && remaining(call.lease) == 0;
            finish(call, hadEnded ? Result.DONE : Result.REFUSED);
        } else if (outcome == Outcome.FAILED) {
            call.inDoubt = true;
            call.lease.decision().completeExceptionally(new IllegalStateException(reply.detail()));
            finish(call, Result.UNDECIDED);
        } else if (outcome == Outcome.UNKNOWN || outcome == Outcome.RETRY) {
            call.inDoubt |= outcome == Outcome.UNKNOWN;
        } else {
            throw new UnhandledCaseException(outcome);
        }
    }

    private static long granted(LockReply reply) {
        return reply.records().stream().mapToLong(TimedRecord::remaining).max().orElse(0);
    }

    private void hold(PendingLockRequest call, long millis) {
        long atMostUntil = context.now() + millis;
        call.lease.deadlines =
                new Lease.LeaseDeadlines(atMostUntil, atMostUntil - call.atMostMillis + call.atLeastMillis);
        held.add(call.lease);
    }

    private void finish(PendingLockRequest call, Result result) {
        Lease lease = call.lease;
        call.markInDoubt();
        calls.remove(lease);
        if (call.kind == Kind.RELEASE) {
            held.remove(lease);
            index(lease);
            releaseLocally(
                    lease, result, call.result.andThen(done -> lease.end().complete(null)));
            return;
        }
        index(lease);
        call.result.accept(result);
        if (call.kind == Kind.ACQUIRE && result != Result.DONE) {
            if (call.inDoubt) {
                begin(new PendingLockRequest(
                        Kind.RELEASE, lease, 0, 0, null, context.now() + CANCEL_MILLIS, done -> {}));
            }
            lease.end().complete(null);
        }
    }

    /**
     * Writes a release that no leader has confirmed. That is safe while the lock is held, because no leader changes the
     * record then. The next leader gets it when it takes over, or by replication.
     */
    private void releaseLocally(Lease lease, Result result, Consumer<Result> then) {
        CachedRecord known = table.get(lease.name(), context.scope());
        if (known == null
                || !known.record().isGrantedTo(context.self(), lease.token())
                || known.record().released()
                || known.remaining() <= MARGIN_MILLIS) {
            then.accept(result == Result.UNDECIDED ? Result.DONE : result);
            return;
        }
        long millis = minRemaining(lease);
        LockRecord record = known.record().next(0, context.wallMillis(), millis, true);
        table.onWritten(record, millis);
        context.write(record, answer -> {
            boolean written = answer.outcome() == CommandResult.Outcome.DONE;
            then.accept(result == Result.UNDECIDED && written ? Result.DONE : result);
        });
    }

    /**
     * A node takes over. What a former leader still replies is ignored, because the new one may not learn of it.
     *
     * @return the records of that name; a lock that waits for its extension counts as extended
     */
    List<TimedRecord> onTakeOver(NodeId leader, LockRequest request) {
        List<PendingLockRequest> waiting = inUse.getOrDefault(request.name(), Set.of()).stream()
                .flatMap(lease -> Stream.ofNullable(calls.get(lease)))
                .toList();
        waiting.stream().filter(call -> !leader.equals(call.target)).forEach(PendingLockRequest::markInDoubt);
        return table.timed(request.name(), request.scope()).stream()
                .map(timed -> waiting.stream()
                        .filter(call -> call.kind == Kind.EXTEND
                                && timed.record().isGrantedTo(context.self(), call.lease.token()))
                        .map(call -> new TimedRecord(timed.record(), Math.max(timed.remaining(), call.atMostMillis)))
                        .findFirst()
                        .orElse(timed))
                .toList();
    }

    /** Ends the leases whose time is over. */
    void maintain() {
        for (Lease lease : List.copyOf(held)) {
            if (remaining(lease) == 0 && !calls.containsKey(lease)) {
                held.remove(lease);
                index(lease);
                lease.end().complete(null);
            }
        }
    }

    /** Brings {@link #inUse} up to date, after a lease has entered or left {@link #calls} or {@link #held}. */
    private void index(Lease lease) {
        Set<Lease> leases = inUse.computeIfAbsent(lease.name(), name -> new LinkedHashSet<>());
        if (calls.containsKey(lease) || held.contains(lease)) {
            leases.add(lease);
        } else {
            leases.remove(lease);
        }
        if (leases.isEmpty()) {
            inUse.remove(lease.name());
        }
    }

    /** Whether this node holds or asks for the lock of a name. */
    boolean isInUse(String name) {
        return inUse.containsKey(name);
    }

    boolean isWaiting() {
        return !calls.isEmpty();
    }
}
