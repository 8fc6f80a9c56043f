package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.node.HandOverResult;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs what happens to the synchronization and the hand-over of a node. On the loop, unless noted. */
final class SyncLog {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.SyncLog");

    private final NodeId self;
    private final Path directory;
    private final Loop loop;
    private final Problems problems;
    private final Supplier<DurableStates> durableStates;
    private final long startedAt;

    /** Whether reaching the synchronized state is still to be logged. */
    private boolean syncPending = true;

    SyncLog(NodeId self, Path directory, Loop loop, Problems problems, Supplier<DurableStates> durableStates) {
        this.self = self;
        this.directory = directory;
        this.loop = loop;
        this.problems = problems;
        this.durableStates = durableStates;
        this.startedAt = loop.now();
    }

    void report(String stateName, SyncNotice notice) {
        String noun = DurableStates.noun(stateName);
        if (notice instanceof SyncNotice.Changed) {
            onChanged(durableStates.get());
        } else if (notice instanceof SyncNotice.DroppedEarly dropped) {
            // If a member may have missed the tombstones, a check reports a problem instead.
            if (dropped.missedBy() == null) {
                line(Level.INFO).log(dropped.describe(noun));
            }
        } else if (notice instanceof SyncNotice.TimedOut timedOut) {
            onTimedOut(noun, timedOut);
        } else if (notice instanceof SyncNotice.MergedDespiteHorizon merged) {
            line(Level.WARN)
                    .log(
                            "Entries of {} that were removed between {} and {} may have come back: this node was down or"
                                    + " cut off, and its cluster has dropped tombstones from that time. Repeat those removals",
                            noun,
                            Instant.ofEpochMilli(merged.downSince()),
                            Instant.ofEpochMilli(merged.horizon()));
        } else if (notice instanceof SyncNotice.KeptUnconfirmed kept) {
            inDoubt(
                    "unconfirmed " + noun,
                    "The cluster has dropped tombstones from the time of this node's long downtime. It keeps the last "
                            + Problem.count(kept.entries(), "entry") + " of " + noun
                            + " that it wrote before, because no other node had confirmed them.",
                    "Any that were removed meanwhile are back: remove them again.");
        } else if (notice instanceof SyncNotice.Redated future) {
            inDoubt(
                    "redated " + noun,
                    future.entries() + " stored entries of " + noun + " are dated in the future, because a clock was"
                            + " ahead. They now count as written when the clock was corrected.",
                    "Run NTP on all hosts.");
        } else if (notice instanceof SyncNotice.ForeignLineage foreign) {
            inDoubt(
                    "merged " + noun,
                    "The " + noun + " of " + foreign.peer() + " (" + foreign.theirEntries()
                            + " entries) and those of this node (" + foreign.entries()
                            + " entries) have different origins, and are merged. They are of different clusters, or a node has started alone with an empty disk.",
                    "If these are different environments, give each its own cluster-name and cookie.");
        } else {
            throw new UnhandledCaseException(notice);
        }
    }

    private void inDoubt(String subject, String cause, String fix) {
        problems.record(ProblemCode.ENTRIES_IN_DOUBT.warning(subject, cause, fix));
    }

    private void onChanged(DurableStates now) {
        if (now.phase() == SyncView.Phase.FULL) {
            syncPending = true;
        } else if (now.phase() == SyncView.Phase.SYNCHRONIZED && syncPending) {
            syncPending = false;
            line(now.sum(SyncView::entries) == 0 ? Level.DEBUG : Level.INFO)
                    .log("Synchronized {} in {} ms", now.counts(), loop.now() - startedAt);
        }
    }

    private void onTimedOut(String what, SyncNotice.TimedOut timedOut) {
        if (timedOut.oldDisk() && timedOut.entries() > 0) {
            inDoubt(
                    "stale " + what,
                    "This node was down for longer than tombstones are kept, and no other node answers. It continues"
                            + " with its own " + Problem.count(timedOut.entries(), "entry") + " of " + what
                            + ", which may be stale.",
                    "If other nodes have run meanwhile, start one. If it stays silent, look for the problem not_joined.");
        }
        if (timedOut.offered() == 0) {
            // Each restart of a single replica gets here. Seed nodes that stay silent are the problem not_joined.
            Level level = syncPending ? Level.INFO : Level.WARN;
            line(timedOut.entries() == 0 ? Level.DEBUG : level)
                    .log(
                            "No other node has answered for {}: this one continues with its own {} of {},"
                                    + " which may be stale. If others are running, look for the problem not_joined",
                            HumanDuration.of(timedOut.millis()),
                            Problem.count(timedOut.entries(), "entry"),
                            what);
            return;
        }
        inDoubt(
                "incomplete " + what,
                "The node from which this one was copying " + Problem.count(timedOut.offered(), "entry") + " of " + what
                        + " is gone, and no other has answered for " + HumanDuration.of(timedOut.millis())
                        + ". This node continues with " + durableStates.get().counts() + ".",
                "Start a node that has the rest.");
    }

