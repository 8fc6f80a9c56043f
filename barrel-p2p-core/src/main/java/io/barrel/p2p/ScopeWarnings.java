package io.barrel.p2p;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.claim.Sharing;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.scope.NameConflict.Kind;
import io.barrel.p2p.scope.NameConflicts;
import java.util.List;
import java.util.Map;

/** Reports the groups of claims that this node shares with another application, or may share, by kind and name. On the loop. */
final class ScopeWarnings implements Capability {

    /** The group name prefix of each kind. A lock is an election, so it comes first. */
    private static final List<Map.Entry<String, Kind>> KINDS = List.of(
            Map.entry("leader:shedlock:", Kind.LOCK),
            Map.entry("leader:", Kind.ELECTION),
            Map.entry("shards:", Kind.SHARDS),
            Map.entry("job:", Kind.JOB));

    private final NameConflicts conflicts;

    ScopeWarnings(NameConflicts conflicts) {
        this.conflicts = conflicts;
    }

    @Override
    public void onNotice(PartNotice notice) {
        if (notice instanceof Sharing.Changed changed) {
            KINDS.stream()
                    .filter(kind -> changed.group().startsWith(kind.getKey()))
                    .findFirst()
                    .ifPresent(kind -> warn(
                            kind.getValue(),
                            changed.group().substring(kind.getKey().length()),
                            changed.sharing()));
        }
    }

    private void warn(Kind kind, String name, Sharing sharing) {
        if (name.isEmpty()) {
            // The election of the coordinator of locks, which applications share without harm.
            return;
        }
        if (kind == Kind.LOCK) {
            // A node takes part only while it uses the lock, and the conflict outlasts that.
            sharing.conflicts().forEach(application -> conflicts.report(kind, name, application));
        } else {
            conflicts.replace(kind, name, sharing.conflicts());
        }
        sharing.unknown().forEach(node -> conflicts.reportUnknown(kind, name, node));
    }
}
