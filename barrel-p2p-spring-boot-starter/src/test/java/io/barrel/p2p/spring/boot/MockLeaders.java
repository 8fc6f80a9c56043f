package io.barrel.p2p.spring.boot;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.intThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.leader.Election;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.schedule.TopicStatus;
import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.mockito.Mockito;

/** An election that {@link MockNode#ACTIVE} leads, one without a leader, a group of partitions, and a job. */
public final class MockLeaders {

    public final LeaderElection elections = mock();
    public final Sharding shards = mock();
    public final Schedules schedules = mock();
    public final Reminders reminders = mock();

    void reset() {
        Mockito.reset(elections, shards, schedules, reminders);
        stub();
    }

    void stub() {
        Leader leader = mock();
        given(leader.node()).willReturn(MockNode.ACTIVE);
        given(leader.fence()).willReturn(new Fence(117_687_145_457_844_224L, MockNode.ACTIVE));
        Election rollup = election("rollup", Optional.of(leader), List.of(MockNode.SELF, MockNode.ACTIVE));
        Election reports = election("shop/reports", Optional.empty(), List.of(MockNode.PASSIVE));
        given(elections.elections()).willReturn(List.of(rollup, reports));
        given(elections.resign(any(), any())).willReturn(CompletableFuture.completedStage(null));
        ShardStatus orders = mock();
        given(orders.name()).willReturn("orders");
        given(orders.partitions()).willReturn(16);
        given(orders.owners()).willReturn(Map.of(MockNode.SELF, 15));
        given(orders.unowned()).willReturn(1);
        given(orders.conflicting()).willReturn(List.of(MockNode.PASSIVE));
        given(orders.moving()).willReturn(1);
        given(orders.held()).willReturn(15);
        given(orders.owner(intThat(partition -> partition != 7))).willReturn(Optional.of(MockNode.SELF));
        given(orders.movingTo(3)).willReturn(Optional.of(MockNode.ACTIVE));
        given(orders.acquiring()).willReturn(2);
        given(orders.failed()).willReturn(List.of(7));
        given(shards.groups()).willReturn(List.of(orders));
        JobRun failed = run(MockNode.PASSIVE, 2, Optional.of("no paper"));
        JobRun last = run(MockNode.SELF, 3, Optional.empty());
        JobStatus invoices = mock();
        given(invoices.name()).willReturn("invoices");
        given(invoices.recurrence()).willReturn("every:PT15M");
        given(invoices.nodes()).willReturn(List.of(MockNode.SELF, MockNode.ACTIVE));
        given(invoices.runningOn()).willReturn(Optional.of(MockNode.ACTIVE));
        given(invoices.next()).willReturn(Optional.of(MockNode.START));
        given(invoices.attempts()).willReturn(1);
        given(invoices.missed()).willReturn(4L);
        given(invoices.lastRun()).willReturn(Optional.of(last));
        given(invoices.lastFailure()).willReturn(Optional.of(failed));
        given(invoices.lastRuns()).willReturn(List.of(last));
        given(schedules.jobs()).willReturn(List.of(invoices));
        ReminderStatus alice = mock();
        given(alice.name()).willReturn("alice");
        given(alice.recurrence()).willReturn(Optional.empty());
        given(alice.next()).willReturn(Optional.of(MockNode.START));
        given(alice.runningOn()).willReturn(Optional.empty());
        given(alice.lastRun()).willReturn(Optional.of(failed));
        given(alice.attempts()).willReturn(2);
        given(reminders.topics()).willReturn(Set.of("trial-ends"));
        given(reminders.list("trial-ends")).willReturn(List.of(alice));
        TopicStatus trials = mock();
        given(trials.topic()).willReturn("trial-ends");
        given(trials.nodes()).willReturn(List.of(MockNode.ACTIVE));
        given(trials.waiting()).willReturn(1L);
        given(trials.next()).willReturn(Optional.of(MockNode.START));
        given(failed.job()).willReturn("alice");
        given(trials.lastRuns()).willReturn(List.of(failed));
        given(reminders.status("trial-ends")).willReturn(trials);
        given(reminders.cancel(any(), any())).willReturn(CompletableFuture.completedStage(Cancelled.NOT_FOUND));
        given(reminders.cancel("trial-ends", "alice")).willReturn(CompletableFuture.completedStage(Cancelled.WAITING));
        given(reminders.fireNow(any(), any())).willReturn(CompletableFuture.completedStage(true));
    }

    private static JobRun run(NodeId node, int attempt, Optional<String> error) {
        JobRun run = mock();
        given(run.scheduledFor()).willReturn(MockNode.START);
        given(run.node()).willReturn(node);
        given(run.startedAt()).willReturn(MockNode.START);
        given(run.took()).willReturn(Duration.ofMillis(1_500));
        given(run.attempt()).willReturn(attempt);
        given(run.error()).willReturn(error);
        return run;
    }

    private static Election election(String name, Optional<Leader> leader, List<NodeId> candidates) {
        Election election = mock();
        given(election.name()).willReturn(name);
        given(election.leader()).willReturn(leader);
        given(election.candidates()).willReturn(candidates);
        return election;
    }
}
