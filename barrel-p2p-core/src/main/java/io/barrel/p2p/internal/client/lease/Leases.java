package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.MixedGuarantees;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.leader.LeaseUnavailable;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leases that this node holds or asks for.
 *
 * <p>Any thread may call it. Its state is in concurrent collections and atomic or volatile fields, except
 * {@code reportedAt}, which is its own lock.
 */
public final class Leases implements Capability {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.leader.Leases");

    /** A lease that is unavailable is reported once in this time. */
    private static final long REPORT_INTERVAL_MILLIS = 60_000;

    /** The time between two reconciliations while only the shared store may connect the nodes. */
    private static final long POLL_MILLIS = 2_000;

    private final LeaseConfig config;
    private final Scope scope;
    private final Supplier<Optional<? extends LeasePort>> running;
    private final Claims claims;
    private final Problems problems;
    private final ArbiterCalls arbiter;
    private final Set<LeaseKeeper> keepers = ConcurrentHashMap.newKeySet();
    private final Map<LeaseRequest, CompletableFuture<?>> releases = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();

    /** The steps of {@link #atStopAtTheLatest} that have not run. */
    private final Set<Runnable> deferred = ConcurrentHashMap.newKeySet();

    /** When the event of each unavailable lease was published, the oldest first. Guarded by itself. */
    private final Map<String, Long> reportedAt = new LinkedHashMap<>();

    /** For each exclusive group, a node that takes part in it without a lease. */
    private final Map<String, NodeId> withoutLease = new ConcurrentHashMap<>();

    /** The leases that this node stopped asking for while the arbiter was failing. */
    private final Set<String> givenUp = ConcurrentHashMap.newKeySet();

    /** Distinguishes the holders of this object from those of other processes with the same node name. */
    private final String instance = UUID.randomUUID().toString();

    private volatile boolean leaving;

    /** Creates a registry without leases. */
    public Leases(
            LeaseConfig config,
            Scope scope,
            Supplier<Optional<? extends LeasePort>> running,
            Claims claims,
            Problems problems) {
        this.config = config;
        this.scope = scope;
        this.running = running;
        this.claims = claims;
        this.problems = problems;
        this.arbiter = new ArbiterCalls(config, claims);
        problems.check(this::mixedGuarantees);
    }

    /** The configuration. */
    public LeaseConfig config() {
        return config;
    }

    /** The arbiter, for leases that are not renewed by a {@link LeaseKeeper}. */
    public ArbiterCalls arbiter() {
        return arbiter;
    }

    /**
     * Begins to ask for a lease.
     *
     * @param minimumTerm the least term that is of use
     * @return null if the node is stopped or about to
     */
    public @Nullable LeaseKeeper keep(String name, long minimumTerm, LeaseKeeper.Listener listener) {
        LeasePort node = running.get().orElse(null);
        if (node == null || leaving) {
            return null;
        }
        LeaseKeeper keeper = new LeaseKeeper(this, node, name, minimumTerm, listener);
        keepers.add(keeper);
        keeper.start();
        return keeper;
    }

    /**
     * Leaves the seat of a group to other candidates, which may reach the arbiter. The last candidate stays, so that
     * one is asking when the arbiter is back.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // resigning does not fail
    public void giveWay(String group) {
        long candidates = claims.group(group).participants().stream()
                .filter(GroupView.Participant::eligible)
                .count();
        if (candidates > 1) {
            // Long enough for six others to try.
            claims.resign(group, 2 * config.duration().toMillis());
        }
    }

    /** A request in the scope of this node. Topics of reminders have no scope. */
    public LeaseRequest request(String name, String holder, Duration duration) {
        return new LeaseRequest(name, ScheduleReplica.isTopic(name) ? Scope.NONE : scope, holder, duration);
    }

    LeaseRequest newRequest(LeasePort node, String name) {
        return request(name, newHolder(node), config.duration());
    }

    String newHolder(LeasePort node) {
        return node.name() + "/" + instance + "/" + requests.incrementAndGet();
    }

    /** As {@link Claims#schedule}. */
    public void schedule(long delayMillis, Runnable task) {
        claims.schedule(delayMillis, task);
    }

