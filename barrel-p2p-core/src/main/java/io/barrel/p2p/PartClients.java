package io.barrel.p2p;

import io.barrel.p2p.cache.EvictionsClient;
import io.barrel.p2p.claim.Callback;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.engine.NodeEngine;
import io.barrel.p2p.error.NotRunning;
import io.barrel.p2p.leader.LeaderElectionClient;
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
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The clients of the replicated parts that give notices. They stay while the node is stopped and started again. Tells them
 * when that happens, and passes the notices on to them.
 */
final class PartClients {

    private final Claims claims;
    private final ScopeWarnings warnings;
    final LeaderElectionClient leaders;
    final ShardingClient shards;
    final SchedulesClient schedules;
    final RemindersClient reminders;
    final MapsClient maps;
    final EvictionsClient evictions;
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
        ReminderCopies copies = new ReminderCopies(
                running::get,
                () -> membership.views().active().stream()
                        .map(active -> active.peer().node())
                        .toList(),
                messaging);
        copies.answer(handlers);
        this.reminders = new RemindersClient(running::get, claims, schedules::execute, notRunning, copies::copy);
    }

    /** Calls the application on these threads from now on. */
    void runOn(UserThreads threads) {
        claims.runEachOn(threads.callbacks::get);
        schedules.runOn(threads.jobs);
        evictions.runOn(threads.caches);
    }

    /** The node has started. */
    void started() {
        claims.started();
        leaders.started();
        schedules.started();
        reminders.started();
        maps.started();
        evictions.started();
    }

    /** Takes a notice of any part. On the loop. */
    void heard(PartNotice notice) {
        claims.heard(notice);
        warnings.heard(notice);
        schedules.heard(notice);
        reminders.heard(notice);
        maps.heard(notice);
        evictions.heard(notice);
    }

    /** As {@link BarrelP2p#retire}. */
    CompletionStage<Void> retire() {
        return schedules
                .retire(reminders.isHandling())
                .thenCompose(done -> shards.retire())
                .thenCompose(done -> leaders.retire());
    }

    /** The loop has ended. Ends the threads of callbacks within the grace period. */
    void endCallbacks(UserThreads threads, long graceMillis) {
        threads.endCallbacks(graceMillis, maps::stopping);
    }

    /** The engine has ended, and the node does not count as stopped yet. From now on no election and no shard is known. */
    void ended() {
        claims.stopped();
    }

    /** The node has stopped. */
    void stopped() {
        schedules.stopped();
        evictions.stopped();
    }

    /** Registers their meters. */
    void bindTo(MeterRegistry registry) {
        leaders.bindTo(registry);
        schedules.bindTo(registry);
        reminders.bindTo(registry);
        maps.bindTo(registry);
        evictions.bindTo(registry);
    }
}
