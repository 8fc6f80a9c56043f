package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.NameSharing;
import io.barrel.p2p.internal.state.scope.NameConflicts;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.NameConflict.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reports the claim groups this node does or may share with another application, by kind and name. On the loop. */
final class ScopeConflictReporter implements Capability {

    /** The group name prefix of each kind. A lock is an election, so it comes first. */
    private static final List<Map.Entry<String, Kind>> KINDS = List.of(
            Map.entry("leader:shedlock:", Kind.LOCK),
            Map.entry("leader:", Kind.ELECTION),
            Map.entry("shards:", Kind.SHARDS),
            Map.entry("job:", Kind.JOB));

    private final NameConflicts conflicts;
    private final Predicate<String> hasJob;

    ScopeConflictReporter(NameConflicts conflicts, Predicate<String> hasJob) {
        this.conflicts = conflicts;
        this.hasJob = hasJob;
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof NameSharing.Changed changed) {
            KINDS.stream()
                    .filter(kind -> changed.group().startsWith(kind.getKey()))
                    .findFirst()
                    .ifPresent(kind -> warn(
                            kind.getValue(),
                            changed.group().substring(kind.getKey().length()),
                            changed.sharing()));
        }
    }

    private void warn(Kind kind, String name, NameSharing sharing) {
        if (name.isEmpty()) {
            // The election of the coordinator of locks, which applications can safely share.
            return;
        }
        if (kind == Kind.LOCK) {
            // A node takes part only while it uses the lock, and the conflict outlasts that.
            sharing.conflicts().forEach(application -> conflicts.report(kind, name, application));
        } else if (kind == Kind.JOB && hasJob.test(name)) {
            // If their recurrences differ, one application leaves the group and stands by.
            conflicts.replace(kind, name, sharing.otherUsers());
        } else {
            conflicts.replace(kind, name, sharing.conflicts());
        }
        sharing.unknown().forEach(node -> conflicts.reportUnknown(kind, name, node));
    }

    @Override
    public void registerChecks(Problems problems) {
        problems.check(() -> conflicts.list().stream().map(ScopeConflictReporter::problem));
    }

    static Problem problem(NameConflict conflict) {
        String kind = conflict.kind().word();
        String other = conflict.application();
        Problem problem = ProblemCode.NAME_CONFLICT.warning(
                conflict.name(),
                "The application " + other + " uses this name too (" + kind
                        + "), so the code of one of the two may never run.",
                "Set barrel.p2p.scope=application in both, or give both the same custom scope if"
                        + " they are meant to share it.");
        return problem.withKeys(Map.of("kind", kind, "conflictingName", conflict.name(), "otherApplication", other));
    }
}
