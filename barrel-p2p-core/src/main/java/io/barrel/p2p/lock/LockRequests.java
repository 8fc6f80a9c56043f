package io.barrel.p2p.lock;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.lock.Lease.Result;
import io.barrel.p2p.lock.LockReply.Outcome;
import io.barrel.p2p.lock.LockReply.Timed;
import io.barrel.p2p.lock.LockRequest.Kind;
import io.barrel.p2p.lock.LockTable.Known;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The client side of locks: those that this node requests and holds. Retries until a leader decides. On the loop. */
final class LockRequests {

    /** How long a holder waits for the leader before it writes the release itself. */
    private static final long RELEASE_MILLIS = 2_000;

    /** How long this node tries to cancel a request that may have been granted. */
    private static final long TAKE_BACK_MILLIS = 600_000;

    /** So shortly before the end, the holder does not write: the leader may have granted the lock again. */
    private static final long MARGIN_MILLIS = 1_000;

    private final LockContext context;
    private final Candidacies candidacies;
    private final LockTable table;
    private final Ticks ticks = new Ticks();
    private final Map<Lease, Call> calls = new LinkedHashMap<>();
    private final Set<Lease> held = new LinkedHashSet<>();

    LockRequests(LockContext context, Candidacies candidacies, LockTable table) {
        this.context = context;
        this.candidacies = candidacies;
        this.table = table;
    }

    /** @param task null unless a scheduler asks */
    void acquire(Lease lease, long atMostMillis, long atLeastMillis, @Nullable String task) {
        String name = lease.name();
        Set<String> inUse = candidacies.has(name) ? Set.of() : names();
        if (context.hasLeft()) {
            end(lease, Result.REFUSED);
        } else if (calls.size() >= Locks.MAX_CALLS) {
            fail(lease, Locks.MAX_CALLS + " other requests for locks wait on this node");
        } else if (!candidacies.use(name, inUse::contains)) {
            fail(lease, Candidacies.MAX_NAMES + " other locks are taken on this node");
        } else {
            Tick tick = task == null ? null : ticks.asked(name, task, context.wallMillis());
            begin(new Call(Kind.ACQUIRE, lease, atMostMillis, atLeastMillis, tick, patience(), result -> {
                if (tick != null) {
                    ticks.answered(name, tick, result == Result.DONE, context.wallMillis());
                }
                lease.granted().complete(result);
            }));
        }
    }

    private long patience() {
        return context.now() + Locks.PATIENCE.toMillis();
    }

    private static void end(Lease lease, Result result) {
        lease.granted().complete(result);
        lease.end().complete(null);
    }

    private static void fail(Lease lease, String why) {
        lease.granted().completeExceptionally(new IllegalStateException(why));
        lease.end().complete(null);
    }

    void extend(Lease lease, long atMostMillis, long atLeastMillis, Consumer<Result> result) {
        if (remaining(lease) == 0) {
            result.accept(Result.REFUSED);
        } else {
            begin(new Call(Kind.EXTEND, lease, atMostMillis, atLeastMillis, null, patience(), result));
        }
    }

    void release(Lease lease, Consumer<Result> result) {
        begin(new Call(Kind.RELEASE, lease, 0, 0, null, context.now() + RELEASE_MILLIS, result));
    }

    /**
     * Ends the grant that holds a lock now, whichever node has it.
     *
     * @param leases makes the lease of a grant with a token
     */
    void free(String name, LongFunction<Lease> leases, Consumer<Result> result) {
        table.shared(name, context.scope()).stream()
                .filter(Known::isHeld)
                .findFirst()
                .map(known -> leases.apply(known.record().token()))
                .ifPresentOrElse(
                        lease -> {
                            candidacies.use(name, names()::contains);
                            begin(new Call(Kind.FREE, lease, 0, 0, null, patience(), result));
                        },
                        () -> result.accept(Result.REFUSED));
    }

    void takeBack(Lease lease) {
        Lease.Term term = lease.term;
        Call call = calls.get(lease);
        if (term != null) {
            lease.term = new Lease.Term(term.atMostUntil(), context.now());
            release(lease, done -> {});
        } else if (call != null && call.kind == Kind.ACQUIRE) {
            finish(call, Result.REFUSED);
        }
    }

    void withdraw(Lease lease) {
        Call call = calls.get(lease);
        if (call != null && call.kind == Kind.ACQUIRE) {
            call.withdrawn = true;
        }
    }

    private long remaining(Lease lease) {
        Lease.Term term = lease.term;
        return term == null ? 0 : Math.max(0, term.atMostUntil() - context.now());
    }

    private long leastRemaining(Lease lease) {
        Lease.Term term = lease.term;
        return term == null ? 0 : Math.max(0, Math.min(term.atLeastUntil(), term.atMostUntil()) - context.now());
    }

    private void begin(Call call) {
        calls.put(call.lease, call);
        proceed(call);
    }

    /** Retries the requests that have no response. */
    void proceed() {
        List.copyOf(calls.values()).forEach(this::proceed);
    }

