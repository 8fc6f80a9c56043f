package io.barrel.p2p.internal.client.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class TaskLeasesTests {

    private final CompletableFuture<Void> stored = new CompletableFuture<>();
    private final List<LeaseRequest> held = new ArrayList<>();

    /** Runs only the timers without a delay, and only when the test says so. */
    private final RacingNode node = new RacingNode() {
        @Override
        public CompletableFuture<Void> awaitStored(String stateName) {
            return stored;
        }

        @Override
        public Runnable schedule(long delayMillis, Runnable task) {
            return delayMillis == 0 ? super.schedule(0, task) : () -> {};
        }
    };

    private final class GrantingArbiter implements LeaseArbiter {

        @Override
        public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
            held.add(request);
            return CompletableFuture.completedFuture(OptionalLong.of(minimumTerm));
        }

        @Override
        public CompletionStage<Boolean> renew(LeaseRequest request) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletionStage<Void> release(LeaseRequest request) {
            held.remove(request);
            return CompletableFuture.completedFuture(null);
        }
    }

    private void runTimers() {
        while (!node.timers.isEmpty()) {
            node.timers.remove(0).run();
        }
    }

    @Test
    void runThatWaitsForTheDatabaseAtAStopKeepsNoLeaseAfterTheNextStart() {
        Claims claims = new Claims(node::ifRunning);
        claims.runEachOn(kind -> Runnable::run);
        LeaseConfig config = LeaseConfig.builder()
                .arbiter(new GrantingArbiter())
                .always(true)
                .build();
        Leases leases = new Leases(config, Scope.NONE, node::ifRunning, claims, new Problems(() -> 0));
        TaskLeases tasks = new TaskLeases(leases, command -> {}, group -> {});
        tasks.onWanted("job:a", true);
        runTimers();
        TaskLeases.RunLease run = tasks.retain("job:a", false);
        run.gate().execute(run.release());

        stored.completeExceptionally(new IllegalStateException("the node stops"));
        node.running = false;
        tasks.onStopped();
        leases.onStopped();
        node.running = true;
        tasks.onWanted("job:a", true);
        runTimers();
        assertThat(held).hasSize(1);
        tasks.onWanted("job:a", false);

        assertThat(held).isEmpty();
    }
}