    void onBootstrapTimeout(StartWait given) {
        line(Level.WARN)
                .log(
                        "This node has waited in vain for the nodes {}, and starts the cluster with {}. Without volumes or a database,"
                                + " the maps, reminders and jobs that only those nodes have are lost when they are replaced",
                        given.whom(),
                        durableStates.get().counts());
    }

    void onHandedOver(HandOverResult result) {
        String counts = durableStates.get().counts();
        switch (result.outcome()) {
            case EMPTY -> line(Level.DEBUG).log("There is nothing to hand over");
            case TAKEN ->
                line(Level.INFO)
                        .addKeyValue("peer", result.recipient())
                        .log("Handed over {} to {}", counts, result.recipient());
            case NOBODY_STAYS ->
                line(Level.INFO).log("No other node stays, so only the data directories keep {}", counts);
            case REFUSED -> failed("the members that stay have no room or a failing disk", counts);
            case INCOMPLETE ->
                failed(
                        result.lacking().isEmpty()
                                ? "this node's clock is wrong"
                                : "the members that stay lack entries of these maps and topics, probably because of a wrong clock or a long downtime: "
                                        + LogSafeText.of(result.lacking().toString()),
                        counts);
            case UNREACHABLE -> failed("no member that stays could be reached", counts);
            case TIMED_OUT -> failed("time ran out", counts);
        }
    }

    /** The node has accepted writes, has no database, and has reached none of its seed nodes since its start. */
    void onStoppingCutOff() {
        failed(
                "this node has reached none of its seed nodes since its start",
                durableStates.get().counts());
    }

    /**
     * The shared store has all changes of this node.
     *
     * @param reconciled whether it also has what this node got from others
     */
    void onStoredInDatabase(HandOverResult result, boolean reconciled) {
        if (!reconciled
                || result.outcome() == HandOverResult.Outcome.INCOMPLETE
                || result.recipient() != null
                || result.outcome() == HandOverResult.Outcome.EMPTY) {
            onHandedOver(result);
        } else {
            line(Level.INFO)
                    .log(
                            "No hand-over is needed, because the database has {}",
                            durableStates.get().counts());
        }
    }

    /** The shared store could not be reconciled. It has all changes of this node, unless a peer has taken over. */
    void onDatabaseUnavailable(HandOverResult result) {
        if (result.recipient() != null || result.outcome() == HandOverResult.Outcome.EMPTY) {
            onHandedOver(result);
        } else {
            failed(
                    "no other node takes over, and the database is not available",
                    durableStates.get().counts());
        }
    }

    /** The time to stop is over, and the shared store lacks changes. Any thread. */
    void onChangesNotStored(int changes) {
        line(Level.WARN)
                .log(
                        "Stopping although the database lacks {} of this node. Unless another node has them, they"
                                + " are only in its data directory: keep that, and start a node with it",
                        Problem.count(changes, "change"));
    }

    /** Warns that the wait for the hand-over timed out, failed or was interrupted. Any thread. */
    void onHandOverAbandoned(Exception cause) {
        DurableStates held = durableStates.get();
        if (held.sum(SyncView::entries) > 0) {
            line(Level.WARN).log("Stopping before the hand-over of {} has ended ({})", held.counts(), cause.toString());
        }
    }

    private void failed(String reason, String counts) {
        line(Level.WARN)
                .log(
                        "Stopping without a hand-over, because {}. This node may have the only copy of some entries"
                                + " (it has {}): keep its data directory {}, and start a node with it"
                                + " or import its store on a member (docs/how-to/backup.md)",
                        reason,
                        counts,
                        directory);
    }

    private LoggingEventBuilder line(Level level) {
        return log.atLevel(level).addKeyValue("node", self);
    }
}
