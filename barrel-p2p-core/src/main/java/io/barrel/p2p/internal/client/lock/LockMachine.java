package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.internal.client.lock.LockTable.CachedRecord;
import io.barrel.p2p.internal.state.scope.NameConflicts;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a node between one start and stop (docs/contributing/protocol.md, Locks). The leader of a name's
 * election decides, and the other nodes send it requests. A state machine: clocks, messages and the disk are behind its
 * {@link LockContext}. On the loop.
 */
final class LockMachine {

    /** How often elections are checked while this node takes part in any. */
    static final long PERIOD_MILLIS = 250;

    /** How soon a request is repeated. */
    private static final long RETRY_MILLIS = 25;

    /** How often all records are scanned. */
    private static final long SWEEP_MILLIS = 10_000;

    private final LockContext context;
    private final LockTable table;
    private final LockElections elections;
    private final LeaderTakeovers takeovers;
    private final LockArbiter arbiter;
    private final LockRequests requests;
    private final LockConflicts conflicts;

    private long wakeAt = Long.MAX_VALUE;
    private long maintenanceAt = Long.MIN_VALUE;
    private long sweepAt = Long.MIN_VALUE;

    LockMachine(LockContext context, NameConflicts nameConflicts) {
        this.context = context;
        this.table = new LockTable(context);
        this.elections = new LockElections(context, this::isHeldByThisApplication);
        this.takeovers = new LeaderTakeovers(context, elections, table);
        this.arbiter = new LockArbiter(context, elections, takeovers, table);
        this.requests = new LockRequests(context, elections, table);
        this.conflicts = new LockConflicts(context, table, nameConflicts);
    }

    /** The locks of other applications do not count: to take part in their elections would look like a conflict. */
    private boolean isHeldByThisApplication(String name) {
        Scope local = context.scope();
        return table.of(name).stream()
                .filter(known -> local.shares(known.record().scope()))
                .filter(known -> !local.isOtherApplication(known.record().scope()))
                .anyMatch(known -> known.isHeld() || known.isUntimed());
    }

    LockRequests requests() {
        return requests;
    }

    LockElections elections() {
        return elections;
    }

    /** As {@link Locks#acquire}. */
    void acquire(Lease lease, long atMostMillis, long atLeastMillis, @Nullable String task) {
        conflicts.onUsed(lease.name());
        requests.acquire(lease, atMostMillis, atLeastMillis, task);
    }

    /** As {@link Locks#held}. */
    List<LockStatus> held() {
        long wall = context.wallMillis();
        return table.names().stream()
                .flatMap(name -> table.shared(name, context.scope()).stream())
                .filter(CachedRecord::isHeld)
                .map(known -> new LockStatus(
                        known.record().name(),
                        known.record().holder(),
                        Instant.ofEpochMilli(wall + known.remaining()),
                        known.record().released(),
                        known.record().token()))
                .sorted(Comparator.comparing(LockStatus::name))
                .toList();
    }

    /** The replica has a new value. */
    void onReplicated(LockRecord record) {
        table.onReplicated(record);
        elections.standBy(record.name());
        conflicts.check(record.name());
    }

    /** A request has come, from another node or from this one. */
    void onRequest(NodeId from, LockRequest request, Consumer<LockReply> reply) {
        switch (request.kind()) {
            case ACQUIRE, EXTEND, RELEASE, FREE -> arbiter.decide(from, request, reply);
            case READ -> reply.accept(LockReply.of(Outcome.DONE, table.timed(request.name(), request.scope())));
            case TAKE_OVER -> reply.accept(LockReply.of(Outcome.DONE, requests.onTakeOver(from, request)));
            case OPEN -> reply.accept(LockReply.of(elections.open(request.name(), request.scope(), requests::isInUse)));
            case CONFLICT -> {
                conflicts.report(request.name(), request.scope());
                reply.accept(LockReply.of(Outcome.DONE));
            }
        }
    }

    /** The timer has fired. */
    void onTimer() {
        long now = context.now();
        wakeAt = Long.MAX_VALUE;
        if (now >= sweepAt) {
            sweepAt = now + SWEEP_MILLIS;
            table.sweep();
            table.names().forEach(elections::standBy);
        }
        if (now >= maintenanceAt) {
            maintenanceAt = now + PERIOD_MILLIS;
            maintain();
        }
        elections.advance();
        requests.advance();
    }

    private void maintain() {
        requests.maintain();
        elections.maintain(requests::isInUse);
        takeovers.maintain();
        for (String name : elections.names()) {
            arbiter.repair(name);
            requestRemainingTime(name);
        }
    }

    /** Asks the leader how long a lock is still held, so that this node knows it if it becomes the leader. */
    private void requestRemainingTime(String name) {
        NodeId leader = elections.leader(name);
        if (leader != null && !leader.equals(context.self()) && table.pollTimeRequestDue(name)) {
            LockRequest read = LockRequest.about(Kind.READ, name, context.scope());
            context.send(leader, read, reply -> table.merge(leader, reply.records()));
        }
    }

    /** Sets the timer. Must be called after each input. */
    void scheduleTimer() {
        long delay;
        if (requests.isWaiting()) {
            delay = RETRY_MILLIS;
        } else if (!elections.isEmpty()) {
            delay = PERIOD_MILLIS;
        } else if (!table.names().isEmpty()) {
            delay = SWEEP_MILLIS;
        } else {
            return;
        }
        if (context.now() + delay < wakeAt) {
            wakeAt = context.now() + delay;
            context.scheduleWakeup(delay);
        }
    }
}
