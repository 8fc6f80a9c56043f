package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockRecord.Run;
import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.internal.client.lock.LockTable.CachedRecord;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Grants, extends and releases locks whose elections this node leads. Replies once a record is stored. On the loop. */
final class LockArbiter {

    private final LockContext context;
    private final LockElections elections;
    private final LeaderTakeovers takeovers;
    private final LockTable table;

    /** The records that are being written again. */
    private final Set<CachedRecord> repairing = new HashSet<>();

    LockArbiter(LockContext context, LockElections elections, LeaderTakeovers takeovers, LockTable table) {
        this.context = context;
        this.elections = elections;
        this.takeovers = takeovers;
        this.table = table;
    }

    /** Answers a request to acquire, extend, release or free a lock. */
    void decide(NodeId from, LockRequest request, Consumer<LockReply> reply) {
        String name = request.name();
        elections.touch(name);
        Leadership leadership = takeovers.readyLeadership(name);
        if (leadership == null) {
            reply.accept(LockReply.of(decline(name)));
            return;
        }
        long term = leadership.fence().term();
        CachedRecord current = table.get(name, request.scope());
        if (request.kind() == Kind.FREE) {
            free(request, term, reply);
        } else if (current != null && current.record().isGrantedTo(from, request.token())) {
            change(current, request, term, reply);
        } else if (request.kind() != Kind.ACQUIRE || isHeldByOther(from, request) || hasBeenRun(from, request)) {
            reply.accept(LockReply.of(Outcome.REFUSED, table.timed(name, request.scope())));
        } else if (!isEligibleCandidate(name, from)) {
            reply.accept(LockReply.of(Outcome.RETRY));
        } else if (current == null && table.isFull()) {
            reply.accept(LockReply.failed(
                    LockTable.MAX_RECORDS + " other locks are held in the cluster, or were in the last six minutes"));
        } else {
            write(grant(from, request).next(term, context.wallMillis(), request.millis(), false), request, reply);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // resigning does not fail, and the sender asks again
    private Outcome decline(String name) {
        String election = LockNames.election(name);
        if (!context.elections().isLeader(election)) {
            return Outcome.RETRY;
        }
        if (!elections.has(name)) {
            return Outcome.FOREIGN;
        }
        if (context.phase() == SyncView.Phase.FULL && elections.candidates(name).size() > 1) {
            // This node's heap is full, so it may never be synchronized: let another candidate lead.
            context.elections().resign(election, Duration.ZERO);
        }
        return Outcome.RETRY;
    }

    /** Whether a node is known as a candidate that can lead. A holder must be one, so that the next leader asks it. */
    private boolean isEligibleCandidate(String name, NodeId node) {
        return elections.candidates(name).stream()
                .anyMatch(candidate -> candidate.node().equals(node) && candidate.eligible());
    }

    /**
     * Handles a request of the last holder, which may be a repeated one. An extension is granted after the end too, if
     * nobody has had the lock since: the holder asked in time, and its request may have waited for a failover.
     */
    private void change(CachedRecord current, LockRequest request, long term, Consumer<LockReply> reply) {
        LockRecord record = current.record();
        boolean releases = request.kind() == Kind.RELEASE;
        if (!releases && (record.released() || isHeldByOther(record.holder(), request))) {
            reply.accept(LockReply.of(Outcome.REFUSED, table.timed(request.name(), request.scope())));
        } else {
            write(record.next(term, context.wallMillis(), request.millis(), releases), request, reply);
        }
    }

    private void free(LockRequest request, long term, Consumer<LockReply> reply) {
        table.shared(request.name(), request.scope()).stream()
                .map(CachedRecord::record)
                .filter(record -> record.token() == request.token())
                .findFirst()
                .ifPresentOrElse(
                        record ->
                                write(record.next(term, context.wallMillis(), request.millis(), true), request, reply),
                        () -> reply.accept(
                                LockReply.of(Outcome.REFUSED, table.timed(request.name(), request.scope()))));
    }

    private boolean isHeldByOther(NodeId from, LockRequest request) {
        return table.shared(request.name(), request.scope()).stream()
                .anyMatch(known -> known.isHeld() && !known.record().isGrantedTo(from, request.token()));
    }

    private boolean hasBeenRun(NodeId from, LockRequest request) {
        SchedulerTick tick = request.tick();
        return tick != null
                && table.shared(request.name(), request.scope()).stream()
                        .flatMap(known -> recentRuns(known.record()))
                        .anyMatch(run ->
                                !run.node().equals(from) && tick.isCoveredBy(run, context.isPresent(run.node())));
    }

    private Stream<Run> recentRuns(LockRecord record) {
        long wall = context.wallMillis();
        return record.runs().stream().filter(run -> Math.abs(wall - run.at()) < LockRecord.RETENTION_MILLIS);
    }

    /** A copy of the lock's last record with the new holder. The caller writes its next revision. */
    private LockRecord grant(NodeId from, LockRequest request) {
        CachedRecord known = table.get(request.name(), request.scope());
        LockRecord last = known == null ? null : known.record();
        Stream<Run> runs = last == null ? Stream.empty() : recentRuns(last);
        SchedulerTick tick = request.tick();
        if (tick != null) {
            runs = Stream.concat(
                    Stream.of(new Run(tick.task(), from, tick.at(), tick.interval())),
                    runs.filter(run -> !run.task().equals(tick.task())));
        }
        return new LockRecord(
                request.name(),
                request.scope(),
                last == null ? 0 : last.term(),
                last == null ? 0 : last.revision(),
                0,
                from,
                request.token(),
                0,
                false,
                runs.limit(LockRecord.MAX_RUNS).toList());
    }

    private void write(LockRecord record, LockRequest request, Consumer<LockReply> reply) {
        table.onWritten(record, request.millis());
        long deadline = context.now() + request.millis();
        context.write(record, answer -> {
            if (answer.outcome() == CommandResult.Outcome.DONE) {
                long remaining = Math.max(0, deadline - context.now());
                reply.accept(LockReply.of(Outcome.DONE, List.of(new LockReply.TimedRecord(record, remaining))));
            } else if (answer.outcome() == CommandResult.Outcome.FULL) {
                reply.accept(LockReply.failed(answer.detail()));
            } else {
                // The record is in the table, so the sender must not take this for a request that had no effect.
                reply.accept(LockReply.of(Outcome.UNKNOWN));
            }
        });
    }

    /** Writes the records of a name again that the replica lacks, if this node decides for it. */
    void repair(String name) {
        List<CachedRecord> missing = table.shared(name, context.scope()).stream()
                .filter(CachedRecord::isMissingInReplica)
                .toList();
        if (!missing.isEmpty() && takeovers.readyLeadership(name) != null) {
            missing.stream()
                    .filter(repairing::add)
                    .forEach(known -> context.write(known.record(), answer -> repairing.remove(known)));
        }
    }
}
