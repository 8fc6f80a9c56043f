package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.NameSharing;
import io.barrel.p2p.internal.state.scope.NameConflicts;
import io.barrel.p2p.internal.state.scope.SharedName;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.NameConflict.Kind;
import java.util.Map;
import java.util.function.Predicate;

/** Reports the claim groups this node does or may share with another application, by kind and name. On the loop. */
final class ScopeConflictReporter implements Capability {

    private final NameConflicts conflicts;
    private final Predicate<String> hasJob;

    ScopeConflictReporter(NameConflicts conflicts, Predicate<String> hasJob) {
        this.conflicts = conflicts;
        this.hasJob = hasJob;
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof NameSharing.Changed changed) {
            SharedName shared = SharedName.of(changed.group());
            if (shared != null) {
                warn(shared.kind(), shared.name(), changed.sharing());
            }
        }
    }

    private void warn(Kind kind, String name, NameSharing sharing) {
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
                "The application " + other + " uses this name too (" + kind + "). Only the one that had it first"
                        + " does that work, unless the other has acknowledged this problem.",
                fix(conflict));
        return problem.withKeys(Map.of("kind", kind, "conflictingName", conflict.name(), "otherApplication", other));
    }

    static String fix(NameConflict conflict) {
        String separate = conflict.kind() == Kind.TOPIC
                ? "Give each application its own topic."
                : "Set barrel.p2p.scope=application in both.";
        return separate + " If they are meant to share it, or one is the other under a new name, add 'name_conflict:"
                + conflict.name() + "' to barrel.p2p.problems.acknowledged, or 'name_conflict' for all names.";
    }
}