    /** Wraps a step so that it runs once: when it is called, or at the stop of the node, which drops its timers. */
    Runnable atStopAtTheLatest(Runnable step) {
        Runnable once = new Runnable() {
            @Override
            public void run() {
                if (deferred.remove(this)) {
                    step.run();
                }
            }
        };
        deferred.add(once);
        return once;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a lease that is not released expires
    void release(LeasePort node, LeaseRequest request) {
        CompletableFuture<Boolean> released = config.always()
                ? node.reconcile().thenCompose(done -> arbiter.release(request))
                : arbiter.release(request);
        releases.put(request, released);
        released.whenComplete((answered, failure) -> releases.remove(request));
    }

    @Override
    public void onStarted() {
        if (config.always()) {
            running.get().ifPresent(node -> poll(node, false));
        }
    }

    /** Reconciles during a split and once after it, for the last writes of the other side. */
    @SuppressWarnings("FutureReturnValueIgnored") // the store reports its failures
    private void poll(LeasePort node, boolean wasSplit) {
        if (node.equals(running.get().orElse(null))) {
            boolean split = node.mayBeSplit();
            CompletableFuture<Void> polled =
                    split || wasSplit ? node.reconcile() : CompletableFuture.completedFuture(null);
            polled.whenComplete((done, failure) -> schedule(POLL_MILLIS, () -> poll(node, split)));
        }
    }

    void onClosed(LeaseKeeper keeper) {
        keepers.remove(keeper);
    }

    /** No grant will end the problem of that lease, so the next answer of the arbiter does. */
    void onGivenUp(LeasePort node, String name) {
        schedule(POLL_MILLIS, () -> {
            if (givenUp.add(name) && givenUp.size() == 1) {
                probe(node, name);
            }
        });
    }

    /** Renews a lease that was never granted, which changes nothing. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stage handles each outcome
    private void probe(LeasePort node, String name) {
        arbiter.renew(newRequest(node, name)).whenComplete((renewed, failure) -> {
            if (failure != null) {
                schedule(POLL_MILLIS, () -> probe(node, name));
            } else {
                schedule(0, this::endProblemsOfGivenUp);
            }
        });
    }

    private void endProblemsOfGivenUp() {
        keepers.forEach(keeper -> givenUp.remove(keeper.name()));
        givenUp.forEach(name -> problems.clear(ProblemCode.LEASE_UNAVAILABLE, name));
        givenUp.clear();
    }

    /** Reports that this node has no lease because the arbiter has failed. */
    public void reportFailure(String name, Throwable failure) {
        Problem problem = ProblemCode.LEASE_UNAVAILABLE.warning(
                name,
                "The arbiter is failing, so only a node that reaches it does this work.",
                "Check the database and its connection pool.");
        report(name, "arbiter_failed", problem.causedBy(Futures.cause(failure)));
    }

    void reportHeldElsewhere(String name) {
        Problem problem = ProblemCode.LEASE_UNAVAILABLE.warning(
                name,
                "Another node still holds the lease, so this node does not do the work.",
                "Look for a network partition, or for a run of the job that has not ended there. The lease passes on when that ends, or the holder stops.");
        report(name, "held_elsewhere", problem);
    }

    /** The arbiter has granted a lease. */
    public void onGranted(String name) {
        problems.clear(ProblemCode.LEASE_UNAVAILABLE, name);
    }

    /** Reports it if another node of this application takes its locks with another guarantee. */
    public void compareLockGuarantee(NodeId node, String guarantee) {
        if (!config.lockGuarantee().name().equals(guarantee)) {
            problems.record(ProblemCode.GUARANTEE_WEAKENED.warning(
                    "shedlock",
                    "Locks are " + guarantee + " on " + node + " but not here, so they may have two holders.",
                    "Finish the rolling update, or give all nodes the same barrel.p2p.shedlock.guarantee and"
                            + " barrel.p2p.claim.during-partition."));
        }
    }

    void logLoss(String name) {
        log.atWarn()
                .addKeyValue("lease", name)
                .log("This node has lost the lease {}: it was not renewed in time", name);
    }

    /** Records the problem, and publishes the event unless that was done a short while ago. */
    private void report(String name, String cause, Problem problem) {
        LeasePort node = running.get().orElse(null);
        if (node == null) {
            return;
        }
        problems.record(problem);
        if (pollEventDue(node, name)) {
            node.publishEvent(new LeaseUnavailable(name, cause));
        }
    }

    /** Whether no event of that lease was published lately. Notes that one is published now. */
    private boolean pollEventDue(LeasePort node, String name) {
        synchronized (reportedAt) {
            long now = node.now();
            Iterator<Long> oldest = reportedAt.values().iterator();
            while (oldest.hasNext() && now - oldest.next() >= REPORT_INTERVAL_MILLIS) {
                oldest.remove();
            }
            return reportedAt.putIfAbsent(name, now) == null;
        }
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof MixedGuarantees mixed) {
            NodeId other = withoutLease.compute(mixed.group(), (group, before) -> mixed.bestEffort());
            if (other != null) {
                problems.found(mixedGuarantee(mixed.group(), other));
            }
        }
    }

    private Stream<Problem> mixedGuarantees() {
        return withoutLease.entrySet().stream().map(group -> mixedGuarantee(group.getKey(), group.getValue()));
    }

    private Problem mixedGuarantee(String group, NodeId other) {
        String setting = config.always() ? "barrel.p2p.jdbc.lease.always" : "the guarantee EXCLUSIVE";
        return ProblemCode.GUARANTEE_WEAKENED.warning(
                group,
                group + " is not exclusive while " + other + " takes part without a lease, so it may have two holders.",
                "Finish the rolling update, or set " + setting + " there too.");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        arbiter.bindTo(registry);
        Gauge.builder(
                        "barrel.p2p.lease.held",
                        keepers,
                        all -> all.stream().filter(LeaseKeeper::isHeld).count())
                .description("Leases held by this node")
                .register(registry);
    }

    /** Waits for the releases of the capabilities that were called before. */
    @Override
    public CompletableFuture<Void> onLeaving() {
        leaving = true;
        return CompletableFuture.allOf(releases.values().toArray(CompletableFuture[]::new))
                .exceptionally(failure -> null)
                .thenCompose(released -> arbiter.whenIdle());
    }

    @Override
    public void onStopped() {
        List.copyOf(keepers).forEach(LeaseKeeper::close);
        List.copyOf(deferred).forEach(Runnable::run);
        arbiter.onStopped();
        synchronized (reportedAt) {
            reportedAt.clear();
        }
        givenUp.clear();
        withoutLease.clear();
        leaving = false;
    }
}