    private void proceed(Call call) {
        NodeId leader = candidacies.leader(call.lease.name());
        if (call.asked != null && !call.asked.equals(leader)) {
            call.doubt();
        }
        if (context.now() >= call.giveUpAt) {
            finish(call, Result.UNDECIDED);
        } else if (call.asked != null) {
            return;
        } else if (call.kind == Kind.ACQUIRE && ((call.withdrawn && !call.inDoubt) || context.hasLeft())) {
            finish(call, Result.REFUSED);
        } else if (leader != null) {
            ask(call, leader);
        } else if (context.hasLeft()) {
            finish(call, Result.UNDECIDED);
        }
    }

    private void ask(Call call, NodeId leader) {
        Lease lease = call.lease;
        long millis = call.kind == Kind.RELEASE ? leastRemaining(lease) : call.atMostMillis;
        int attempt = ++call.attempt;
        call.asked = leader;
        LockRequest request =
                new LockRequest(call.kind, lease.name(), context.scope(), lease.token(), millis, call.tick);
        context.send(leader, request, reply -> {
            if (call.attempt == attempt) {
                call.asked = null;
                table.learn(leader, reply.records());
                replied(call, reply);
            }
        });
    }

    private void replied(Call call, LockReply reply) {
        Outcome outcome = reply.outcome();
        if (outcome == Outcome.DONE) {
            call.inDoubt = false;
            if (call.kind == Kind.ACQUIRE || call.kind == Kind.EXTEND) {
                hold(call, reply);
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
            call.lease.granted().completeExceptionally(new IllegalStateException(reply.detail()));
            finish(call, Result.UNDECIDED);
        } else if (outcome == Outcome.UNKNOWN || outcome == Outcome.RETRY) {
            call.inDoubt |= outcome == Outcome.UNKNOWN;
        } else {
            throw new UnhandledCaseException(outcome);
        }
    }

    private void hold(Call call, LockReply reply) {
        long remaining =
                reply.records().stream().mapToLong(Timed::remaining).max().orElse(0);
        long atMostUntil = context.now() + remaining;
        call.lease.term = new Lease.Term(atMostUntil, atMostUntil - call.atMostMillis + call.atLeastMillis);
        held.add(call.lease);
    }

    private void finish(Call call, Result result) {
        Lease lease = call.lease;
        call.doubt();
        calls.remove(lease);
        if (call.kind == Kind.RELEASE) {
            held.remove(lease);
            releaseHere(lease, result, call.result.andThen(done -> lease.end().complete(null)));
            return;
        }
        call.result.accept(result);
        if (call.kind == Kind.ACQUIRE && result != Result.DONE) {
            if (call.inDoubt) {
                begin(new Call(Kind.RELEASE, lease, 0, 0, null, context.now() + TAKE_BACK_MILLIS, done -> {}));
            }
            lease.end().complete(null);
        }
    }

    /**
     * Writes a release that no leader has confirmed. That is safe while the lock is held, because no leader changes the
     * record then. The next leader gets it when it takes over, or by replication.
     */
    private void releaseHere(Lease lease, Result result, Consumer<Result> then) {
        Known known = table.get(lease.name(), context.scope());
        if (known == null
                || !known.record().isOf(context.self(), lease.token())
                || known.record().released()
                || known.remaining() <= MARGIN_MILLIS) {
            then.accept(result == Result.UNDECIDED ? Result.DONE : result);
            return;
        }
        long millis = leastRemaining(lease);
        LockRecord record = known.record().next(0, context.wallMillis(), millis, true);
        table.written(record, millis);
        context.write(record, answer -> {
            boolean written = answer.outcome() == Answer.Outcome.DONE;
            then.accept(result == Result.UNDECIDED && written ? Result.DONE : result);
        });
    }

    /**
     * A node takes over. What a former leader still replies is ignored, because the new one may not learn of it.
     *
     * @return the records of that name; a lock that waits for its extension counts as extended
     */
    List<Timed> takenOver(NodeId leader, LockRequest request) {
        List<Call> waiting = calls.values().stream()
                .filter(call -> call.lease.name().equals(request.name()))
                .toList();
        waiting.stream().filter(call -> !leader.equals(call.asked)).forEach(Call::doubt);
        return table.timed(request.name(), request.scope()).stream()
                .map(timed -> waiting.stream()
                        .filter(call ->
                                call.kind == Kind.EXTEND && timed.record().isOf(context.self(), call.lease.token()))
                        .map(call -> new Timed(timed.record(), Math.max(timed.remaining(), call.atMostMillis)))
                        .findFirst()
                        .orElse(timed))
                .toList();
    }

    /** Ends the leases whose time is over. */
    void review() {
        for (Lease lease : List.copyOf(held)) {
            if (remaining(lease) == 0 && !calls.containsKey(lease)) {
                held.remove(lease);
                lease.end().complete(null);
            }
        }
    }

    /** The names that this node holds or asks for. */
    Set<String> names() {
        Set<String> names = new HashSet<>();
        calls.keySet().forEach(lease -> names.add(lease.name()));
        held.forEach(lease -> names.add(lease.name()));
        return names;
    }

    boolean isWaiting() {
        return !calls.isEmpty();
    }
}
