package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.leader.LeaderElectionClient;
import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.map.LockMap;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link LockMachine} to the loop, the messages and the store of one run of a node.
 *
 * <p>The loop gives the machine its inputs, checks for problems read it, and the thread that stops the node closes it.
 * The monitor of this object guards the machine.
 */
final class RunningLocks implements LockContext {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** Short, because a grant waits this long for a neighbour that has just crashed. */
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(1);

    /** How many neighbours get a copy of a record. The first that has stored it is enough. */
    private static final int COPIES = 3;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.lock.RunningLocks");

    final LockPort node;
    final LockMap map;
    private final LockServices services;
    private final LockMachine machine;

    /** Requests of this run have greater tokens. */
    private final long tokenAtStart;

    /** Cancels the timer that was set last. On the loop. */
    private Runnable cancelTimer = () -> {};

    /** Guarded by this, as the machine is: the thread that stops the node closes it. */
    private boolean closed;

    RunningLocks(LockPort node, LockServices services, long tokenAtStart) {
        this.node = node;
        this.map = new LockMap(node);
        this.services = services;
        this.tokenAtStart = tokenAtStart;
        this.machine = new LockMachine(this, services.conflicts());
    }

    /** Gives the machine an input on the loop. Any thread; does nothing once the node has stopped. */
    void post(Consumer<LockMachine> input) {
        unlessStopped(() -> node.onLoop(() -> run(input)));
    }

    private static void unlessStopped(Runnable submit) {
        try {
            submit.run();
        } catch (RejectedExecutionException e) {
            log.atDebug().setCause(e).log("The node has stopped, which ends all requests for locks");
        }
    }

    private synchronized void run(Consumer<LockMachine> input) {
        if (!closed) {
            try {
                input.accept(machine);
            } finally {
                machine.scheduleTimer();
            }
        }
    }

    /** The node has stopped. */
    synchronized void close() {
        closed = true;
        machine.elections().close();
    }

    /** The locks whose holder is gone, or was an earlier run of this node. Any thread. */
    synchronized List<LockStatus> orphaned() {
        if (closed || hasLeft() || phase() != SyncView.Phase.SYNCHRONIZED) {
            return List.of();
        }
        return machine.held().stream()
                .filter(lock -> !lock.released())
                .filter(lock -> lock.holder().equals(self()) ? lock.token() <= tokenAtStart : !isPresent(lock.holder()))
                .toList();
    }

    /** Passes the values of these keys to the machine. On the loop. */
    void read(Collection<ByteString> keys) {
        run(lockMachine -> {
            for (ByteString key : keys) {
                ByteString value = map.get(key);
                try {
                    if (value != null) {
                        lockMachine.onReplicated(LockCodec.record(value));
                    }
                } catch (MalformedInputException e) {
                    services.notRunning().warn("read the record of a lock", String.valueOf(e.getMessage()));
                }
            }
        });
    }

    @Override
    public void send(NodeId to, LockRequest request, Consumer<LockReply> reply) {
        if (to.equals(self())) {
            post(lockMachine -> lockMachine.onRequest(to, request, response -> post(later -> reply.accept(response))));
            return;
        }
        Map<String, String> context = Map.of(
                Locks.GUARANTEE, services.leases().config().lockGuarantee().name());
        CompletionStage<LockReply> replied = services.messaging()
                .request(to, Locks.ADDRESS, LockCodec.encode(request), context, REQUEST_TIMEOUT)
                .thenApply(LockCodec::reply);
        thenOnLoop(
                replied,
                (response, failure) -> reply.accept(failure == null ? response : replyForFailure(to, failure)));
    }

    private static LockReply replyForFailure(NodeId from, Throwable failure) {
        log.atDebug().setCause(failure).log("{} did not answer a request about a lock", from);
        return LockReply.of(Outcome.UNKNOWN);
    }

    @Override
    public void write(LockRecord record, Consumer<CommandResult> callback) {
        ByteString key = LockCodec.key(record);
        long liveMillis = Math.max(1, record.expiresAt() - wallMillis());
        thenOnLoop(map.put(key, LockCodec.encode(record), liveMillis), (put, refusal) -> {
            if (refusal != null) {
                callback.accept(CommandResult.refused(String.valueOf(refusal.getMessage())));
            } else if (put.outcome() != CommandResult.Outcome.DONE) {
                callback.accept(put);
            } else {
                CompletableFuture<Void> copied =
                        map.entry(key).map(this::copy).orElse(CompletableFuture.completedFuture(null));
                thenOnLoop(CompletableFuture.allOf(map.stored(), copied), (stored, failure) -> {
                    if (failure != null) {
                        // As for jobs, the work goes on. The store reports it in the log and in the health.
                        log.atDebug().setCause(failure).log("The record of lock {} is not on disk", record.name());
                    }
                    callback.accept(CommandResult.DONE);
                });
            }
        });
    }

    /** Completes when a neighbour has stored an entry, or none can. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stages do not fail
    private CompletableFuture<Void> copy(ByteBuffer entry) {
        List<NodeId> to = neighbours().stream().limit(COPIES).toList();
        CompletableFuture<Void> copied = new CompletableFuture<>();
        AtomicInteger left = new AtomicInteger(to.size());
        for (NodeId neighbour : to) {
            services.messaging()
                    .request(neighbour, Locks.COPY_ADDRESS, entry.duplicate(), COPY_TIMEOUT)
                    .whenComplete((stored, failure) -> {
                        if (failure != null) {
                            log.atDebug().setCause(failure).log("{} did not store the record of a lock", neighbour);
                        }
                        if (failure == null || left.decrementAndGet() == 0) {
                            copied.complete(null);
                        }
                    });
        }
        return to.isEmpty() ? CompletableFuture.completedFuture(null) : copied;
    }

    /** Continues on the loop when the stage completes. */
    @SuppressWarnings("FutureReturnValueIgnored") // posting does not fail
    private <T> void thenOnLoop(CompletionStage<T> stage, BiConsumer<T, @Nullable Throwable> next) {
        stage.whenComplete((value, failure) -> post(lockMachine -> next.accept(value, failure)));
    }

    @Override
    public void scheduleWakeup(long delayMillis) {
        cancelTimer.run();
        unlessStopped(() -> cancelTimer = node.schedule(delayMillis, () -> run(LockMachine::onTimer)));
    }

    @Override
    public NodeId self() {
        return node.name();
    }

    @Override
    public Scope scope() {
        return services.scope();
    }

    @Override
    public long now() {
        return node.now();
    }

    @Override
    public long wallMillis() {
        return node.wallMillis();
    }

    @Override
    public boolean hasLeft() {
        return node.hasLeft();
    }

    @Override
    public SyncView.Phase phase() {
        return map.phase();
    }

    @Override
    public boolean isPresent(NodeId member) {
        return services.roster()
                .member(member)
                .filter(known -> known.status() == MemberStatus.ALIVE || known.status() == MemberStatus.SUSPECT)
                .isPresent();
    }

    @Override
    public List<NodeId> neighbours() {
        return services.neighbours().get();
    }

    @Override
    public LeaderElectionClient elections() {
        return services.elections();
    }

    @Override
    public GroupView election(String election) {
        return services.elections().group(election);
    }
}
