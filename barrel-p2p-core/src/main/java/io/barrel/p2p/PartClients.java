package io.barrel.p2p;

import io.barrel.p2p.cache.EvictionsClient;
import io.barrel.p2p.claim.Callback;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.engine.NodeEngine;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.leader.LeaderElectionClient;
import io.barrel.p2p.lock.LockServices;
import io.barrel.p2p.lock.Locks;
import io.barrel.p2p.map.MapsClient;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.schedule.ReminderCopies;
import io.barrel.p2p.schedule.RemindersClient;
import io.barrel.p2p.schedule.SchedulesClient;
import io.barrel.p2p.scope.NameConflicts;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shard.ShardingClient;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clients of the replicated parts that give notices. They stay while the node is stopped and started again. Tells them
 * when that happens, and passes the notices on to them.
 */
final class PartClients {

    private static final Logger log = LoggerFactory.getLogger(PartClients.class);

    /** How long a stop waits for calls of {@code lost} before the node leaves. */
    private static final Duration LOST_TIMEOUT = Duration.ofMillis(500);

    private final Claims claims;
    private final ScopeWarnings warnings;
    final LeaderElectionClient leaders;
    final ShardingClient shards;
    final SchedulesClient schedules;
    final RemindersClient reminders;
    final MapsClient maps;
    final EvictionsClient evictions;
    final Locks locks;
    final NameConflicts conflicts;

    /**
     * Creates them; the application has registered nothing yet.
     *
     * @param running the engine; empty while the node does not run
     * @param handlers get those that answer other nodes
     */
    PartClients(
            Supplier<Optional<NodeEngine>> running,
            Membership membership,
            Messaging messaging,
            Roster roster,
            Handlers handlers,
            NotRunning notRunning,
            Clock clock,
            Scope scope) {
        this.conflicts = new NameConflicts(scope);
        this.warnings = new ScopeWarnings(conflicts);
        this.claims = new Claims(running::get);
        this.leaders = new LeaderElectionClient(claims);
        this.shards = new ShardingClient(claims);
        this.schedules = new SchedulesClient(running::get, claims);
        this.maps = new MapsClient(running::get, task -> claims.execute(Callback.MAPS, task), notRunning);
        this.evictions = new EvictionsClient(running::get, messaging, roster, notRunning, clock::millis);
        evictions.answer(handlers);
        Supplier<List<NodeId>> neighbours = () -> membership.views().active().stream()
                .map(active -> active.peer().node())
                .toList();
        this.locks = new Locks(
                running::get, new LockServices(scope, leaders, messaging, roster, neighbours, conflicts, notRunning));
        locks.answer(handlers);
        ReminderCopies copies = new ReminderCopies(running::get, neighbours, messaging);
        copies.answer(handlers);
        this.reminders = new RemindersClient(running::get, claims, schedules::execute, notRunning, copies::copy);
        schedules.readRecurrencesWith(reminders::recurrence);
    }

    /** Calls the application on these threads from now on. */
    void runOn(UserThreads threads) {
        claims.runEachOn(threads.callbacks::get);
        schedules.runOn(threads.jobs);
        evictions.runOn(threads.caches);
    }

    /** The node has started. */
    void started() {
        // Before the claims, which enter the groups and so cause notices.
        shards.started();
        leaders.started();
        claims.started();
        schedules.started();
        reminders.started();
        maps.started();
        evictions.started();
        locks.started();
    }

    /** Takes a notice of any part. On the loop. */
    void heard(PartNotice notice) {
        claims.heard(notice);
        warnings.heard(notice);
        schedules.heard(notice);
        reminders.heard(notice);
        maps.heard(notice);
        evictions.heard(notice);
        locks.heard(notice);
    }

    /** As {@link BarrelP2p#retire}. */
    CompletionStage<Void> retire() {
        return schedules
                .retire(reminders.isHandling())
                .thenCompose(done -> CompletableFuture.allOf(shards.retire(), leaders.retire()));
    }

    /** As {@link BarrelP2p#retire(Duration)}. */
    @SuppressWarnings("FutureReturnValueIgnored") // they complete the result
    CompletionStage<Void> retire(Duration timeout) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        AtomicBoolean ended = new AtomicBoolean();
        CompletionStage<Void> retired = retire();
        Runnable cancelTimeout = claims.schedule(timeout.toMillis(), () -> {
            if (ended.compareAndSet(false, true)) {
                CompletableFuture.allOf(shards.retireNow(), leaders.retire())
                        .whenComplete((done, failure) -> claims.fail(
                                result,
                                new TimeoutException(
                                        "jobs or shards did not end within " + timeout.toMillis() + " ms")));
            }
        });
        retired.whenComplete((done, failure) -> {
            cancelTimeout.run();
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (ended.compareAndSet(false, true)) {
                result.complete(null);
            }
        });
        return claims.awaitable(result);
    }

    /** The node is about to leave. Waits a moment for listeners to shards, so that they stop before the next owners begin. */
    void stopping(NodeEngine engine) {
        CompletableFuture<Void> lost = shards.abandon();
        try {
            if (!lost.isDone()) {
                engine.await(lost, LOST_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // A warning follows if the calls outlast the stop too.
            log.atDebug().setCause(e).log("Leaving before all calls of lost have returned");
        }
    }

    /** The loop has ended. Ends the threads of callbacks within the grace period. */
    void endCallbacks(UserThreads threads, long graceMillis) {
        threads.endCallbacks(graceMillis, () -> {
            maps.stopping();
            shards.stopping();
        });
    }

    /** The engine has ended, and the node does not count as stopped yet. From now on no election and no shard is known. */
    void ended() {
        claims.stopped();
    }

    /** The node has stopped. */
    void stopped() {
        leaders.stopped();
        schedules.stopped();
        evictions.stopped();
        locks.stopped();
        maps.stopped();
    }

    /** Registers their meters. */
    void bindTo(MeterRegistry registry) {
        leaders.bindTo(registry);
        shards.bindTo(registry);
        schedules.bindTo(registry);
        reminders.bindTo(registry);
        maps.bindTo(registry);
        evictions.bindTo(registry);
    }
}
